import { cluster, toStatefulSet } from "../../testing/advice/cluster-cases.ts";
import { testAdvice } from "../../testing/advice/test-advice.ts";

testAdvice("ROLLOUT002", [
  { ...cluster("replicas: 3"), follow: "fix" },
  { ...cluster("replicas: 1", "Deployment"), follow: "fix" },
  { ...cluster("replicas: 3", "Deployment"), follow: toStatefulSet },
]);
