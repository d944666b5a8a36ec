import { type Clock, sleepWith, type Timer } from "./clock.ts";

interface PendingTimer {
  dueMs: number;
  readonly callback: () => unknown;
  /** The underlying timer on the base clock. It is canceled while this clock is suspended. */
  base?: Timer | undefined;
}

/**
 * A suspendable clock for keep-alives, lease deadlines and health checks. While every heartbeat
 * clock is suspended, the base clock can jump ahead without expiring a lease or failing a check.
 * Wall-clock time always follows the base clock.
 */
export class HeartbeatClock implements Clock {
  readonly #base: Clock;
  readonly #timers = new Set<PendingTimer>();
  #skippedMs = 0;
  #isSuspended = false;
  /** A lower bound for `now`, which keeps the clock monotonic despite floating-point rounding. */
  #reachedMs = Number.NEGATIVE_INFINITY;

  constructor(base: Clock) {
    this.#base = base;
  }

  get timeZone(): Clock["timeZone"] {
    return this.#base.timeZone;
  }

  now(): number {
    if (this.#isSuspended) return this.#reachedMs;
    return Math.max(this.#reachedMs, this.#base.now() - this.#skippedMs);
  }

  unixNow(): number {
    return this.#base.unixNow();
  }

  setTimer(delayMs: number, callback: () => unknown): Timer {
    const timer: PendingTimer = { dueMs: 0, callback };
    const cancel = () => {
      this.#timers.delete(timer);
      timer.base?.cancel();
    };
    const reset = (newDelayMs: number) => {
      cancel();
      timer.dueMs = this.now() + Math.max(0, newDelayMs);
      this.#timers.add(timer);
      if (!this.#isSuspended) this.#schedule(timer, newDelayMs);
    };
    reset(delayMs);
    return { cancel, reset };
  }

  sleep(delayMs: number, signal?: AbortSignal): Promise<void> {
    return sleepWith(this, delayMs, signal);
  }

  /** Stops this clock, and takes its timers off the base clock until the returned function is called. */
  suspend(): () => void {
    const nowMs = this.now();
    this.#reachedMs = nowMs;
    this.#isSuspended = true;
    for (const timer of this.#timers) timer.base?.cancel();
    return () => {
      this.#skippedMs = this.#base.now() - nowMs;
      this.#isSuspended = false;
      for (const timer of this.#timers) this.#schedule(timer, timer.dueMs - nowMs);
    };
  }

  #schedule(timer: PendingTimer, delayMs: number): void {
    timer.base = this.#base.setTimer(delayMs, () => {
      this.#timers.delete(timer);
      // A timer that rounding fired early would make its caller wait for the remainder forever.
      this.#reachedMs = Math.max(this.#reachedMs, timer.dueMs);
      return timer.callback();
    });
  }
}
