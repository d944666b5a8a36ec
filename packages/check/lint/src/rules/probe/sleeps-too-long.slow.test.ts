import {
  exec,
  kubernetesCluster,
  probe,
  readinessCheck,
} from "../../testing/advice/deployments.ts";
import { testAdvice } from "../../testing/advice/test-advice.ts";

testAdvice("PROBE009", [
  {
    ...kubernetesCluster(probe(exec(`sleep 6; ${readinessCheck}`))),
    follow: { says: ["do not sleep"], edit: [["sleep 6; ", ""]] },
  },
]);
