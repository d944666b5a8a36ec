import { healthy } from "../../testing/advice/cluster-cases.ts";
import { composeCluster, composeNode, readinessCheck } from "../../testing/advice/deployments.ts";
import { testAdvice } from "../../testing/advice/test-advice.ts";

testAdvice("START002", [
  {
    ...composeNode("tty: false"),
    follow: { says: [readinessCheck], edit: [["tty: false", healthy]] },
  },
  {
    ...composeCluster("tty: false", "service_healthy"),
    follow: { says: ["service_started"], edit: [["service_healthy", "service_started"]] },
  },
]);
