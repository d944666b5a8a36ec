import type { ClusterPlan, PlannedProbe, PlannedWorkload } from "@leaderlab/check-model";
import { createSeededRandom, type Random, type Timer } from "@leaderlab/clock";
import type { Cluster } from "@leaderlab/cluster-core";
import { startIdleCluster } from "../common/start-idle-cluster.ts";
import { ReplicaSets } from "./deployment.ts";
import { mayEvict } from "./disruption-budget.ts";
import { getsConnections } from "./endpoints.ts";
import { type NewPod, Pod, type PodChanges } from "./pod.ts";
import { type NodeStateChange, RunRecord, shouldGetTraffic } from "./run-record.ts";
import { syncStatefulSet } from "./stateful-set.ts";

const syncDelayMs = 100;
const evictionRetryMs = 5000;
const stepMs = 5000;

/** A container restart that a probe caused, with lnd's state at that time. */
export interface ProbeRestart extends Pick<NodeStateChange, "atMs" | "state"> {
  readonly pod: string;
  readonly role: PlannedProbe["role"];
}

export interface ControlPlaneOptions {
  /** The same seed gives the same run. Default: 1. */
  readonly seed?: number;
  /** Names a pod in the record. `owner` is the index of its workload. Default: `OWNER/ORDINAL`. */
  podName?(owner: number, ordinal: number): string;
}

/**
 * Simulates Kubernetes on a virtual clock: controllers create, replace and evict pods that each run
 * a simulated lnd.
 */
export class ControlPlane implements AsyncDisposable {
  readonly plan: ClusterPlan;
  readonly record = new RunRecord();
  readonly deletions: { readonly owner: number; readonly atMs: number }[] = [];
  readonly restarts: ProbeRestart[] = [];
  readonly cluster: Cluster;
  readonly #random: Random;
  readonly #podName: (owner: number, ordinal: number) => string;
  readonly #replicaSets = new Map<number, ReplicaSets>();
  #pods: readonly Pod[] = [];
  /** The revision of each workload's pod template, or 0 before it is first applied. */
  readonly #revisions: number[];
  #isSyncScheduled = false;
  #evictionTimer: Timer | undefined;
  #lastChangeMs = 0;

  private constructor(
    plan: ClusterPlan,
    cluster: Cluster,
    { seed = 1, podName = (owner, ordinal) => `${owner}/${ordinal}` }: ControlPlaneOptions,
  ) {
    this.plan = plan;
    this.cluster = cluster;
    this.#random = createSeededRandom(seed);
    this.#podName = podName;
    this.#revisions = plan.workloads.map(() => 0);
    cluster.timeline.onEvent((event) => {
      if (!("node" in event)) return;
      const pod = this.#pods.find(({ node }) => node.name === event.node);
      if (event.kind === "killed" || event.kind === "exited") pod?.onExit();
      if (pod !== undefined) this.#recordPod(pod);
    });
  }

  static async start(plan: ClusterPlan, options: ControlPlaneOptions = {}): Promise<ControlPlane> {
    const owners = listNodeOwners(plan);
    const getFlags = (index: number) => plan.workloads[owners[index] ?? 0]?.flags ?? [];
    const { etcdLatencyMs = 0 } = plan;
    const cluster = await startIdleCluster(owners.length, options.seed, getFlags, plan);
    // The fault delays each direction, so it gets half of the round trip.
    const latencyMs = etcdLatencyMs / 2;
    if (latencyMs > 0) await cluster.fault({ kind: "latency", link: "*:etcd", latencyMs });
    return new ControlPlane(plan, cluster, options);
  }

  get nowMs(): number {
    return this.cluster.clock.now();
  }

  get pods(): readonly Pod[] {
    return this.#pods.filter(({ isTerminating }) => !isTerminating);
  }

  isOld({ owner, revision }: Pod): boolean {
    return revision !== this.#revisions[owner];
  }

  get leader(): Pod | undefined {
    return this.pods.find(({ node }) => node.isElected);
  }

  shouldGetTraffic({ state }: Pod): boolean {
    return shouldGetTraffic(state, this.plan.contract);
  }

  apply(owner: number): void {
    this.#revisions[owner] = this.#getRevision(owner) + 1;
    this.#scheduleSync();
  }

  advance(ms: number): Promise<void> {
    return this.cluster.advance(Math.max(0, ms));
  }

  /** Resets every workload to its full set of up-to-date pods, bypassing the controllers. */
  repair(): void {
    this.#evictionTimer?.cancel();
    for (const [owner, { replicas, control }] of this.plan.workloads.entries()) {
      const revision = this.#getRevision(owner);
      const ownedPods = this.pods.filter((pod) => pod.owner === owner);
      for (const pod of ownedPods) pod.revision = revision;
      const leaderFirst = ownedPods.toSorted(
        (a, b) => Number(b.node.isElected) - Number(a.node.isElected),
      );
      for (const pod of leaderFirst.slice(replicas)) pod.delete();
      const usedOrdinals = new Set(
        this.#pods.filter((pod) => pod.owner === owner).map((pod) => pod.ordinal),
      );
      for (let ordinal = 0, count = ownedPods.length; count < replicas; ordinal++) {
        if (usedOrdinals.has(ordinal)) continue;
        this.#create(owner, { ordinal, revision });
        count += 1;
      }
      if (control.kind !== "Deployment") continue;
      this.#replicaSets.set(owner, new ReplicaSets([[revision, replicas]]));
    }
  }

