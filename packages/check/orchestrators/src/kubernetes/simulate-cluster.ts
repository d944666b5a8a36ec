import {
  type ClusterPlan,
  type ClusterResult,
  type DrainOutcome,
  getStaleKeySeconds,
  type ScenarioResult,
  type UpdateResult,
} from "@leaderlab/check-model";
import { ControlPlane } from "./control-plane.ts";
import { listEndpoints } from "./endpoints.ts";
import type { Pod } from "./pod.ts";

/**
 * Simulates a cluster's first start, a rolling update, two drains, a failover and a node pool's
 * upgrade, in that order. All pods are restored between the scenarios.
 */
export async function simulateCluster(plan: ClusterPlan): Promise<ClusterResult> {
  await using controlPlane = await ControlPlane.start(plan);
  const run = new ClusterRun(controlPlane);
  // A scenario ends when a leader is ready. Standbys may become ready later, so they are counted
  // once the cluster has settled.
  const started = await run.start();
  await run.settle();
  const start = { ...started, services: run.countStandbyEndpoints() };
  const firstUpdate = await run.update();
  const updated = await findWorstUpdate(plan, firstUpdate, started.ready);
  await run.settle();
  const update = { ...updated, ready: controlPlane.pods.filter(isReady).length };
  const standby = controlPlane.pods.find((pod) => pod !== controlPlane.leader);
  const standbyDrain = standby && (await run.drain(standby));
  await run.settle();
  const leader = controlPlane.leader ?? standby;
  const leaderDrain = leader === undefined ? undefined : await run.drain(leader);
  await run.settle();
  const crash =
    standby && plan.guard?.handover ? await run.failover(({ node }) => node.kill()) : undefined;
  if (crash !== undefined) await run.settle();
  const failover = standby && (await run.failover((pod) => pod.kill()));
  const results = { start, update, standbyDrain, leaderDrain, ...(crash && { crash }), failover };
  const canDrain = [standbyDrain, leaderDrain].every((drain) => drain?.outcome === "evicted");
  if (!canDrain || !failover?.hasRecovered) return { ...results, poolDrain: undefined };
  await run.settle();
  return { ...results, poolDrain: await run.drainPool() };
}

type UpdateRun = Awaited<ReturnType<ClusterRun["update"]>>;

const isStuck = ({ workloads }: UpdateRun) => workloads.some((item) => item.outdatedStandbys > 0);

/**
 * Repeats an update with each pod as the leader, and returns the first run that leaves a standby
 * behind, or else `first`. A StatefulSet replaces its pods in a fixed order, so how far it gets
 * depends on which of them is ready.
 */
async function findWorstUpdate(plan: ClusterPlan, first: UpdateRun, readyPods: number) {
  const leaders = plan.workloads.flatMap(({ control, replicas }, owner) =>
    control.kind === "StatefulSet" && control.update === "RollingUpdate"
      ? Array.from({ length: replicas }, (_value, ordinal) => ({ owner, ordinal }))
      : [],
  );
  if (isStuck(first) || readyPods !== 1 || leaders.length < 2) return first;
  await using controlPlane = await ControlPlane.start(plan);
  const run = new ClusterRun(controlPlane);
  await run.start();
  for (const leader of leaders) {
    await run.elect(leader);
    const update = await run.update();
    if (isStuck(update)) return update;
  }
  return first;
}

class ClusterRun {
  readonly #controlPlane: ControlPlane;
  /** How long a dead node can stay in the election queue. */
  readonly #staleKeyMs: number;
  /** How long an operator waits between replacing the standbys and replacing the leader. */
  readonly #updatePauseMs: number;
  /** A scenario is considered stuck if no pod changes for this long. */
  readonly #idleTimeoutMs: number;

  constructor(controlPlane: ControlPlane) {
    this.#controlPlane = controlPlane;
    const { workloads } = controlPlane.plan;
    this.#staleKeyMs = getStaleKeySeconds(controlPlane.plan) * 1000;
    this.#updatePauseMs = controlPlane.plan.guard?.handover ? 0 : this.#staleKeyMs;
    const replaceTimesMs = workloads.map(
      (item) => slowestProbeMs(item) + item.minReadyMs + item.graceMs,
    );
    this.#idleTimeoutMs = 2 * this.#staleKeyMs + Math.max(0, ...replaceTimesMs);
  }

