/** A handle to a timer. Cancelling it twice, or after it has fired, has no effect. */
export interface Timer {
  cancel(): void;
  /**
   * Reschedules the callback for `delayMs` from now, even if the timer has fired or was cancelled.
   * For recurring work this is cheaper than creating a new timer. Mirrors: Go's Timer.Reset.
   */
  reset(delayMs: number): void;
}

/**
 * The source of time in leaderlab. No other package reads the time or sets a timer directly, so
 * that a whole cluster can run on a clock that a test controls.
 */
export interface Clock {
  /** Returns monotonic time in milliseconds, which may be fractional. */
  now(): number;
  /** Returns wall-clock time in Unix milliseconds. Use it for logs, certificates and invoices. */
  unixNow(): number;
  /**
   * The time zone of logs and messages. A virtual clock uses UTC, so that a simulation prints the
   * same on every machine. Default: local time.
   */
  readonly timeZone?: "UTC" | undefined;
  /**
   * Calls `callback` once, after at least `delayMs`. A negative delay counts as 0. The callback may
   * return `nothingSettled`.
   */
  setTimer(delayMs: number, callback: () => unknown): Timer;
  /** Resolves after at least `delayMs`, or rejects with the signal's reason if it aborts first. */
  sleep(delayMs: number, signal?: AbortSignal): Promise<void>;
}

/**
 * A timer callback can return this to signal that it did not resolve or reject any promise. A
 * virtual clock then skips draining the microtask queue, which matters when thousands of nodes send
 * keep-alives.
 */
export const nothingSettled: unique symbol = Symbol("nothingSettled");

/** Implements `Clock.sleep` on top of `Clock.setTimer`. */
export function sleepWith(clock: Pick<Clock, "setTimer">, delayMs: number, signal?: AbortSignal) {
  return new Promise<void>((resolve, reject) => {
    if (signal?.aborted) return reject(signal.reason as Error);
    const timer = clock.setTimer(delayMs, () => {
      signal?.removeEventListener("abort", onAbort);
      resolve();
    });
    const onAbort = () => {
      timer.cancel();
      reject(signal?.reason as Error);
    };
    signal?.addEventListener("abort", onAbort, { once: true });
  });
}
