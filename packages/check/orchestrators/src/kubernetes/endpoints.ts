import type { PlannedService } from "@leaderlab/check-model";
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

/**
 * Returns whether new connections to a Service's cluster IP reach a pod. A ready pod that is
 * terminating still gets them while no other pod is ready. Mirrors: kube-proxy's topology.go.
 */
export function getsConnections(pod: Pod, pods: readonly Pod[]): boolean {
  if (pod.readySinceMs === undefined) return false;
  return (
    !pod.isTerminating ||
    pods.every(({ isTerminating, readySinceMs }) => isTerminating || readySinceMs === undefined)
  );
}