  /**
   * Advances the clock until `predicate` returns true. Returns false if nothing changes for
   * `idleTimeoutMs`, or after `timeoutMs`.
   */
  async until(
    predicate: () => boolean,
    idleTimeoutMs: number,
    timeoutMs = 10 * idleTimeoutMs,
  ): Promise<boolean> {
    const startMs = this.nowMs;
    while (!predicate()) {
      const hasTimedOut = this.nowMs - startMs >= timeoutMs;
      if (hasTimedOut || this.nowMs - Math.max(startMs, this.#lastChangeMs) >= idleTimeoutMs)
        return false;
      await this.advance(stepMs);
    }
    return true;
  }

  /** Evicts a pod as `kubectl drain` does: retries until the budgets allow it, or `repair` cancels it. */
  evict(pod: Pod): void {
    if (pod.isTerminating) return;
    if (mayEvict(pod, this.plan, this.pods)) pod.delete();
    else this.#evictionTimer = this.cluster.clock.setTimer(evictionRetryMs, () => this.evict(pod));
  }

  async [Symbol.asyncDispose](): Promise<void> {
    for (const pod of this.#pods) pod.close();
    await this.cluster.stop();
  }

  /** Schedules a controller sync after a pod was created, deleted or changed readiness. */
  #scheduleSync(): void {
    this.#lastChangeMs = this.nowMs;
    if (this.#isSyncScheduled) return;
    this.#isSyncScheduled = true;
    this.cluster.clock.setTimer(syncDelayMs, () => {
      this.#isSyncScheduled = false;
      this.#sync();
    });
  }

  #sync(): void {
    for (const [owner, workload] of this.plan.workloads.entries()) {
      if (this.#getRevision(owner) === 0) continue;
      const { create, remove } = this.#computeChanges(owner, workload);
      for (const pod of remove) pod.delete();
      for (const item of create) this.#create(owner, item);
    }
  }

  #computeChanges(owner: number, workload: PlannedWorkload): PodChanges {
    const pods = this.#pods.filter((pod) => pod.owner === owner);
    const view = {
      pods,
      revision: this.#getRevision(owner),
      version: this.plan.version,
      nowMs: this.nowMs,
    };
    const { control } = workload;
    switch (control.kind) {
      case "DaemonSet":
        // A DaemonSet rolls out like a StatefulSet that replaces unready pods first.
        return syncStatefulSet({
          ...view,
          version: "unready first",
          workload: { ...workload, control },
        });
      case "StatefulSet":
        return syncStatefulSet({ ...view, workload: { ...workload, control } });
      case "Deployment":
        return this.#getReplicaSets(owner).sync({ ...view, workload: { ...workload, control } });
      case "plain": {
        const usedOrdinals = new Set(pods.map(({ ordinal }) => ordinal));
        const ordinals = Array.from({ length: workload.replicas }, (_value, ordinal) => ordinal);
        const create = ordinals.filter((ordinal) => !usedOrdinals.has(ordinal));
        return {
          create: create.map((ordinal) => ({ ordinal, revision: view.revision })),
          remove: [],
        };
      }
    }
  }

  #getRevision(owner: number): number {
    return this.#revisions[owner] ?? 0;
  }

  #getReplicaSets(owner: number): ReplicaSets {
    const sets = this.#replicaSets.get(owner) ?? new ReplicaSets([]);
    this.#replicaSets.set(owner, sets);
    return sets;
  }

  #create(owner: number, newPod: NewPod): void {
    const workload = this.plan.workloads[owner];
    const owners = listNodeOwners(this.plan);
    const node = this.cluster.nodes.find(
      (item, index) =>
        owners[index] === owner && !item.isUp && !this.#pods.some((pod) => pod.node === item),
    );
    if (workload === undefined || node === undefined) return;
    const { clock } = this.cluster;
    const pod = new Pod({
      ...newPod,
      owner,
      workload,
      node,
      clock,
      random: this.#random,
      name: this.#podName(owner, newPod.ordinal),
      hasLeader: () => this.pods.some(({ state }) => state === "SERVER_ACTIVE"),
      onChange: (changed) => this.#onPodChange(changed),
      onRestart: ({ name, state }, { role }) =>
        this.restarts.push({ atMs: this.nowMs, pod: name, role, state }),
    });
    this.#pods = [...this.#pods, pod];
    this.#onPodChange(pod);
  }

  #onPodChange(pod: Pod): void {
    if (pod.isGone) this.deletions.push({ owner: pod.owner, atMs: this.nowMs });
    // One pod's readiness decides whether a terminating one still gets connections.
    for (const item of this.#pods) this.#recordPod(item);
    if (pod.isGone) this.#pods = this.#pods.filter((item) => item !== pod);
    this.#scheduleSync();
    const { minReadyMs = 0 } = this.plan.workloads[pod.owner] ?? {};
    if (minReadyMs > 0) this.cluster.clock.setTimer(minReadyMs + 1, () => this.#scheduleSync());
  }

  #recordPod(pod: Pod): void {
    const state = pod.isGone ? "down" : pod.state;
    this.record.note(pod.name, {
      atMs: this.nowMs,
      state,
      isReady: getsConnections(pod, this.#pods),
      shouldGetTraffic: shouldGetTraffic(state, this.plan.contract),
    });
  }
}

/** Returns the most pods that a workload can have. A rolling Deployment runs old and new ones at once. */
function getMaxPods({ replicas, control }: PlannedWorkload): number {
  return control.kind === "Deployment" && control.update === "RollingUpdate"
    ? 2 * replicas + 1
    : replicas;
}

/**
 * Returns each simulated node's workload index. A node's flags are fixed, so workloads share no
 * nodes.
 */
function listNodeOwners({ workloads }: ClusterPlan): readonly number[] {
  return workloads.flatMap((workload, owner) =>
    Array.from({ length: getMaxPods(workload) }, () => owner),
  );
}
