import type { Clock } from "@leaderlab/clock";
import { EtcdClientError } from "./errors.ts";
import { ExponentialBackoff } from "./exponential-backoff.ts";

const longestWaitMs = 500;

/** Waits between attempts, twice as long each time up to a limit. */
export interface Backoff {
  /** Rejects with the signal's reason when it aborts. */
  wait(): Promise<void>;
  /** The next wait in milliseconds, for a caller that sets its own timer. */
  next?(): number;
  /** Starts again from the shortest wait. */
  reset(): void;
}

/**
 * Creates an exponential backoff, by default from 25 ms to 500 ms. Go retries after 25 ms and
 * relies on the connection's much longer backoff; see DialBackoff.
 */
export function createBackoff(
  clock: Clock,
  signal?: AbortSignal,
  { firstMs = 25, longestMs = longestWaitMs } = {},
): Required<Backoff> {
  const delays = new ExponentialBackoff({ initialMs: firstMs, multiplier: 2, maxMs: longestMs });
  return {
    wait: () => clock.sleep(delays.next(), signal),
    next: () => delays.next(),
    reset: () => delays.reset(),
  };
}

export interface UntilAvailableOptions {
  readonly clock: Clock;
  /** Stops retrying. Without it, the call is retried for as long as etcd is unavailable. */
  readonly signal?: AbortSignal | undefined;
  /**
   * Whether the request is idempotent. A non-idempotent request is retried only if it definitely
   * never reached etcd. As in Go, it fails if the connection breaks mid-request.
   */
  readonly repeatable: boolean;
}

/**
 * Retries a call while etcd is unavailable. Rejects with any error except UNAVAILABLE, and with the signal's reason when it
 * aborts.
 *
 * Mirrors: etcd clientv3, which waits for a connection before each call and repeats reads, grants and revocations.
 */
export async function untilAvailable<Result>(
  options: UntilAvailableOptions,
  call: () => Promise<Result>,
): Promise<Result> {
  // The signal is read only after a failure, so that a caller can create it on demand.
  const { clock, repeatable } = options;
  let backoff: Backoff | undefined;
  for (;;) {
    const sentMs = clock.now();
    try {
      return await call();
    } catch (error) {
      options.signal?.throwIfAborted();
      if (!isUnavailable(error)) throw error;
      if (!repeatable && !error.notSent) throw error;
      // An attempt that was held up, as by an election, has waited already. Go retries it promptly.
      if (clock.now() - sentMs > longestWaitMs) backoff?.reset();
    }
    backoff ??= createBackoff(clock, options.signal);
    await backoff.wait();
  }
}

function isUnavailable(error: unknown): error is EtcdClientError {
  return error instanceof EtcdClientError && error.code === "UNAVAILABLE";
}
