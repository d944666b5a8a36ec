import type { PlannedService } from "../../model/cluster/cluster-plan.ts";
import type { Pod } from "./pod.ts";

/** The pods that a Service leads to, and whose names it knows. Mirrors: kubernetes endpointslice controller. */
export function endpointsOf(
  { workloads, publishesNotReady }: PlannedService,
  pods: readonly Pod[],
): readonly Pod[] {
  return pods.filter(
    ({ owner, isTerminating, readySinceMs }) =>
      workloads.includes(owner) &&
      !isTerminating &&
      (publishesNotReady || readySinceMs !== undefined),
  );
}
