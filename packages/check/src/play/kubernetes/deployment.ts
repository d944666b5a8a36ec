import { type DeploymentControl, podsOf } from "../../model/deployment/workload.ts";
import { type ControllerView, isAvailable, type NewPod, type Pod, type PodChanges } from "./pod.ts";

type DeploymentView = ControllerView<DeploymentControl>;

/**
 * A Deployment with a ReplicaSet for each revision: it grows the new one within maxSurge, and shrinks the others as far
 * as enough pods are available. Mirrors: kubernetes deployment/rolling.go, recreate.go.
 */
export class ReplicaSets {
  /** How many pods the ReplicaSet of each revision should have. */
  readonly #sizes: Map<number, number>;

  constructor(sizes: readonly (readonly [revision: number, size: number])[]) {
    this.#sizes = new Map(sizes);
  }

  /** What the controllers do now. */
  sync(view: DeploymentView): PodChanges {
    const { workload, revision, pods } = view;
    const { replicas, control } = workload;
    const olds = [...this.#sizes.keys()].filter((one) => one !== revision);
    if (control.update === "Recreate") {
      for (const old of olds) this.#sizes.set(old, 0);
      const isOver = pods.every((pod) => pod.revision === revision);
      this.#sizes.set(revision, isOver ? replicas : this.#sizeOf(revision));
    } else if (!this.#grow(view)) this.#shrink(view, olds);
    return this.#scale(view);
  }

  #sizeOf(revision: number): number {
    return this.#sizes.get(revision) ?? 0;
  }

  get #total(): number {
    return [...this.#sizes.values()].reduce((sum, size) => sum + size, 0);
  }

  #grow({ workload, revision }: DeploymentView): boolean {
    const { replicas, control } = workload;
    const size = this.#sizeOf(revision);
    const most = replicas + podsOf(control.maxSurge, replicas, "up");
    const more = Math.min(most - this.#total, replicas - size);
    if (more > 0) this.#sizes.set(revision, size + more);
    return more > 0;
  }

  /** First old pods that are not available, then available ones, as long as enough of these remain. */
  #shrink({ workload, pods, revision, nowMs }: DeploymentView, olds: readonly number[]): void {
    const { replicas, control, minReadyMs } = workload;
    const unavailable = podsOf(control.maxUnavailable, replicas, "down");
    const hasNeither = unavailable === 0 && podsOf(control.maxSurge, replicas, "up") === 0;
    const least = replicas - (hasNeither ? 1 : unavailable);
    const availableOf = (one: number) =>
      pods.filter((pod) => pod.revision === one && isAvailable(pod, minReadyMs, nowMs)).length;
    const all = [...this.#sizes.keys()].reduce((sum, one) => sum + availableOf(one), 0);
    const missing = this.#sizeOf(revision) - availableOf(revision);
    let room = this.#total - least - missing;
    if (room <= 0) return;
    for (const old of olds) {
      const less = Math.min(room, Math.max(0, this.#sizeOf(old) - availableOf(old)));
      this.#sizes.set(old, this.#sizeOf(old) - less);
      room -= less;
    }
    let spare = all - least;
    for (const old of olds) {
      const less = Math.max(0, Math.min(spare, this.#sizeOf(old)));
      this.#sizes.set(old, this.#sizeOf(old) - less);
      spare -= less;
    }
  }

  /** Each ReplicaSet creates or removes pods until it has its size; those that are not ready go first. */
  #scale({ pods, nowMs }: DeploymentView): PodChanges {
    const create: NewPod[] = [];
    const remove: Pod[] = [];
    let ordinal = Math.max(-1, ...pods.map((pod) => pod.ordinal));
    for (const [revision, size] of this.#sizes) {
      const own = pods.filter((pod) => pod.revision === revision && !pod.isTerminating);
      for (let count = own.length; count < size; count++) {
        ordinal += 1;
        create.push({ ordinal, revision });
      }
      const readyFor = (pod: Pod) => (isAvailable(pod, 0, nowMs) ? nowMs - pod.createdMs : -1);
      const leaving = own.toSorted((a, b) => readyFor(a) - readyFor(b));
      remove.push(...leaving.slice(0, Math.max(0, own.length - size)));
    }
    return { create, remove };
  }
}
