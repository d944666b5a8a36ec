import type { ClusterPlan, FieldValues, Workload } from "@leaderlab/check-model";
import type { CheckRule } from "../rule.ts";
import { atObject, parallelFields } from "./objects.ts";

/** ROLLOUT002: a rolling update waits for a standby to become ready. */
export const stuckUpdate: CheckRule = {
  id: "ROLLOUT002",
  family: "rollout",
  impact: { consequence: "no-recovery" },
  title: "a rolling update that never finishes",
  reason:
    "A rolling update waits for each new pod to be ready. If only the leader is ready, a new pod is a standby: it waits for the old leader's lease, and the old leader's pod stays until the new one is ready.",
  advice:
    "For a StatefulSet, set podManagementPolicy: Parallel and updateStrategy: {type: OnDelete}; then delete the standbys' pods, and the leader's one session TTL later. For a Deployment of one pod, set strategy: {type: Recreate}.",
  example: {
    wrong: "kind: Deployment\nspec: {replicas: 1}",
    right: "kind: Deployment\nspec: {replicas: 1, strategy: {type: Recreate}}",
  },
  check: {
    *cluster({ cluster, rollouts }) {
      for (const { workload, update, outdatedPods } of rollouts) {
        if (update !== "stuck") continue;
        const { replicas, control } = workload;
        const pods = replicas === 1 ? "its pod keeps" : `${outdatedPods} of ${replicas} pods keep`;
        yield {
          ...atObject(workload),
          scenarios: ["update"],
          message: `a rolling update never finishes: ${pods} the old version, because a new pod is not ready before it leads`,
          advice:
            control.kind === "Deployment"
              ? deploymentAdvice(replicas)
              : statefulSetAdvice(cluster.plan),
          // The leader can be in any of the workloads, so the fix applies to all of them.
          edits: cluster.workloads.flatMap((item) => item.write(unblockRolloutFields(item))),
        };
      }
    },
  },
};

const statefulSetAdvice = ({ guard }: ClusterPlan) =>
  `Set podManagementPolicy: Parallel and updateStrategy: {type: OnDelete}. Then delete the standbys' pods, and the leader's ${guard?.handover ? "last" : "one session TTL later"}.`;

const deploymentAdvice = (replicas: number) =>
  replicas === 1
    ? "Set strategy: {type: Recreate}."
    : "Use a StatefulSet with podManagementPolicy: Parallel and updateStrategy: {type: OnDelete}.";

/** Returns the fields that let a rollout finish. A Deployment of several pods has none. */
function unblockRolloutFields(workload: Workload): FieldValues {
  const { control, replicas } = workload;
  if (control.kind !== "Deployment") return parallelFields(workload);
  return replicas === 1 ? { strategy: { type: "Recreate" } } : {};
}
