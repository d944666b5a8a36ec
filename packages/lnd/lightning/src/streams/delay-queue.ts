import type { Clock, Timer } from "@leaderlab/clock";

/** A queue runs at once when it has this many actions, so that a paused clock cannot grow it. */
const maxActions = 100_000;

/** Runs actions after a delay, in the order in which they were added. */
export class DelayQueue {
  readonly #clock: Pick<Clock, "now" | "setTimer">;
  #actions: { readonly dueMs: number; readonly run: () => void }[] = [];
  #timer: Timer | undefined;

  constructor(clock: Pick<Clock, "now" | "setTimer">) {
    this.#clock = clock;
  }

  /** Adds an action. Without a delay it runs synchronously, unless earlier ones are waiting. */
  add(delayMs: number, run: () => void): void {
    if (this.#actions.length >= maxActions) this.flush();
    if (delayMs <= 0 && this.#actions.length === 0) run();
    else if (this.#actions.push({ dueMs: this.#clock.now() + delayMs, run }) === 1)
      this.#schedule();
  }

  /** Runs all waiting actions now, and returns whether there were any. */
  flush(): boolean {
    const hadActions = this.#actions.length > 0;
    this.#runUntil(Infinity);
    return hadActions;
  }

  /** Drops all waiting actions. */
  clear(): void {
    this.#actions = [];
    this.#schedule();
  }

  #runUntil(untilMs: number): void {
    const firstLater = this.#actions.findIndex(({ dueMs }) => dueMs > untilMs);
    const due = this.#actions.splice(0, firstLater < 0 ? this.#actions.length : firstLater);
    this.#schedule();
    for (const { run } of due) run();
  }

  #schedule(): void {
    this.#timer?.cancel();
    const dueMs = this.#actions[0]?.dueMs;
    if (dueMs === undefined) return;
    this.#timer = this.#clock.setTimer(dueMs - this.#clock.now(), () =>
      this.#runUntil(Math.max(dueMs, this.#clock.now())),
    );
  }
}
