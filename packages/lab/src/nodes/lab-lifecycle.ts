import {
  abortable,
  type Clock,
  ignoreTimeout,
  LinkedAbortController,
  requireRealNextTick,
  withTimeout,
} from "@leaderlab/clock";
import type { Cluster } from "@leaderlab/cluster";
import { conflict } from "./conflict.ts";
import { LabWaits, obstacleGraceMs } from "./lab-waits.ts";

/** How long a call that is stuck, as in an app's channel acceptor, holds up the calls behind it. */
const maxTurnMs = 2000;
const maxPendingCalls = 10_000;

/** What a call does. */
export interface LabCall<T> {
  /** Returns what keeps the call from acting, if only another call can remove it. */
  readonly findObstacle?: (() => string | undefined) | undefined;
  /** Acts. Before it waits for the nodes, it lets the next call act by calling `endTurn`. */
  act(endTurn: () => void): Promise<T>;
}

/**
 * Every call that changes a lab, or waits for it, runs through here. Calls act one at a time and in
 * order, so each finds the lab as the previous one left it. A call that has an obstacle steps aside,
 * and is rejected before it has done anything unless another call removes the obstacle in time.
 *
 *     running ──► stopping: the current call finishes acting ──► stopped: all waits reject
 */
export class LabLifecycle {
  readonly waits: LabWaits;
  readonly cluster: Cluster;
  readonly warn: (message: string) => void;
  readonly #realClock: Clock;
  readonly #pendingCalls = new Set<Promise<unknown>>();
  /** Resolves when the last call in line has had its turn. Undefined if there is none. */
  #lastTurn: Promise<void> | undefined;
  #isStopping = false;

  /** `realClock` is never paused. */
  constructor(cluster: Cluster, realClock: Clock, warn: (message: string) => void = () => {}) {
    this.cluster = cluster;
    this.#realClock = realClock;
    this.warn = warn;
    this.waits = new LabWaits(cluster, realClock);
  }

  /** Runs a call, synchronously if no other is acting. `description` completes "cannot …". */
  async run<T>(description: string, call: LabCall<T>): Promise<T> {
    requireRealNextTick();
    if (this.#pendingCalls.size >= maxPendingCalls) {
      throw conflict(
        `cannot ${description}: ${maxPendingCalls} calls are pending. Await them first.`,
      );
    }
    const stopped = new LinkedAbortController(this.cluster.peers.signal);
    const { signal } = stopped;
    const result = this.#actInTurn(description, call);
    const forget = () => this.#pendingCalls.delete(result);
    this.#pendingCalls.add(result);
    result.then(forget, forget);
    try {
      return await abortable(result, signal);
    } catch (error) {
      throw signal.aborted ? createStoppedError(description) : error;
    } finally {
      stopped.unlink();
    }
  }

  /** Refuses further calls, and waits until the current one has finished acting. */
  async close(): Promise<void> {
    this.#isStopping = true;
    await this.#lastTurn;
  }

  /** Stops the cluster, which rejects the pending calls, and waits until none of their work is left. */
  async stop(): Promise<void> {
    await this.close();
    await this.cluster.stop().finally(() => {
      const unwound = Promise.allSettled(this.#pendingCalls);
      return withTimeout(this.#realClock, obstacleGraceMs, unwound).catch(ignoreTimeout);
    });
  }

  async #actInTurn<T>(description: string, { findObstacle, act }: LabCall<T>): Promise<T> {
    for (;;) {
      const { previous, begin, end } = this.#joinLine();
      try {
        if (previous !== undefined) await previous;
        if (this.#isStopping || this.cluster.peers.signal.aborted) {
          throw createStoppedError(description);
        }
        begin();
        if (findObstacle?.() === undefined) return await act(end);
      } finally {
        end();
      }
      await this.waits.require(description, () => !findObstacle(), { findObstacle });
    }
  }

  #joinLine() {
    const previous = this.#lastTurn;
    const ended = new AbortController();
    const end = () => {
      if (this.#lastTurn === turn) this.#lastTurn = undefined;
      ended.abort();
    };
    const turn = new Promise<void>((resolve) => {
      ended.signal.addEventListener("abort", () => resolve());
    });
    const begin = () => void this.#realClock.sleep(maxTurnMs, ended.signal).then(end, () => {});
    this.#lastTurn = turn;
    return { previous, begin, end };
  }
}

function createStoppedError(description: string): Error {
  return conflict(`cannot ${description}: the lab was stopped`);
}
