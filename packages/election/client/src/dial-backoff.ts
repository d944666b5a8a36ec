import type { Clock, Random } from "@leaderlab/clock";
import { ExponentialBackoff } from "@leaderlab/election-core";

const maxDelayMs = 120_000;
const jitter = 0.2;

/** How long a Go client can stay disconnected after its server is back. */
export const longestReconnectMs = maxDelayMs * (1 + jitter);

/**
 * Decides when a client may redial a server that refused its connection. Without jitter, the
 * attempts come 1, 2.6, 5.2, 9.3, 15.8, 26.3 and 43.1 s after the first refusal. A server that is
 * back after 32 s therefore goes unnoticed for another 11 s.
 *
 * Mirrors: grpc-go's default connection backoff, which etcd's client and lnd use.
 */
export class DialBackoff {
  readonly #clock: Pick<Clock, "now">;
  readonly #random: Pick<Random, "nextFloat">;
  readonly #delays = new ExponentialBackoff({
    initialMs: 1000,
    multiplier: 1.6,
    maxMs: maxDelayMs,
  });
  #nextAttemptMs: number | undefined;

  constructor(clock: Pick<Clock, "now">, random: Pick<Random, "nextFloat">) {
    this.#clock = clock;
    this.#random = random;
  }

  /** Whether the next attempt is not due yet. */
  get isWaiting(): boolean {
    return this.#nextAttemptMs !== undefined && this.#clock.now() < this.#nextAttemptMs;
  }

  /** How long it is until the next attempt, in milliseconds. */
  get remainingMs(): number {
    const nowMs = this.#clock.now();
    return Math.max(0, (this.#nextAttemptMs ?? nowMs) - nowMs);
  }

  /**
   * Records a refused connection and schedules the next attempt. Attempts that fell due in the
   * meantime count as refused.
   */
  refused(): void {
    const nowMs = this.#clock.now();
    this.#nextAttemptMs ??= nowMs + this.#delays.next();
    while (this.#nextAttemptMs <= nowMs) {
      this.#nextAttemptMs +=
        this.#delays.next() * (1 + jitter * (2 * this.#random.nextFloat() - 1));
    }
  }

  /** Records a successful connection, which resets the backoff. */
  connected(): void {
    this.#delays.reset();
    this.#nextAttemptMs = undefined;
  }
}
