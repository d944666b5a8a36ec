/** The interval at which the event loop is sampled, in milliseconds of the scaled clock. */
const tickMs = 20;
/** Node's timers have no finer resolution than this, however fast the scaled clock runs. */
const minTickMs = 2;
/** Shorter suspensions are not reported, because a busy machine causes them all the time. */
const minReportedMs = 1000;

/**
 * Detects time in which the process did not run, because of synchronous work, CPU starvation,
 * SIGSTOP or a debugger. A timer ticks every 20 ms, and at most two ticks' worth of time counts
 * between two of them. However long each turn of the event loop takes, a request on loopback
 * therefore gets 25 turns for each second of its timeout.
 *
 * System sleep also stops the monotonic clock, so it is detected as a jump in wall-clock time.
 */
export class SuspensionDetector {
  #tickMs = tickMs;
  /** The base clock's time at the last tick, or undefined while no timer is pending. */
  #lastTickMs: number | undefined;
  /** The stalled time that `read` has already reported since the last tick. */
  #missedMs = 0;
  /** The offset of wall-clock time from the base clock. */
  #unixOffsetMs: number;

  constructor(nowMs: number, unixMs: number) {
    this.#unixOffsetMs = unixMs - nowMs;
  }

  setSpeed(speed: number): void {
    this.#tickMs = Math.max(minTickMs, tickMs / Math.max(1, speed));
    // A shorter tick must not apply to time that has already been counted.
    this.unwatch();
  }

  /** Starts watching if necessary, and returns the delay until the next tick is due. */
  watch(nowMs: number): number {
    this.#lastTickMs ??= nowMs;
    return this.#lastTickMs + this.#tickMs - nowMs;
  }

  /** Stops watching. Call it when no timer is pending. */
  unwatch(): void {
    this.#lastTickMs = undefined;
    this.#missedMs = 0;
  }

  /** Returns the stalled time since the previous call, which the clock must not count. */
  read(nowMs: number): number {
    const overdueMs = nowMs - (this.#lastTickMs ?? nowMs) - 2 * this.#tickMs;
    const missedMs = Math.max(0, overdueMs - this.#missedMs);
    this.#missedMs += missedMs;
    return missedMs;
  }

  /**
   * Records a tick. Returns the length of the preceding suspension if it exceeded 1 s, or else 0.
   */
  tick(nowMs: number, unixMs: number): number {
    const offsetMs = unixMs - nowMs;
    const gapMs = nowMs - (this.#lastTickMs ?? nowMs);
    const sleptMs = offsetMs - this.#unixOffsetMs;
    this.#unixOffsetMs = offsetMs;
    this.#lastTickMs = nowMs;
    this.#missedMs = 0;
    const ifLong = (ms: number) => (ms > minReportedMs ? ms : 0);
    return ifLong(gapMs) + ifLong(sleptMs);
  }
}
