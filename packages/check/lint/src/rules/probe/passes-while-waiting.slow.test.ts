import {
  budget,
  exec,
  kubernetesCluster,
  parallel,
  probe,
  readinessCheck,
  service,
} from "../../testing/advice/deployments.ts";
import { inKubernetesClusters, ready, tcpSocket, until } from "../../testing/advice/probe-cases.ts";
import { testAdvice } from "../../testing/advice/test-advice.ts";

const wait = "lncli state | grep -q SERVER_ACTIVE";

testAdvice("PROBE013", [
  ...inKubernetesClusters(tcpSocket),
  {
    ...until("nc -z localhost 10009"),
    follow: { says: [wait], edit: until(wait).text },
  },
  {
    ...kubernetesCluster(probe(tcpSocket), {
      spec: `serviceName: lnd, replicas: 3, ${parallel}`,
      objects: [service("clusterIP: None, "), budget("maxUnavailable: 1")],
    }),
    follow: {
      says: [readinessCheck, "remove PodDisruptionBudget lnd", "publishNotReadyAddresses: true"],
      edit: [
        [tcpSocket, exec(readinessCheck)],
        [budget("maxUnavailable: 1"), ""],
        ["clusterIP: None", "clusterIP: None, publishNotReadyAddresses: true"],
      ],
    },
  },
  {
    ...kubernetesCluster(probe(tcpSocket), { kind: "Deployment", spec: "replicas: 3" }),
    follow: {
      says: [readinessCheck, `a StatefulSet with podManagementPolicy: Parallel`],
      edit: kubernetesCluster(ready).text,
    },
  },
  {
    ...kubernetesCluster(probe(tcpSocket), { kind: "Deployment", spec: "replicas: 1" }),
    follow: {
      says: [readinessCheck, "strategy: {type: Recreate}"],
      edit: [
        [tcpSocket, exec(readinessCheck)],
        ["replicas: 1", "replicas: 1, strategy: {type: Recreate}"],
      ],
    },
  },
]);
