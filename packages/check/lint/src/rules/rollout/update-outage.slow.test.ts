import { sampleFile } from "../../testing/advice/advice-case.ts";
import { cluster, election, toStatefulSet } from "../../testing/advice/cluster-cases.ts";
import { testAdvice } from "../../testing/advice/test-advice.ts";

const readyStandbys = sampleFile("k8s-leader-proxy-in-each-pod.yaml");

testAdvice("ROLLOUT004", [
  { ...cluster("replicas: 3, strategy: {type: Recreate}", "Deployment"), follow: toStatefulSet },
  {
    ...readyStandbys,
    text: readyStandbys.text.replace(election, `${election}, --cluster.leader-session-ttl=300`),
    variant: "ready standbys with a long session TTL",
    follow: {
      says: ["the session TTL plus 10"],
      edit: [["minReadySeconds: 100", "minReadySeconds: 310"]],
    },
  },
]);
