import type { CheckRule } from "../rule.ts";
import { atObject, parallelFields } from "./objects.ts";

const remedy =
  "Use a StatefulSet with podManagementPolicy: Parallel and updateStrategy: {type: OnDelete}. Until then, delete the leader's pod";

/** ROLLOUT003: an update keeps the only ready pod. */
export const outdatedLeader: CheckRule = {
  id: "ROLLOUT003",
  family: "rollout",
  impact: {
    consequence: "no-recovery",
    uncertainty: { condition: "your update procedure does not delete the leader's pod" },
  },
  title: "a rolling update that never replaces the leader's pod",
  reason:
    "The update replaces every standby, and then waits for one of them to be ready. That only happens when the old leader is gone.",
  advice: `${remedy} one session TTL after all others are replaced: a stopped standby keeps its place in the election's queue until its session has expired.`,
  example: {
    wrong: "kubectl apply -f lnd.yaml && kubectl rollout status deployment/lnd",
    right: "kubectl apply -f lnd.yaml; sleep 120; kubectl delete pod POD-OF-THE-LEADER",
  },
  check: {
    *cluster({ cluster, rollouts }) {
      for (const { workload, update } of rollouts) {
        if (update !== "keeps leader") continue;
        yield {
          ...atObject(workload),
          scenarios: ["update"],
          message:
            "a rolling update replaces every standby, but the leader's pod keeps the old version until it is deleted",
          advice: cluster.plan.guard?.handover
            ? `${remedy} once all others are replaced.`
            : undefined,
          edits: cluster.workloads.flatMap((item) => item.write(parallelFields(item))),
        };
      }
    },
  },
};
