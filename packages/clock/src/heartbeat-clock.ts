import { type Clock, sleepWith, type Timer } from "./clock.ts";

interface PendingTimer {
  dueMs: number;
  readonly callback: () => unknown;
  /** Its timer on the base clock. There is none during a suspension. */
  base?: Timer | undefined;
}

/**
 * The clock of work that only proves that nothing has changed: keep-alives, lease deadlines and
 * health checks. While all such clocks are suspended, the base clock can jump ahead, and no lease or
 * check notices. Wall-clock time always follows the base clock.
 */
export class HeartbeatClock implements Clock {
  readonly #base: Clock;
  readonly #timers = new Set<PendingTimer>();
  #skippedMs = 0;
  #isSuspended = false;
  /** A time that has been reached, so that rounding never sets the clock back. */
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
