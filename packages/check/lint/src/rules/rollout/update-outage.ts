import { formatSample, getStaleKeySeconds } from "@leaderlab/check-model";
import type { CheckRule } from "../rule.ts";
import { atObject, parallelFields } from "./objects.ts";

/** A graceful failover takes seconds. An outage longer than this means that a lease had to expire. */
const maxGracefulOutageMs = 45_000;

/** ROLLOUT004: new pods queue behind the old pods' election keys. */
export const updateOutage: CheckRule = {
  id: "ROLLOUT004",
  family: "rollout",
  impact: { consequence: "delay" },
  title: "an update that stops the whole cluster",
  reason:
    "If all pods are replaced within one session TTL, the new pods wait in the election queue behind the old pods' keys, which remain until their leases expire. That takes up to one TTL, 90 s by default.",
  advice:
    "Use a StatefulSet with podManagementPolicy: Parallel and updateStrategy: {type: OnDelete}, and replace the standbys first and the leader's pod at least one session TTL later. If your readiness probe also passes on standbys, set minReadySeconds to the session TTL plus 10 instead.",
  example: {
    wrong: "updateStrategy: {rollingUpdate: {maxUnavailable: 100%}}",
    right: "updateStrategy: {type: OnDelete}",
  },
  check: {
    *cluster({ cluster, run, rollouts }) {
      if (run.update.outageMs <= maxGracefulOutageMs) return;
      for (const { workload, update } of rollouts) {
        const { control, replicas } = workload;
        if (update !== "finished" || replicas === 1 || control.kind === "plain") continue;
        const location = { ...atObject(workload), scenarios: ["update"] } as const;
        const outage = `${formatSample(run.update.outageMs)} in one run`;
        if (run.update.replacedAllAtOnce) {
          // Recreate is expected to cause an outage, but a rolling update is not.
          const isRolling = control.kind === "StatefulSet" && control.update === "RollingUpdate";
          yield {
            ...location,
            message: `an update replaces all pods at once, and no node serves for ${outage}`,
            ...(isRolling && { edits: workload.write(parallelFields(workload)) }),
          };
        } else if (control.update !== "OnDelete") {
          // With OnDelete the operator sets the pace, so an outage there has another cause.
          const minReadySeconds = getStaleKeySeconds(cluster.plan);
          yield {
            ...location,
            message: `during an update no node serves for ${outage}: the pods are replaced faster than the sessions of stopped standbys expire`,
            edits:
              workload.minReadyMs < minReadySeconds * 1000
                ? workload.write({ minReadySeconds })
                : [],
          };
        }
      }
    },
  },
};
