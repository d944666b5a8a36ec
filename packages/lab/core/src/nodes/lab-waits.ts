import { type Clock, LinkedAbortController } from "@leaderlab/clock";
import { awaitsPassword, findLeader, isHeld, isServing } from "@leaderlab/cluster-core";
import { unavailable } from "../messages/refusals.ts";
import type { ClusterView, NodeView } from "./cluster-view.ts";
import { describeSituation, findLeaderObstacle, findNodeObstacle } from "./obstacles.ts";
import { takesCalls } from "./takes-calls.ts";

/** How long an obstacle lasts before a wait names it. Jest and Vitest time out after 5 s. */
const warnAfterMs = 3000;
/** The last part of a wait runs in real time, because I/O may still be in flight. */
const finalStretchMs = 3000;
/** How long a node may take to serve once the leases before it have expired. */
const startTimeoutMs = 30_000;
/** How long an action may take. A partitioned leader takes 35 s to stop. */
const actionTimeoutMs = 60_000;
const pollIntervalMs = 5;
/** After this long without an event, the lab is only waiting for a timer, such as a lease's. */
const quietMs = 50;
/** How far a paused clock then moves between two polls. */
const fastForwardMs = 250;
/** Caps each advance at real pace, so that a slow machine does not build up a backlog. */
const maxCatchUpMs = 500;

/** The options of a wait. */
export interface WaitOptions {
  /** Returns why the wait cannot finish, if only another call can unblock it. */
  readonly findObstacle?: () => string | undefined;
  /** Completes "still waiting to …", the warning about an obstacle. Without it, there is none. */
  readonly description?: string | undefined;
  /** Default: 30 s more than the TTL. */
  readonly timeoutMs?: number;
  /** Advances a paused clock by the real time that passes. Use it for work that emits no events. */
  readonly keepsPace?: boolean;
  /** Never advances a paused clock. */
  readonly holdsClock?: boolean;
  /** Aborts the wait, which rejects with the signal's reason. */
  readonly signal?: AbortSignal;
}

/**
 * Implements all of a lab's waits. It polls, so it cannot miss a state change. If the lab's clock
 * is paused or virtual, it advances the clock so that the nodes make progress. An obstacle never
 * ends a wait early, because the caller may remove it at any time.
 */
export class LabWaits {
  readonly #cluster: ClusterView;
  readonly #realClock: Clock;
  readonly #warn: (message: string) => void;
  readonly #stopSignal: AbortSignal;

  /** `realClock` is never paused. */
  constructor(cluster: ClusterView, realClock: Clock, warn: (message: string) => void = () => {}) {
    this.#cluster = cluster;
    this.#realClock = realClock;
    this.#warn = warn;
    this.#stopSignal = cluster.peers.signal;
  }

