import {
  abortable,
  type Clock,
  ignoreTimeout,
  LinkedAbortController,
  requireRealNextTick,
  withTimeout,
} from "@leaderlab/clock";
import type { Cluster } from "@leaderlab/cluster-core";
import { conflict, stopped } from "../messages/refusals.ts";
import type { Precondition } from "./availability.ts";
import type { ClusterView } from "./cluster-view.ts";
import { LabWaits } from "./lab-waits.ts";

/**
 * The longest that a stuck call, such as one blocked by a channel acceptor, delays queued calls.
 */
const maxTurnMs = 2000;
const maxPendingCalls = 10_000;
/** How long `stop` waits for the rejected calls to clean up. */
const unwindTimeoutMs = 3000;

/** An operation that `LabLifecycle` runs. */
export interface LabCall<T> {
  readonly precondition?: Precondition | undefined;
  /** Performs the call. It should call `endTurn` before a long wait, to unblock the queue. */
  act(endTurn: () => void): Promise<T>;
}

/**
 * Serializes the calls that change a lab's processes, nodes, channels or faults, so that each sees the
 * result of the previous one. A call whose precondition is not met waits outside the queue, and is
 * rejected without side effects if that takes too long. The counterparty's payments and
 * blocks, `override` and `lab.time` do not go through the queue.
 *
 *     running ──► stopping: the current call finishes acting ──► stopped: all waits reject
 */
export class LabLifecycle<C extends ClusterView = Cluster> {
  readonly waits: LabWaits;
  readonly cluster: C;
  readonly warn: (message: string) => void;
  readonly #realClock: Clock;
  readonly #pendingCalls = new Set<Promise<unknown>>();
  /** Resolves when the last queued call ends its turn. Undefined if the queue is empty. */
  #lastTurn: Promise<void> | undefined;
  #isStopping = false;

  /** `realClock` is never paused. */
  constructor(cluster: C, realClock: Clock, warn: (message: string) => void = () => {}) {
    this.cluster = cluster;
    this.#realClock = realClock;
    this.warn = warn;
    this.waits = new LabWaits(cluster, realClock, warn);
  }

  /** Whether the lab has begun to stop, and so rejects new calls. */
  get isStopping(): boolean {
    return this.#isStopping || this.cluster.peers.signal.aborted;
  }

  /** Runs a call, synchronously if the queue is empty. `description` completes "cannot …". */
  async run<T>(description: string, call: LabCall<T>): Promise<T> {
    requireRealNextTick();
    if (this.#pendingCalls.size >= maxPendingCalls) {
      throw conflict(
        `cannot ${description}: ${maxPendingCalls} calls are pending. Await them first.`,
      );
    }
    const link = new LinkedAbortController(this.cluster.peers.signal);
    const { signal } = link;
    const result = this.#actInTurn(description, call);
    const forget = () => this.#pendingCalls.delete(result);
    this.#pendingCalls.add(result);
    result.then(forget, forget);
    try {
      return await abortable(result, signal);
    } catch (error) {
      throw signal.aborted ? createStoppedError(description) : error;
    } finally {
      link.unlink();
    }
  }

  /** Rejects new calls, and waits until the running call releases the queue. */
  async close(): Promise<void> {
    this.#isStopping = true;
    await this.#lastTurn;
  }

  /** Stops the cluster, which rejects the pending calls, and waits up to 3 s for them to unwind. */
  async stop(): Promise<void> {
    await this.close();
    await this.cluster.stop().finally(() => {
      const unwound = Promise.allSettled(this.#pendingCalls);
      return withTimeout(this.#realClock, unwindTimeoutMs, unwound).catch(ignoreTimeout);
    });
  }

  async #actInTurn<T>(description: string, { precondition, act }: LabCall<T>): Promise<T> {
    for (;;) {
      const { previous, begin, end } = this.#joinLine();
      try {
        if (previous !== undefined) await previous;
        if (this.isStopping) throw createStoppedError(description);
        begin();
        if (precondition === undefined || precondition.isMet()) return await act(end);
      } finally {
        end();
      }
      await this.waits.require(description, precondition.isMet, {
        findObstacle: precondition.findObstacle,
        timeoutMs: this.waits.preconditionTimeoutMs,
      });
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
  return stopped(`cannot ${description}: the lab was stopped`);
}
