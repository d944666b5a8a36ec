import { resolvePodCount, type StatefulSetControl } from "@leaderlab/check-model";
import { type ControllerView, isAvailable, type NewPod, type Pod, type PodChanges } from "./pod.ts";

type StatefulSetView = ControllerView<StatefulSetControl>;

/**
 * Runs one reconciliation of the StatefulSet controller: creates missing pods and replaces outdated
 * ones. With the OrderedReady policy, it stops at the first pod that is not ready. Mirrors:
 * kubernetes stateful_set_control.go.
 */
export function syncStatefulSet(view: StatefulSetView): PodChanges {
  const { workload, pods, revision, nowMs } = view;
  const { control, replicas, minReadyMs } = workload;
  const { isParallel, update, partition } = control;
  const isOld = (pod: Pod) => pod.revision !== revision && pod.ordinal >= partition;
  const oldPods = pods.filter((pod) => isOld(pod)).toSorted((a, b) => b.ordinal - a.ordinal);
  if (update === "Recreate" && oldPods.length > 0) {
    return { create: [], remove: oldPods.filter((pod) => !pod.isTerminating) };
  }
  const create: NewPod[] = [];
  for (let ordinal = 0; ordinal < replicas; ordinal++) {
    const pod = pods.find((item) => item.ordinal === ordinal);
    if (pod === undefined) {
      create.push({ ordinal, revision: ordinal < partition ? revision - 1 : revision });
    }
    if (!isParallel && (pod === undefined || !isAvailable(pod, minReadyMs, nowMs))) {
      return { create, remove: [] };
    }
  }
  if (create.length > 0 || update !== "RollingUpdate") return { create, remove: [] };
  return {
    create,
    remove: view.version === "one by one" ? nextToReplace(view) : selectWithinBudget(view, oldPods),
  };
}

/** Returns the outdated pod with the highest ordinal, once all pods above it are available. */
function nextToReplace({ workload, pods, revision, nowMs }: StatefulSetView): readonly Pod[] {
  const { control, minReadyMs } = workload;
  for (const pod of pods.toSorted((a, b) => b.ordinal - a.ordinal)) {
    if (pod.ordinal < control.partition) return [];
    if (pod.revision !== revision && !pod.isTerminating) return [pod];
    if (!isAvailable(pod, minReadyMs, nowMs)) return [];
  }
  return [];
}

/**
 * Returns the outdated pods to delete now, as many as maxUnavailable allows. From Kubernetes 1.37
 * on, a Parallel StatefulSet also deletes every outdated pod that is already unavailable.
 */
function selectWithinBudget(view: StatefulSetView, oldPods: readonly Pod[]): readonly Pod[] {
  const { workload, pods, version, nowMs } = view;
  const { control, replicas, minReadyMs } = workload;
  const isUp = (pod: Pod) => isAvailable(pod, minReadyMs, nowMs);
  const maxUnavailable = Math.max(1, resolvePodCount(control.maxUnavailable, replicas, "up"));
  const budget = Math.max(0, maxUnavailable - pods.filter((pod) => !isUp(pod)).length);
  const candidates = oldPods.filter((pod) => !pod.isTerminating);
  if (version === "within a budget" || !control.isParallel) return candidates.slice(0, budget);
  return [...candidates.filter((pod) => !isUp(pod)), ...candidates.filter(isUp).slice(0, budget)];
}
