import type { VirtualClock } from "@leaderlab/clock";
import type { TimeControl } from "../../time/time-control.ts";

/** The longest that `finish` moves time on: an hour is more than any shutdown of a node takes. */
const finishLimitMs = 3_600_000;

/** The time of a simulation: it only changes when it is moved, by one caller at a time. */
export class VirtualTime implements TimeControl {
  readonly mode = "virtual";
  readonly speed = 0;
  readonly #clock: VirtualClock;
  /** The caller that moves it at present. */
  #moving: Promise<void> | undefined;

  constructor(clock: VirtualClock) {
    this.#clock = clock;
  }

  setSpeed(): void {
    throw new Error("virtual time has no speed: advance it");
  }

  pause(): void {
    throw new Error("virtual time is always paused");
  }

  resume(): void {
    throw new Error("virtual time does not run on its own: advance it");
  }

  async step(): Promise<void> {
    await this.#move("step", async () => {
      await this.#clock.step();
    });
  }

  async advance(ms: number): Promise<void> {
    await this.#move("advance", () => this.#clock.advance(ms));
  }

  /** Moves time on until something has settled. While another caller moves it, that one does, as far as it goes. */
  async finish<T>(work: Promise<T>): Promise<T> {
    let isSettled = false;
    const settle = () => {
      isSettled = true;
    };
    const settled = work.then(settle, settle);
    while (this.#moving !== undefined && !isSettled) await Promise.race([this.#moving, settled]);
    if (isSettled) return work;
    await this.#move("finish", () => this.#clock.runUntil(() => isSettled, finishLimitMs));
    return work;
  }

  async #move(verb: string, work: () => Promise<void>): Promise<void> {
    if (this.#moving !== undefined) {
      throw new Error(`${verb}: time is being moved already; from within, set a timer instead`);
    }
    const moved = work();
    const over = () => {
      this.#moving = undefined;
    };
    this.#moving = moved.then(over, over);
    await moved;
  }
}
