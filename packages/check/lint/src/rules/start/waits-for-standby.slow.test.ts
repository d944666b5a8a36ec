import { healthy } from "../../testing/advice/cluster-cases.ts";
import { composeCluster } from "../../testing/advice/deployments.ts";
import { testAdvice } from "../../testing/advice/test-advice.ts";

testAdvice("START003", [
  {
    ...composeCluster(healthy, "service_healthy"),
    follow: { says: ["service_started"], edit: [["service_healthy", "service_started"]] },
  },
]);