  async start() {
    const controlPlane = this.#controlPlane;
    const { workloads } = controlPlane.plan;
    const fromMs = controlPlane.nowMs;
    for (const owner of workloads.keys()) controlPlane.apply(owner);
    const countPods = (owner: number) =>
      controlPlane.pods.filter((pod) => pod.owner === owner).length;
    const isComplete = () => workloads.every(({ replicas }, owner) => countPods(owner) >= replicas);
    await this.#until(() => isComplete() && this.#hasReadyLeader());
    return {
      ...this.#scenarioResult(fromMs),
      created: workloads.map((_workload, owner) => countPods(owner)),
      ready: controlPlane.pods.filter(isReady).length,
    };
  }

  countStandbyEndpoints() {
    const controlPlane = this.#controlPlane;
    return controlPlane.plan.services.map((service) => {
      const standbys = controlPlane.pods.filter(
        (pod) => service.workloads.includes(pod.owner) && !controlPlane.shouldGetTraffic(pod),
      );
      return { standbys: standbys.length, reached: listEndpoints(service, standbys).length };
    });
  }

  /** Restores all pods, and restarts one leader after another until this pod leads. */
  async elect({ owner, ordinal }: Pick<Pod, "owner" | "ordinal">): Promise<void> {
    await this.settle();
    for (let turns = this.#controlPlane.pods.length; turns > 0; turns--) {
      const { leader } = this.#controlPlane;
      if (leader === undefined || (leader.owner === owner && leader.ordinal === ordinal)) return;
      await leader.kill();
      await this.settle();
    }
  }

