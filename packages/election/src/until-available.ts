import type { Clock } from "@leaderlab/clock";
import { EtcdClientError } from "./errors.ts";
import { ExponentialBackoff } from "./exponential-backoff.ts";

/** Waits between attempts, twice as long each time up to a limit. */
export interface Backoff {
  /** Rejects with the signal's reason when it aborts. */
  wait(): Promise<void>;
  /** The next wait in milliseconds, for a caller that sets its own timer. */
  next(): number;
  /** Starts again from the shortest wait. */
  reset(): void;
}

/** Go waits 25 ms and leaves the rest to its connection's own, much longer backoff: see DialBackoff. */
export function createBackoff(
  clock: Clock,
  signal?: AbortSignal,
  { firstMs = 25, longestMs = 500 } = {},
): Backoff {
  const delays = new ExponentialBackoff({ initialMs: firstMs, multiplier: 2, maxMs: longestMs });
  return {
    wait: () => clock.sleep(delays.next(), signal),
    next: () => delays.next(),
    reset: () => delays.reset(),
  };
}

export interface UntilAvailableOptions {
  readonly clock: Clock;
  /** Ends the attempts; without it they continue as long as etcd is away. */
  readonly signal?: AbortSignal | undefined;
  /**
   * Whether the request is idempotent. If not, it is repeated only when it certainly never reached etcd; a connection
   * that breaks half-way is then an error, as with Go.
   */
  readonly repeatable: boolean;
}

/**
 * Repeats a call while etcd is away. Rejects with any error except UNAVAILABLE, and with the signal's reason when it
 * aborts.
 *
 * Mirrors: etcd clientv3, which waits for a connection before each call and repeats reads, grants and revocations.
 */
export async function untilAvailable<Result>(
  options: UntilAvailableOptions,
  call: () => Promise<Result>,
): Promise<Result> {
  const { clock, signal, repeatable } = options;
  let backoff: Backoff | undefined;
  for (;;) {
    try {
      return await call();
    } catch (error) {
      signal?.throwIfAborted();
      if (!isUnavailable(error)) throw error;
      if (!repeatable && !error.notSent) throw error;
    }
    backoff ??= createBackoff(clock, signal);
    await backoff.wait();
  }
}

function isUnavailable(error: unknown): error is EtcdClientError {
  return error instanceof EtcdClientError && error.code === "UNAVAILABLE";
}
