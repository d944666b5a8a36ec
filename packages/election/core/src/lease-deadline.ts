import type { Clock } from "@leaderlab/clock";

/** Limits the send times that are kept for a server that leaves requests unanswered. */
const maxPendingRequests = 1024;

/**
 * Tracks the time until which a lease is certain to be valid. etcd restarts the TTL when it handles
 * a request, so the TTL counts from when that request was sent. A response does not name its
 * request, but etcd answers the requests on a stream in order.
 */
export class LeaseDeadline {
  readonly #clock: Clock;
  #atMs: number;
  /** The send times of the unanswered requests on the current stream, oldest first. */
  readonly #sentMs: number[] = [];
  /** The number of unanswered requests that are older than those, and whose times were dropped. */
  #untracked = 0;

  constructor(clock: Clock, atMs: number) {
    this.#clock = clock;
    this.#atMs = atMs;
  }

  get atMs(): number {
    return this.#atMs;
  }

  /** Records a request that is about to be sent. */
  onRequest(): void {
    if (this.#sentMs.push(this.#clock.now()) <= maxPendingRequests) return;
    this.#sentMs.shift();
    this.#untracked += 1;
  }

  /** Extends the deadline from the oldest unanswered request. */
  onResponse(ttlMs: number): void {
    if (this.#untracked > 0) {
      this.#untracked -= 1;
      return;
    }
    const sentMs = this.#sentMs.shift();
    if (sentMs !== undefined) this.#atMs = Math.max(this.#atMs, sentMs + ttlMs);
  }

  /** Forgets the unanswered requests, once it is certain that they will get no response. */
  clearRequests(): void {
    this.#sentMs.length = 0;
    this.#untracked = 0;
  }

  /** Moves the deadline to the present, unless it has passed already. */
  expire(): void {
    this.clearRequests();
    this.#atMs = Math.min(this.#atMs, this.#clock.now());
  }
}
