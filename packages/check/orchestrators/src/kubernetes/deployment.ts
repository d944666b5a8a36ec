import { type DeploymentControl, resolvePodCount } from "@leaderlab/check-model";
import { type ControllerView, isAvailable, type NewPod, type Pod, type PodChanges } from "./pod.ts";

type DeploymentView = ControllerView<DeploymentControl>;

/**
 * The Deployment controller, with one ReplicaSet per revision. It scales the new one up within
 * maxSurge, and the old ones down while enough pods stay available. Mirrors: kubernetes
 * deployment/rolling.go, recreate.go.
 */
export class ReplicaSets {
  /** The desired size of each revision's ReplicaSet. */
  readonly #sizes: Map<number, number>;

  constructor(sizes: readonly (readonly [revision: number, size: number])[]) {
    this.#sizes = new Map(sizes);
  }

  sync(view: DeploymentView): PodChanges {
    const { workload, revision, pods } = view;
    const { replicas, control } = workload;
    const oldRevisions = [...this.#sizes.keys()].filter((candidate) => candidate !== revision);
    if (control.update === "Recreate") {
      for (const oldRevision of oldRevisions) this.#sizes.set(oldRevision, 0);
      const oldPodsAreGone = pods.every((pod) => pod.revision === revision);
      this.#sizes.set(revision, oldPodsAreGone ? replicas : this.#getSize(revision));
    } else if (!this.#scaleUp(view)) this.#scaleDown(view, oldRevisions);
    return this.#scale(view);
  }

  #getSize(revision: number): number {
    return this.#sizes.get(revision) ?? 0;
  }

  get #totalSize(): number {
    return [...this.#sizes.values()].reduce((sum, size) => sum + size, 0);
  }

  #scaleUp({ workload, revision }: DeploymentView): boolean {
    const { replicas, control } = workload;
    const size = this.#getSize(revision);
    const maxPods = replicas + resolvePodCount(control.maxSurge, replicas, "up");
    const increase = Math.min(maxPods - this.#totalSize, replicas - size);
    if (increase > 0) this.#sizes.set(revision, size + increase);
    return increase > 0;
  }

  /** Scales down unavailable old pods first, then available ones while enough remain. */
  #scaleDown(
    { workload, pods, revision, nowMs }: DeploymentView,
    oldRevisions: readonly number[],
  ): void {
    const { replicas, control, minReadyMs } = workload;
    const maxUnavailable = resolvePodCount(control.maxUnavailable, replicas, "down");
    const areBothLimitsZero =
      maxUnavailable === 0 && resolvePodCount(control.maxSurge, replicas, "up") === 0;
    // If both limits round to zero, Kubernetes allows one unavailable pod so that the rollout can
    // proceed.
    const minAvailable = replicas - (areBothLimitsZero ? 1 : maxUnavailable);
    const countAvailable = (candidate: number) =>
      pods.filter((pod) => pod.revision === candidate && isAvailable(pod, minReadyMs, nowMs))
        .length;
    const availableCount = [...this.#sizes.keys()].reduce(
      (sum, candidate) => sum + countAvailable(candidate),
      0,
    );
    const newUnavailableCount = this.#getSize(revision) - countAvailable(revision);
    let cleanupBudget = this.#totalSize - minAvailable - newUnavailableCount;
    if (cleanupBudget <= 0) return;
    for (const oldRevision of oldRevisions) {
      const reduction = Math.min(
        cleanupBudget,
        Math.max(0, this.#getSize(oldRevision) - countAvailable(oldRevision)),
      );
      this.#sizes.set(oldRevision, this.#getSize(oldRevision) - reduction);
      cleanupBudget -= reduction;
    }
    let scaleDownBudget = availableCount - minAvailable;
    for (const oldRevision of oldRevisions) {
      const reduction = Math.max(0, Math.min(scaleDownBudget, this.#getSize(oldRevision)));
      this.#sizes.set(oldRevision, this.#getSize(oldRevision) - reduction);
      scaleDownBudget -= reduction;
    }
  }

  /** Creates or removes pods until each ReplicaSet has its desired size. Unready pods go first. */
  #scale({ pods, nowMs }: DeploymentView): PodChanges {
    const create: NewPod[] = [];
    const remove: Pod[] = [];
    let ordinal = Math.max(-1, ...pods.map((pod) => pod.ordinal));
    for (const [revision, size] of this.#sizes) {
      const ownedPods = pods.filter((pod) => pod.revision === revision && !pod.isTerminating);
      for (let count = ownedPods.length; count < size; count++) {
        ordinal += 1;
        create.push({ ordinal, revision });
      }
      const readyAgeMs = (pod: Pod) => (isAvailable(pod, 0, nowMs) ? nowMs - pod.createdMs : -1);
      const removalOrder = ownedPods.toSorted((a, b) => readyAgeMs(a) - readyAgeMs(b));
      remove.push(...removalOrder.slice(0, Math.max(0, ownedPods.length - size)));
    }
    return { create, remove };
  }
}
