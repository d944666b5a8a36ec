import type { PlannedService } from "../../model/cluster/cluster-plan.ts";
import type { Pod } from "./pod.ts";

/** Returns the pods that are endpoints of a Service. Mirrors: kubernetes endpointslice controller. */
export function listEndpoints(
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
