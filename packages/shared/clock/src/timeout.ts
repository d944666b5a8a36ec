import type { Clock } from "./clock.ts";
import { LinkedAbortController } from "./linked-abort-controller.ts";

/** What `withTimeout` rejects with by default. */
export class TimeoutError extends Error {
  override readonly name = "TimeoutError";
}

/** The optional settings of `withTimeout`. */
export interface TimeoutOptions {
  /** Ends the wait early, with the signal's reason. */
  readonly signal?: AbortSignal | undefined;
  /** Creates the error for a timeout. Default: a TimeoutError. */
  readonly createError?: () => Error;
}

/**
 * Waits up to `timeoutMs` for `work`. A promise is abandoned on timeout, but not cancelled. A
 * function gets a signal that aborts on timeout, and must then settle, so it can clean up first.
 *
 * @example
 * await withTimeout(clock, 5000, (signal) => client.get({ key }, signal));
 */
export function withTimeout<T>(
  clock: Pick<Clock, "setTimer">,
  timeoutMs: number,
  work: Promise<T> | ((signal: AbortSignal) => Promise<T>),
  options: TimeoutOptions = {},
): Promise<T> {
  const run = ({ signal }: TimeLimit) =>
    typeof work === "function" ? work(signal) : abortable(work, signal);
  return withTimeLimit(clock, timeoutMs, run, options);
}

/** Provides a signal that aborts on timeout. The signal is created on first access. */
export interface TimeLimit {
  readonly signal: AbortSignal;
}

/** The core of `withTimeout`, for frequent work that seldom needs the signal, which is costly to create. */
export async function withTimeLimit<T>(
  clock: Pick<Clock, "setTimer">,
  timeoutMs: number,
  work: (limit: TimeLimit) => Promise<T>,
  { signal, createError }: TimeoutOptions = {},
): Promise<T> {
  const controller = new LinkedAbortController(signal);
  const timer = clock.setTimer(timeoutMs, () => {
    controller.abort(createError?.() ?? new TimeoutError(`timed out after ${timeoutMs} ms`));
  });
  try {
    return await work(controller);
  } finally {
    timer.cancel();
    controller.unlink();
  }
}

/**
 * Awaits a promise, but rejects with the signal's reason as soon as it aborts. The work behind the
 * promise is not cancelled, so several callers can share it.
 */
export function abortable<T>(promise: Promise<T>, signal: AbortSignal | undefined): Promise<T> {
  if (signal === undefined) return promise;
  return new Promise((resolve, reject) => {
    const onAbort = () => reject(signal.reason);
    promise.then(resolve, reject).finally(() => signal.removeEventListener("abort", onAbort));
    if (signal.aborted) onAbort();
    else signal.addEventListener("abort", onAbort, { once: true });
  });
}

/** Swallows a TimeoutError and rethrows anything else: `withTimeout(…).catch(ignoreTimeout)`. */
export function ignoreTimeout(error: unknown): undefined {
  if (!(error instanceof TimeoutError)) throw error;
}