  /** Updates one workload after another, the leader's last. */
  async update() {
    const controlPlane = this.#controlPlane;
    const { workloads } = controlPlane.plan;
    const fromMs = controlPlane.nowMs;
    const results = workloads.map((): UpdateResult => ({ outdatedPods: 0, outdatedStandbys: 0 }));
    const owners = new Set(controlPlane.pods.toSorted(leaderLast).map(({ owner }) => owner));
    const { leader } = controlPlane;
    const updateOrder = [...owners].toSorted(
      (a, b) => Number(a === leader?.owner) - Number(b === leader?.owner),
    );
    for (const owner of updateOrder) {
      const control = workloads[owner]?.control;
      if (control === undefined || control.kind === "plain") continue;
      if (owner === leader?.owner && updateOrder.length > 1)
        await controlPlane.advance(this.#updatePauseMs);
      controlPlane.apply(owner);
      if (control.update === "OnDelete") await this.#deletePodsManually(owner);
      const minOrdinal = "partition" in control ? control.partition : 0;
      const oldPods = () =>
        controlPlane.pods.filter(
          (pod) => pod.owner === owner && pod.ordinal >= minOrdinal && controlPlane.isOld(pod),
        );
      await this.#until(() => oldPods().length === 0 && this.#hasReadyLeader());
      const outdatedPods = oldPods();
      const outdatedStandbys = outdatedPods.filter(({ node }) => !node.isElected).length;
      results[owner] = { outdatedPods: outdatedPods.length, outdatedStandbys };
    }
    const replacedAllAtOnce = workloads.some(({ replicas }, owner) => {
      const deletions = controlPlane.deletions.filter(
        (item) => item.owner === owner && item.atMs >= fromMs,
      );
      const [first, last] = [deletions[0]?.atMs ?? 0, deletions.at(-1)?.atMs ?? 0];
      return replicas > 1 && deletions.length >= replicas && last - first < 1000;
    });
    return { ...this.#scenarioResult(fromMs), replacedAllAtOnce, workloads: results };
  }

  /** Deletes the standbys' pods, waits until their election keys are gone, and deletes the leader's. */
  async #deletePodsManually(owner: number): Promise<void> {
    const controlPlane = this.#controlPlane;
    const ownedPods = controlPlane.pods.filter((pod) => pod.owner === owner).toSorted(leaderLast);
    for (const pod of ownedPods) {
      if (pod.node.isElected && ownedPods.length > 1)
        await controlPlane.advance(this.#updatePauseMs);
      pod.delete();
      await this.#until(() =>
        controlPlane.pods.some(({ name, node }) => name === pod.name && node.isUp),
      );
    }
  }

  async drain(pod: Pod) {
    const fromMs = this.#controlPlane.nowMs;
    const isGone = await this.#evict(pod);
    if (isGone) await this.#until(() => this.#hasReadyLeader());
    const outcome: DrainOutcome = isGone ? "evicted" : "hangs";
    return { ...this.#scenarioResult(fromMs), outcome };
  }

  /**
   * Simulates a node pool's upgrade, which drains one Kubernetes node after another. This is the
   * worst order: the standbys go first, and their stale election keys delay the leader's successor.
   * They are evicted twice, as if rescheduled onto old nodes, so that those keys have fresh leases.
   */
  async drainPool() {
    const controlPlane = this.#controlPlane;
    const { nowMs, leader } = controlPlane;
    const evictInTurn = async (pods: readonly Pod[]) => {
      for (const pod of pods) if (!(await this.#evict(pod))) return false;
      return true;
    };
    const hasRecovered =
      (await evictInTurn(controlPlane.pods.filter((pod) => pod !== leader))) &&
      (await evictInTurn(controlPlane.pods.toSorted(leaderLast))) &&
      (await this.#until(() => this.#hasReadyLeader()));
    return { ...this.#scenarioResult(nowMs), hasRecovered };
  }

  #evict(pod: Pod): Promise<boolean> {
    this.#controlPlane.evict(pod);
    return this.#until(() => pod.isGone);
  }

  async failover(kill: (leader: Pod) => Promise<void>) {
    const controlPlane = this.#controlPlane;
    const { leader, nowMs } = controlPlane;
    if (leader !== undefined) await kill(leader);
    const hasRecovered = await this.#until(() =>
      controlPlane.pods.some(
        (pod) => pod !== leader && controlPlane.shouldGetTraffic(pod) && isReady(pod),
      ),
    );
    return { ...this.#scenarioResult(nowMs), hasRecovered };
  }

  /** Restores all pods, and waits until they are up, a leader is ready, and stale keys have expired. */
  async settle(): Promise<void> {
    const { workloads } = this.#controlPlane.plan;
    this.#controlPlane.repair();
    await this.#controlPlane.advance(Math.max(this.#staleKeyMs, ...workloads.map(slowestProbeMs)));
    await this.#until(
      () => this.#hasReadyLeader() && this.#controlPlane.pods.every(({ node }) => node.isUp),
    );
  }

  #until(predicate: () => boolean): Promise<boolean> {
    return this.#controlPlane.until(predicate, this.#idleTimeoutMs);
  }

  #hasReadyLeader(): boolean {
    return this.#controlPlane.pods.some(
      (pod) => this.#controlPlane.shouldGetTraffic(pod) && isReady(pod),
    );
  }

  #scenarioResult(fromMs: number): ScenarioResult {
    const { record, nowMs } = this.#controlPlane;
    const { noneMs } = record.spans(
      fromMs,
      nowMs,
      ({ isReady, shouldGetTraffic }) => isReady && shouldGetTraffic,
    );
    const lanes = record
      .lanes(fromMs, nowMs)
      .filter(({ segments }) => segments.some(({ tone }) => tone !== "down"));
    return { lanes, outageMs: noneMs };
  }
}

const isReady = ({ readySinceMs, isTerminating }: Pod) =>
  readySinceMs !== undefined && !isTerminating;
const leaderLast = (a: Pod, b: Pod) => Number(a.node.isElected) - Number(b.node.isElected);

function slowestProbeMs({ containers }: ClusterPlan["workloads"][number]): number {
  const spans = containers.flat().map(({ timings, role }) => {
    const { initialDelayMs, periodMs, timeoutMs, successThreshold } = timings;
    return role === "liveness" ? 0 : initialDelayMs + (successThreshold + 1) * periodMs + timeoutMs;
  });
  return spans.reduce((sum, span) => sum + span, 0);
}
