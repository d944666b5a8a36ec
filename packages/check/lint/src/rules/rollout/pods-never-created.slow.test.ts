import { cluster } from "../../testing/advice/cluster-cases.ts";
import { testAdvice } from "../../testing/advice/test-advice.ts";

testAdvice("ROLLOUT001", [{ ...cluster("replicas: 3"), follow: "fix" }]);
