import { EtcdError } from "@leaderlab/etcd-core";
import type { Counters } from "./member-stats.ts";

/** An unanswered ReadIndex request is repeated at this interval. Mirrors: readIndexRetryTime. */
const retryMs = 500;

/** Limit on the reads that wait for the next round. */
const maxQueuedReads = 100_000;

/** Reads that are confirmed together, and therefore share one promise. */
class ReadBatch {
  size = 0;
  resolve!: () => void;
  reject!: (reason: unknown) => void;
  readonly confirmed = new Promise<void>((resolve, reject) => {
    this.resolve = resolve;
    this.reject = reject;
  });
}

interface Round {
  /**
   * The contexts of the ReadIndex requests sent so far. A response to any of them confirms the
   * round.
   */
  readonly attempts: Set<unknown>;
  readonly batch: ReadBatch;
  readonly startMs: number;
  lastAttemptMs: number;
  /** The commit index that the leader confirmed. The reads proceed once it is applied. */
  readIndex: number | undefined;
}

export interface LinearizableReadsDeps {
  readonly now: () => number;
  readonly timeoutMs: number;
  readonly counters: Counters;
  /** Sends a ReadIndex request. Its response carries the same context. */
  readonly requestReadIndex: (context: object) => void;
  /** Schedules a call of `startRound`. */
  readonly flush: () => void;
}

/**
 * Makes reads wait until this member has applied everything committed before they arrived. One
 * ReadIndex round runs at a time, and reads that arrive meanwhile share the next one.
 *
 * Mirrors: linearizableReadLoop in etcd server/etcdserver/v3_server.go.
 */
export class LinearizableReads {
  readonly #deps: LinearizableReadsDeps;
  #queuedBatch: ReadBatch | undefined;
  #round: Round | undefined;

  constructor(deps: LinearizableReadsDeps) {
    this.#deps = deps;
  }

  /** Queues a read. Rejects with `leaderChanged`, `timedOut`, `tooManyRequests` or `stopped`. */
  enqueue(): Promise<void> {
    if (this.#queuedBatch === undefined) {
      this.#queuedBatch = new ReadBatch();
      this.#deps.flush();
    }
    if (this.#queuedBatch.size >= maxQueuedReads) {
      return Promise.reject(new EtcdError("tooManyRequests"));
    }
    this.#queuedBatch.size += 1;
    return this.#queuedBatch.confirmed;
  }

  /** Starts a round for the queued reads, unless one is running. */
  startRound(): void {
    const batch = this.#queuedBatch;
    if (batch === undefined || this.#round !== undefined) return;
    this.#queuedBatch = undefined;
    const startMs = this.#deps.now();
    const attempts = new Set();
    this.#round = { attempts, batch, startMs, lastAttemptMs: startMs, readIndex: undefined };
    this.#sendReadIndex(this.#round);
  }

  /** Handles a ReadIndex response. Responses to earlier rounds are ignored. */
  onReadIndex(context: unknown, readIndex: number, appliedIndex: number): void {
    const round = this.#unconfirmedRound;
    if (!round?.attempts.has(context)) return;
    round.readIndex = readIndex;
    this.onApplied(appliedIndex);
  }

  onApplied(index: number): void {
    const round = this.#round;
    if (round?.readIndex === undefined || round.readIndex > index) return;
    round.batch.resolve();
    this.#endRound();
  }

  /** Fails the running round, whose request may have been lost with the old leader. */
  onLeaderChanged(): void {
    const round = this.#unconfirmedRound;
    if (round === undefined) return;
    this.#deps.counters.readIndexesFailed += 1;
    round.batch.reject(new EtcdError("leaderChanged"));
    this.#endRound();
  }

  /**
   * Retries immediately, because a leader defers ReadIndex requests until the first commit of its
   * term.
   */
  onFirstCommitInTerm(): void {
    const round = this.#unconfirmedRound;
    if (round !== undefined) this.#sendReadIndex(round);
  }

  tick(nowMs: number): void {
    const round = this.#unconfirmedRound;
    if (round === undefined) return;
    if (nowMs - round.startMs >= this.#deps.timeoutMs) {
      this.#deps.counters.slowReadIndexes += 1;
      round.batch.reject(new EtcdError("timedOut"));
      this.#endRound();
    } else if (nowMs - round.lastAttemptMs >= retryMs) this.#sendReadIndex(round);
  }

  /** Rejects all reads because the process exits. */
  stop(): void {
    this.#round?.batch.reject(new EtcdError("stopped"));
    this.#queuedBatch?.reject(new EtcdError("stopped"));
    this.#round = undefined;
    this.#queuedBatch = undefined;
  }

  get #unconfirmedRound(): Round | undefined {
    return this.#round?.readIndex === undefined ? this.#round : undefined;
  }

  #sendReadIndex(round: Round): void {
    const context = {};
    round.attempts.add(context);
    round.lastAttemptMs = this.#deps.now();
    this.#deps.requestReadIndex(context);
  }

  #endRound(): void {
    this.#round = undefined;
    this.startRound();
  }
}
