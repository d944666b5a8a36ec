import type { Clock, Timer } from "@leaderlab/clock";

const beatMs = 50;
/** A timer that is late by less than this was scheduled normally. */
const jitterMs = 10;

/**
 * Measures this process's event loop delay. On a busy machine the delay is high, and the members on
 * that machine are delayed too. On a virtual clock it is always 0.
 */
export class Lateness implements Disposable {
  readonly #clock: Clock;
  readonly #beats: { readonly at: number; readonly lateMs: number }[] = [];
  readonly #timer: Timer;
  #due: number;

  constructor(clock: Clock) {
    this.#clock = clock;
    this.#due = clock.now() + beatMs;
    this.#timer = clock.setTimer(beatMs, () => this.#beat());
  }

  /**
   * Returns how much stalls may have added to a duration that began at the given time: their total,
   * but at least twice the longest, because other processes stall at other moments.
   */
  since(at: number): number {
    const recent = this.#beats.filter((beat) => beat.at >= at).map(({ lateMs }) => lateMs);
    const delays = [Math.max(0, this.#clock.now() - this.#due), ...recent];
    const totalMs = delays.filter((ms) => ms >= jitterMs).reduce((sum, ms) => sum + ms, 0);
    return Math.max(totalMs, 2 * Math.max(...delays));
  }

  [Symbol.dispose](): void {
    this.#timer.cancel();
  }

  #beat(): void {
    const at = this.#clock.now();
    this.#beats.push({ at, lateMs: at - this.#due });
    this.#due = at + beatMs;
    this.#timer.reset(beatMs);
  }
}
