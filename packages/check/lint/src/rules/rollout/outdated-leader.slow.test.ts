import { cluster, leavesLeader, toStatefulSet } from "../../testing/advice/cluster-cases.ts";
import { testAdvice } from "../../testing/advice/test-advice.ts";

testAdvice("ROLLOUT003", [
  { ...leavesLeader, follow: toStatefulSet },
  { ...cluster("replicas: 3, podManagementPolicy: Parallel"), follow: "fix" },
]);
