/** A delay longer than this, measured on the scaled clock, counts as a suspension. */
const thresholdMs = 1000;
/**
 * The lowest threshold in real time, so that a fast clock does not mistake ordinary scheduling for
 * a suspension.
 */
const minThresholdMs = 100;

/**
 * Detects periods in which the process did not run, because of SIGSTOP, a debugger, system sleep or
 * CPU starvation. A timer is always scheduled for the near future. If the base clock is far past
 * its due time, the event loop has been blocked since the previous reading.
 *
 * System sleep also stops the monotonic clock, so it is detected as a jump in wall-clock time.
 */
export class SuspensionDetector {
  /** When the base clock was last read. */
  #lastReadMs = 0;
  /** When the next timer is due, or undefined if there is none. */
  #dueMs: number | undefined;
  /** The offset of wall-clock time from the base clock. */
  #unixOffsetMs: number;
  #limitMs = thresholdMs;
  #missedMs = 0;

  constructor(nowMs: number, unixMs: number) {
    this.#unixOffsetMs = unixMs - nowMs;
  }

  /** The longest timer delay that still lets a suspension be detected. */
  get maxTimerMs(): number {
    return this.#limitMs / 4;
  }

  setSpeed(speed: number): void {
    const limitMs = thresholdMs / Math.max(1, speed);
    this.#limitMs = Math.max(minThresholdMs, limitMs);
  }

  /** Records when the next timer is due on the base clock, or that there is none. */
  expect(nowMs: number, dueMs: number | undefined): void {
    this.#lastReadMs = nowMs;
    this.#dueMs = dueMs;
  }

  /**
   * Records a reading of the base clock. Returns the time since the previous reading if the process
   * was suspended in between, and 0 otherwise.
   */
  read(nowMs: number): number {
    const isOverdue = this.#dueMs !== undefined && nowMs - this.#dueMs > this.#limitMs;
    const missedMs = isOverdue ? nowMs - this.#lastReadMs : 0;
    this.#lastReadMs = nowMs;
    this.#missedMs += missedMs;
    return missedMs;
  }

  /** Returns the total time suspended since the last call. */
  take(nowMs: number, unixMs: number): number {
    const offsetMs = unixMs - nowMs;
    const sleptMs = offsetMs - this.#unixOffsetMs;
    this.#unixOffsetMs = offsetMs;
    const suspendedMs = this.#missedMs + (sleptMs > thresholdMs ? sleptMs : 0);
    this.#missedMs = 0;
    return suspendedMs;
  }
}
