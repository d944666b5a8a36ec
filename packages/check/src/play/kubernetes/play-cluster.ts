import type { ClusterPlan } from "../../model/cluster/cluster-plan.ts";
import type {
  PlayedCluster,
  PlayedDrain,
  PlayedScenario,
  PlayedUpdate,
} from "../../model/cluster/played-cluster.ts";
import { sessionTtlSeconds } from "../start-idle-cluster.ts";
import { ControlPlane } from "./control-plane.ts";
import { listEndpoints } from "./endpoints.ts";
import type { Pod } from "./pod.ts";

/** How long a stopped standby stays in the election queue. */
const queueMs = (sessionTtlSeconds + 10) * 1000;
/** How long an election may take. */
const electionMs = 2 * queueMs;

/**
 * Simulates a cluster's first start, a rolling update, two drains and a failover, in that order.
 * All pods are restored between the scenarios.
 */
export async function playCluster(plan: ClusterPlan): Promise<PlayedCluster> {
  await using lab = await ControlPlane.start(plan);
  const run = new ClusterRun(lab);
  const start = await run.start();
  await run.settle();
  const update = await run.update();
  await run.settle();
  const standby = lab.pods.find((pod) => pod !== lab.leader);
  const standbyDrain = standby && (await run.drain(standby));
  await run.settle();
  const leader = lab.leader ?? standby;
  const leaderDrain = leader === undefined ? undefined : await run.drain(leader);
  await run.settle();
  const failover = standby && (await run.failover());
  return { start, update, standbyDrain, leaderDrain, failover };
}

class ClusterRun {
  readonly #lab: ControlPlane;
  readonly #idleTimeoutMs: number;

  constructor(lab: ControlPlane) {
    this.#lab = lab;
    this.#idleTimeoutMs = electionMs + Math.max(0, ...lab.plan.workloads.map(slowestProbeMs));
  }

  async start() {
    const lab = this.#lab;
    const { workloads } = lab.plan;
    const fromMs = lab.nowMs;
    for (const owner of workloads.keys()) lab.apply(owner);
    const countPods = (owner: number) => lab.pods.filter((pod) => pod.owner === owner).length;
    const isComplete = () => workloads.every(({ replicas }, owner) => countPods(owner) >= replicas);
    await this.#until(() => isComplete() && this.#hasReadyLeader());
    return {
      ...this.#scenario(fromMs),
      created: workloads.map((_workload, owner) => countPods(owner)),
      ready: lab.pods.filter(isReady).length,
      services: lab.plan.services.map((service) => {
        const standbys = lab.pods.filter(
          (pod) => service.workloads.includes(pod.owner) && !lab.isWanted(pod),
        );
        return { standbys: standbys.length, reached: listEndpoints(service, standbys).length };
      }),
    };
  }

  /** Updates one workload after another, the leader's last. */
  async update() {
    const lab = this.#lab;
    const { workloads } = lab.plan;
    const fromMs = lab.nowMs;
    const results = workloads.map((): PlayedUpdate => ({ left: 0, standbysLeft: 0 }));
    const owners = new Set(lab.pods.toSorted(leaderLast).map(({ owner }) => owner));
    const { leader } = lab;
    const ordered = [...owners].toSorted(
      (a, b) => Number(a === leader?.owner) - Number(b === leader?.owner),
    );
    for (const owner of ordered) {
      const control = workloads[owner]?.control;
      if (control === undefined || control.kind === "plain") continue;
      if (owner === leader?.owner && ordered.length > 1) await lab.advance(queueMs);
      lab.apply(owner);
      if (control.update === "OnDelete") await this.#deletePodsManually(owner);
      const minOrdinal = "partition" in control ? control.partition : 0;
      const oldPods = () =>
        lab.pods.filter(
          (pod) => pod.owner === owner && pod.ordinal >= minOrdinal && lab.isOld(pod),
        );
      await this.#until(() => oldPods().length === 0 && this.#hasReadyLeader());
      const left = oldPods();
      const standbysLeft = left.filter(({ node }) => !node.isElected).length;
      results[owner] = { left: left.length, standbysLeft };
    }
    const isAtOnce = workloads.some(({ replicas }, owner) => {
      const times = lab.deletions.filter((one) => one.owner === owner && one.atMs >= fromMs);
      const [first, last] = [times[0]?.atMs ?? 0, times.at(-1)?.atMs ?? 0];
      return replicas > 1 && times.length >= replicas && last - first < 1000;
    });
    return {
      ...this.#scenario(fromMs),
      isAtOnce,
      workloads: results,
      ready: lab.pods.filter(isReady).length,
    };
  }

  /**
   * Deletes each standby's pod, and then the leader's once the standbys' old election keys have
   * expired.
   */
  async #deletePodsManually(owner: number): Promise<void> {
    const lab = this.#lab;
    const own = lab.pods.filter((pod) => pod.owner === owner).toSorted(leaderLast);
    for (const next of own) {
      if (next.node.isElected && own.length > 1) await lab.advance(queueMs);
      next.delete();
      await this.#until(() => lab.pods.some(({ name, node }) => name === next.name && node.isUp));
    }
  }

  async drain(pod: Pod) {
    const fromMs = this.#lab.nowMs;
    this.#lab.evict(pod);
    const isGone = await this.#until(() => pod.isGone);
    if (isGone) await this.#until(() => this.#hasReadyLeader());
    const outcome: PlayedDrain = isGone ? "evicted" : "hangs";
    return { ...this.#scenario(fromMs), outcome };
  }

  async failover() {
    const lab = this.#lab;
    const { leader, nowMs } = lab;
    await leader?.node.kill();
    const isOver = await this.#until(() =>
      lab.pods.some((pod) => pod !== leader && lab.isWanted(pod) && isReady(pod)),
    );
    return { ...this.#scenario(nowMs), isOver };
  }

  /** Waits until all pods are up, one leads, and no stale key is left in the election queue. */
  async settle(): Promise<void> {
    this.#lab.repair();
    await this.#lab.advance(queueMs);
    await this.#until(
      () => this.#hasReadyLeader() && this.#lab.pods.every(({ node }) => node.isUp),
    );
  }

  #until(predicate: () => boolean): Promise<boolean> {
    return this.#lab.until(predicate, this.#idleTimeoutMs);
  }

  #hasReadyLeader(): boolean {
    return this.#lab.pods.some((pod) => this.#lab.isWanted(pod) && isReady(pod));
  }

  #scenario(fromMs: number): PlayedScenario {
    const { record, nowMs } = this.#lab;
    const { noneMs } = record.spans(fromMs, nowMs, ({ isReady, isWanted }) => isReady && isWanted);
    const lanes = record
      .lanes(fromMs, nowMs)
      .filter(({ segments }) => segments.some(({ tone }) => tone !== "down"));
    return { lanes, outageMs: noneMs };
  }
}

const isReady = ({ readySinceMs, isTerminating }: Pod) =>
  readySinceMs !== undefined && !isTerminating;
const leaderLast = (a: Pod, b: Pod) => Number(a.node.isElected) - Number(b.node.isElected);

/** Returns the longest time that a workload's probes may need to notice a change. */
function slowestProbeMs({
  containers,
  minReadyMs,
  graceMs,
}: ClusterPlan["workloads"][number]): number {
  const spans = containers.flat().map(({ timings, role }) => {
    const { initialDelayMs, periodMs, timeoutMs, successThreshold } = timings;
    return role === "liveness" ? 0 : initialDelayMs + (successThreshold + 1) * periodMs + timeoutMs;
  });
  return spans.reduce((sum, span) => sum + span, 0) + minReadyMs + graceMs;
}
