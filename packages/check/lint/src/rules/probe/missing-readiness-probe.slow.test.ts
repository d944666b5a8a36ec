import { kubernetesCluster, readinessCheck, service } from "../../testing/advice/deployments.ts";
import { ready } from "../../testing/advice/probe-cases.ts";
import { testAdvice } from "../../testing/advice/test-advice.ts";

testAdvice("PROBE015", [
  { ...kubernetesCluster("tty: false", { objects: [service()] }), follow: "fix" },
  {
    ...kubernetesCluster("tty: false", { spec: "replicas: 3", objects: [service()] }),
    follow: {
      says: [readinessCheck, "podManagementPolicy: Parallel"],
      edit: kubernetesCluster(ready, { objects: [service()] }).text,
    },
  },
]);
