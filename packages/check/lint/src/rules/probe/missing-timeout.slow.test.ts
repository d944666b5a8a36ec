import {
  exec,
  kubernetesCluster,
  kubernetesNode,
  probe,
} from "../../testing/advice/deployments.ts";
import { state } from "../../testing/advice/probe-cases.ts";
import { testAdvice } from "../../testing/advice/test-advice.ts";

testAdvice(
  "PROBE017",
  [kubernetesNode, kubernetesCluster].map((render) => ({
    ...render(probe(exec("lncli state | grep -q SERVER_ACTIVE"))),
    follow: { says: [state], edit: [["lncli state", state]] },
  })),
);
