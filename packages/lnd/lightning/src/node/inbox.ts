import { type Clock, LinkedAbortController, untilResumed } from "@leaderlab/clock";

/** A full inbox runs its actions early, because a node that lost one would never catch up. */
const maxActions = 100_000;

/** Buffers network events while a process is paused, and replays them when it resumes. */
export class Inbox {
  readonly #clock: Clock;
  readonly #signal: AbortSignal;
  readonly #onDrained: () => void;
  #actions: (() => void)[] = [];
  #drained: Promise<void> | undefined;

  /** `signal` aborts when the node shuts down. */
  constructor(clock: Clock, signal: AbortSignal, onDrained: () => void) {
    this.#clock = clock;
    // Node warns if the node's signal gets more than ten listeners.
    this.#signal = new LinkedAbortController(signal).signal;
    this.#onDrained = onDrained;
  }

  /** Set while the process is paused. Resolves when it has caught up or exited. */
  get frozen(): Promise<void> | undefined {
    if (this.#signal.aborted) return undefined;
    this.#drained ??= untilResumed(this.#clock, this.#signal)?.then(
      () => this.#drain(),
      () => {
        this.#actions = [];
      },
    );
    return this.#drained;
  }

  /** Runs an action now, or in order when the process resumes. */
  readonly run = (action: () => void): void => {
    if (this.frozen === undefined) action();
    else if (this.#actions.push(action) >= maxActions) {
      for (const early of this.#actions.splice(0)) early();
    }
  };

  #drain(): void {
    for (const action of this.#actions) action();
    this.#actions = [];
    this.#drained = undefined;
    this.#onDrained();
  }
}
