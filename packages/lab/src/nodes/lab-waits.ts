import { type Clock, LinkedAbortController } from "@leaderlab/clock";
import {
  type Cluster,
  type ClusterNode,
  findLeader,
  isHeld,
  isServing,
} from "@leaderlab/lnd-cluster";
import { conflict } from "../messages/refusals.ts";
import { describeSituation, findLeaderObstacle, findStartObstacle } from "./obstacles.ts";
import { takesCalls } from "./takes-calls.ts";

/**
 * How long a wait tolerates an obstacle, which gives a concurrent call time to remove it. The error
 * still arrives within the default 5 s timeout of Jest and Vitest.
 */
export const obstacleGraceMs = 3000;
/** How long a node may take to serve once the leases before it have expired. */
const startTimeoutMs = 30_000;
/** How long an action may take. A partitioned leader takes 35 s to stop. */
const actionTimeoutMs = 60_000;
const pollIntervalMs = 5;
/** After this long without an event, the lab is only waiting for a timer, such as a lease's. */
const quietMs = 50;
/** How far a paused clock then moves between two polls. */
const fastForwardMs = 250;

/** The options of a wait. */
export interface WaitOptions {
  /** Returns why the wait cannot finish, if only another call can unblock it. */
  readonly findObstacle?: () => string | undefined;
  /** How long to tolerate an obstacle before giving up. Default: 3 s. */
  readonly graceMs?: number;
  /** Default: 30 s more than the TTL. */
  readonly timeoutMs?: number;
  /**
   * Advances a paused clock no faster than real time. Use it for work that emits no timeline
   * events.
   */
  readonly keepsPace?: boolean;
  /** Aborts the wait, which rejects with the signal's reason. */
  readonly signal?: AbortSignal;
}

/**
 * Implements all of a lab's waits. It polls, so it cannot miss a state change. If the lab's clock
 * is paused or virtual, it advances the clock so that the nodes make progress.
 */
export class LabWaits {
  readonly #cluster: Cluster;
  readonly #realClock: Clock;
  readonly #stopSignal: AbortSignal;

  /** `realClock` is never paused. */
  constructor(cluster: Cluster, realClock: Clock) {
    this.#cluster = cluster;
    this.#realClock = realClock;
    this.#stopSignal = cluster.peers.signal;
  }

  /**
   * Polls until `isDone` returns true, and resolves with undefined. On a timeout or an obstacle, it
   * resolves with the reason instead. Rejects if the lab stops.
   */
  async poll(
    isDone: () => boolean | Promise<boolean>,
    options: WaitOptions = {},
    wakeUp?: AbortSignal,
  ): Promise<string | undefined> {
    const [cluster, clock] = [this.#cluster, this.#realClock];
    const { findObstacle, graceMs = obstacleGraceMs, keepsPace = false, signal } = options;
    const { timeoutMs = cluster.sessionTtlSeconds * 1000 + startTimeoutMs } = options;
    let [unblockedMs, progressMs, waitedMs] = [clock.now(), clock.now(), 0];
    let lastEvent = cluster.timeline.events.at(-1);
    while (!(await isDone())) {
      this.#stopSignal.throwIfAborted();
      signal?.throwIfAborted();
      const nowMs = clock.now();
      const obstacle = findObstacle?.();
      if (obstacle === undefined) unblockedMs = nowMs;
      else if (nowMs - unblockedMs >= graceMs) return obstacle;
      if (waitedMs >= timeoutMs) {
        return obstacle ?? `after ${timeoutMs / 1000} s, ${describeSituation(cluster)}`;
      }
      if (lastEvent !== cluster.timeline.events.at(-1)) progressMs = nowMs;
      lastEvent = cluster.timeline.events.at(-1);
      // Run the last seconds before the timeout in real time, because I/O may still be in flight.
      const canSkip = nowMs - progressMs >= quietMs && waitedMs < timeoutMs - obstacleGraceMs;
      // Time cannot remove an obstacle, so a call that fails leaves a paused clock where it was.
      const movesClock = cluster.time.speed === 0 && obstacle === undefined;
      const pace = canSkip && !keepsPace ? "fast" : "real";
      waitedMs += await this.#delay(movesClock ? pace : "none", wakeUp);
    }
    return undefined;
  }

  /** Like `poll`, but rejects instead of giving up. `description` completes "cannot …". */
  async require(
    description: string,
    isDone: () => boolean | Promise<boolean>,
    options?: WaitOptions,
  ): Promise<void> {
    const obstacle = await this.poll(isDone, options);
    if (obstacle !== undefined) throw conflict(`cannot ${description}: ${obstacle}`);
  }

  /** Like `poll`, until `work` settles. Rejects if it does. The default timeout is 60 s. */
  async settle(work: Promise<unknown>, options?: WaitOptions): Promise<string | undefined> {
    const settled = new AbortController();
    const abort = () => settled.abort();
    work.then(abort, abort);
    const { signal } = settled;
    const limited = { timeoutMs: actionTimeoutMs, ...options };
    const obstacle = await this.poll(() => signal.aborted, limited, signal);
    if (obstacle === undefined) await work;
    return obstacle;
  }

  /** Like `settle`, but resolves with the result of `work`, and rejects instead of giving up. */
  async finish<T>(description: string, work: Promise<T>, options?: WaitOptions): Promise<T> {
    const obstacle = await this.settle(work, options);
    if (obstacle === undefined) return work;
    throw conflict(`the attempt to ${description} has not finished: ${obstacle}`);
  }

  /** Waits until clients reach a leader that serves. */
  async forLeader(): Promise<void> {
    const cluster = this.#cluster;
    const obstacle = await this.poll(() => this.#isReachable(findLeader(cluster)), {
      findObstacle: () => findLeaderObstacle(cluster),
    });
    if (obstacle !== undefined) throw conflict(`gave up waiting for a leader: ${obstacle}`);
  }

  /** Waits until a node that was just started serves, stands by, or can get no further. */
  async forStart(node: ClusterNode): Promise<void> {
    const cluster = this.#cluster;
    const isAhead = (other: ClusterNode) =>
      other.isUp && other.keyRevision > 0 && other.keyRevision < node.keyRevision;
    const hasStarted = () => {
      if (isHeld(node) || node.isPaused) return true;
      if (node === findLeader(cluster)) return this.#isReachable(node);
      return isServing(node) || cluster.nodes.some(isAhead);
    };
    await this.poll(hasStarted, { findObstacle: () => findStartObstacle(cluster, node) });
  }

  /**
   * Sleeps between polls, and advances a paused clock at the given pace. Returns the time to count
   * toward the timeout, which excludes stalls and concurrent advances.
   */
  async #delay(pace: "none" | "real" | "fast", wakeUp?: AbortSignal): Promise<number> {
    const [cluster, realClock] = [this.#cluster, this.#realClock];
    const [labMs, realMs] = [cluster.clock.now(), realClock.now()];
    if (pace === "fast") {
      await cluster.advanceIfPaused(fastForwardMs);
      return Math.min(cluster.clock.now() - labMs, fastForwardMs);
    }
    const woken = new LinkedAbortController(this.#stopSignal, wakeUp);
    await realClock.sleep(pollIntervalMs, woken.signal).catch(() => {});
    woken.unlink();
    if (pace === "real" && !woken.signal.aborted) await cluster.advanceIfPaused(pollIntervalMs);
    return Math.min(cluster.clock.now() - labMs, realClock.now() - realMs);
  }

  #isReachable(node: ClusterNode | undefined): boolean {
    const { proxy } = this.#cluster;
    return takesCalls(node) && (proxy === undefined || proxy.leader === node?.name);
  }
}
