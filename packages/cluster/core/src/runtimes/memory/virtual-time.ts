import { type Duration, toMilliseconds, type VirtualClock } from "@leaderlab/clock";
import type { TimeControl } from "../../time/time-control.ts";
import { TimeError } from "../../time/time-error.ts";

/** The furthest that `finish` advances the clock. No node takes an hour to shut down. */
const finishLimitMs = 3_600_000;

/**
 * Controls a simulation's virtual clock. The clock moves only when it is advanced, and only one
 * caller can advance it at a time.
 */
export class VirtualTime implements TimeControl {
  readonly mode = "virtual";
  readonly speed = 0;
  readonly #clock: VirtualClock;
  /** Pending while a caller is advancing the clock. */
  #advancing: Promise<void> | undefined;

  constructor(clock: VirtualClock) {
    this.#clock = clock;
  }

  setSpeed(): void {
    throw new TimeError("virtual time has no speed: advance it");
  }

  pause(): void {
    throw new TimeError("virtual time is always paused");
  }

  resume(): void {
    throw new TimeError("virtual time does not run on its own: advance it");
  }

  async step(): Promise<void> {
    await this.#advanceExclusively("step", async () => {
      await this.#clock.step();
    });
  }

  async advance(duration: Duration): Promise<void> {
    const ms = toMilliseconds(duration, "advance");
    await this.#advanceExclusively("advance", () => this.#clock.advance(ms));
  }

  /**
   * Advances the clock until `work` settles. If another caller is already advancing it, waits for
   * that caller first.
   */
  async finish<T>(work: Promise<T>): Promise<T> {
    let isSettled = false;
    const settle = () => {
      isSettled = true;
    };
    const settled = work.then(settle, settle);
    while (this.#advancing !== undefined && !isSettled)
      await Promise.race([this.#advancing, settled]);
    if (isSettled) return work;
    await this.#advanceExclusively("finish", () =>
      this.#clock.runUntil(() => isSettled, finishLimitMs),
    );
    return work;
  }

  async #advanceExclusively(operation: string, work: () => Promise<void>): Promise<void> {
    if (this.#advancing !== undefined) {
      throw new TimeError(
        `${operation}: the clock is already being advanced; use a timer to act during an advance`,
      );
    }
    const advanced = work();
    const clear = () => {
      this.#advancing = undefined;
    };
    this.#advancing = advanced.then(clear, clear);
    await advanced;
  }
}
