import type { Clock, Timer } from "@leaderlab/clock";

const beatMs = 50;

/**
 * Measures this process's event loop delay. On a busy machine the delay is high, and the members on
 * that machine are delayed too.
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

  /** Returns the maximum delay since the given time. */
  since(at: number): number {
    const recent = this.#beats.filter((beat) => beat.at >= at).map(({ lateMs }) => lateMs);
    return Math.max(0, this.#clock.now() - this.#due, ...recent);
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