  /** How long a failover may take. */
  get #failoverTimeoutMs(): number {
    return this.#cluster.sessionTtlSeconds * 1000 + startTimeoutMs;
  }

  /** How long a call waits for its nodes before it acts: as long as a failover or an action may take. */
  get preconditionTimeoutMs(): number {
    return Math.max(this.#failoverTimeoutMs, actionTimeoutMs);
  }

  /**
   * Polls until `isDone` returns true, and resolves with undefined. On a timeout, it resolves with
   * the obstacle or the situation instead. Rejects if the lab stops.
   */
  async poll(
    isDone: () => boolean | Promise<boolean>,
    options: WaitOptions = {},
    wakeUp?: AbortSignal,
  ): Promise<string | undefined> {
    const [cluster, clock] = [this.#cluster, this.#realClock];
    const { findObstacle, description, keepsPace, holdsClock, signal } = options;
    const { timeoutMs = this.#failoverTimeoutMs } = options;
    let [unblockedMs, progressMs, waitedMs] = [clock.now(), clock.now(), 0];
    let lastEvent = cluster.timeline.events.at(-1);
    let reported: string | undefined;
    let polledMs = clock.now() - pollIntervalMs;
    while (!(await isDone())) {
      this.#stopSignal.throwIfAborted();
      signal?.throwIfAborted();
      const nowMs = clock.now();
      const obstacle = findObstacle?.();
      if (waitedMs >= timeoutMs) {
        return obstacle ?? `after ${timeoutMs / 1000} s, ${describeSituation(cluster)}`;
      }
      if (obstacle === undefined) unblockedMs = nowMs;
      else if (description && obstacle !== reported && nowMs - unblockedMs >= warnAfterMs) {
        this.#warn(`still waiting to ${description}: ${obstacle}`);
        [reported, unblockedMs] = [obstacle, nowMs];
      }
      if (lastEvent !== cluster.timeline.events.at(-1)) progressMs = nowMs;
      lastEvent = cluster.timeline.events.at(-1);
      const canSkip = nowMs - progressMs >= quietMs && waitedMs < timeoutMs - finalStretchMs;
      const pace = canSkip && !keepsPace ? "fast" : "real";
      const stepMs = keepsPace ? Math.min(nowMs - polledMs, maxCatchUpMs) : pollIntervalMs;
      polledMs = nowMs;
      // Time cannot remove an obstacle, so a call that fails leaves a paused clock where it was.
      const isOnHold = holdsClock || obstacle !== undefined;
      waitedMs += await this.#delay(isOnHold ? "held" : pace, stepMs, wakeUp);
    }
    return undefined;
  }

  /** Like `poll`, but rejects instead of giving up. `description` completes "cannot …". */
  async require(
    description: string,
    isDone: () => boolean | Promise<boolean>,
    options?: WaitOptions,
  ): Promise<void> {
    const obstacle = await this.poll(isDone, { description, ...options });
    if (obstacle !== undefined) throw unavailable(`cannot ${description}: ${obstacle}`);
  }

  /**
   * Like `poll`, until `work` settles or `isDone` returns true. Rejects if `work` does. The default
   * timeout is 60 s.
   */
  async settle(
    work: Promise<unknown>,
    { isDone, ...options }: WaitOptions & { readonly isDone?: () => boolean } = {},
  ): Promise<string | undefined> {
    const settled = new AbortController();
    const abort = () => settled.abort();
    work.then(abort, abort);
    const { signal } = settled;
    const limited = { timeoutMs: actionTimeoutMs, ...options };
    const obstacle = await this.poll(() => signal.aborted || isDone?.() === true, limited, signal);
    if (signal.aborted) await work;
    return obstacle;
  }

  /** Like `settle`, but resolves with the result of `work`, and rejects instead of giving up. */
  async finish<T>(description: string, work: Promise<T>, options?: WaitOptions): Promise<T> {
    const obstacle = await this.settle(work, { description, ...options });
    if (obstacle === undefined) return work;
    throw unavailable(`the attempt to ${description} has not finished: ${obstacle}`);
  }

  /** Waits until clients reach a leader that serves or, with `orLocked`, waits for its password. */
  async forLeader({ orLocked = false } = {}): Promise<void> {
    const cluster = this.#cluster;
    const isDone = () =>
      this.#isReachable(findLeader(cluster)) ||
      (orLocked && cluster.nodes.some((node) => this.#canBeUnlocked(node)));
    const obstacle = await this.poll(isDone, {
      description: "reach a leader",
      findObstacle: () => findLeaderObstacle(cluster, "proxy"),
    });
    if (obstacle !== undefined) throw unavailable(`gave up waiting for a leader: ${obstacle}`);
  }

  /** Waits until a node that was just started serves, stands by or is held. A timeout is no error. */
  async forStart(node: NodeView): Promise<void> {
    const cluster = this.#cluster;
    const isAhead = (other: NodeView) =>
      other.isUp && other.keyRevision > 0 && other.keyRevision < node.keyRevision;
    const hasStarted = () => {
      if (node.isPaused) return true;
      if (awaitsPassword(node)) return this.#canBeUnlocked(node);
      if (isHeld(node)) return true;
      if (node === findLeader(cluster)) return this.#isReachable(node);
      return isServing(node) || cluster.nodes.some(isAhead);
    };
    await this.poll(hasStarted, {
      description: `start ${node.name}`,
      findObstacle: () => findNodeObstacle(cluster, node, "proxy"),
    });
  }

  /**
   * Sleeps between polls, and advances a paused clock by `stepMs`, or fast. Returns the time to count
   * toward the timeout: real time if the clock is held, and otherwise the lab's time without stalls
   * and concurrent advances.
   */
  async #delay(
    pace: "held" | "real" | "fast",
    stepMs: number,
    wakeUp?: AbortSignal,
  ): Promise<number> {
    const [cluster, realClock] = [this.#cluster, this.#realClock];
    const [labMs, realMs] = [cluster.clock.now(), realClock.now()];
    const movesClock = pace !== "held" && cluster.time.speed === 0;
    if (movesClock && pace === "fast") {
      await cluster.advanceIfPaused(fastForwardMs);
      return Math.min(cluster.clock.now() - labMs, fastForwardMs);
    }
    const woken = new LinkedAbortController(this.#stopSignal, wakeUp);
    await realClock.sleep(pollIntervalMs, woken.signal).catch(() => {});
    woken.unlink();
    if (movesClock && !woken.signal.aborted) await cluster.advanceIfPaused(stepMs);
    const elapsedMs = realClock.now() - realMs;
    return pace === "held" ? elapsedMs : Math.min(cluster.clock.now() - labMs, elapsedMs);
  }

  #canBeUnlocked(node: NodeView): boolean {
    const { proxy } = this.#cluster;
    if (!awaitsPassword(node) || node.isPaused || node.status === "stopping") return false;
    if (!node.isElected) return proxy?.leader !== null;
    return node === findLeader(this.#cluster) && (!proxy || proxy.leader === node.name);
  }

  #isReachable(node: NodeView | undefined): boolean {
    const { proxy, nodes } = this.#cluster;
    // Without an election, the proxy may choose any node that serves.
    const candidates = node?.isElected ? [node] : nodes.filter(takesCalls);
    return takesCalls(node) && (!proxy || candidates.some(({ name }) => name === proxy.leader));
  }
}
