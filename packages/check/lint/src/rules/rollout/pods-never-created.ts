import type { CheckRule } from "../rule.ts";
import { atObject, parallelFields } from "./objects.ts";

/** ROLLOUT001: a StatefulSet waits for a standby to become ready before it creates the next pod. */
export const podsNeverCreated: CheckRule = {
  id: "ROLLOUT001",
  family: "rollout",
  impact: { consequence: "no-recovery" },
  title: "pods that are never created",
  reason:
    "By default a StatefulSet creates a pod only when the one before it is ready. If only the leader is ready, the second pod waits as a standby, and there is never a third one.",
  advice:
    "Set podManagementPolicy: Parallel, and updateStrategy: {type: OnDelete}. An existing StatefulSet has to be deleted with --cascade=orphan for that, and created again.",
  example: {
    wrong: "kind: StatefulSet\nspec: {replicas: 3}",
    right:
      "kind: StatefulSet\nspec: {replicas: 3, podManagementPolicy: Parallel, updateStrategy: {type: OnDelete}}",
  },
  check: {
    *cluster({ rollouts }) {
      for (const { workload, createdPods } of rollouts) {
        if (createdPods >= workload.replicas) continue;
        yield {
          ...atObject(workload),
          scenarios: ["start"],
          message: `only ${createdPods} of ${workload.replicas} pods are ever created: each waits until the one before it is ready, and a standby never is`,
          edits: workload.write(parallelFields(workload)),
        };
      }
    },
  },
};
