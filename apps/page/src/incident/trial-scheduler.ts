import type { Trial } from "./analysis-progress.ts";
import type { IncidentSetup } from "./incident-setup.ts";

/** Names a trial. The same task gives the same trial, on whichever thread it runs. */
export interface TrialTask {
  readonly setup: IncidentSetup;
  readonly phase: number;
}

/** Simulates a trial. */
export type TrialRunner = (task: TrialTask) => Promise<Trial>;

/** How many trials may start before they are needed. A wrong guess wastes at most this many. */
const maxLookahead = 6;

/**
 * Spreads trials over this thread and a second worker. The analysis still takes them one at a time,
 * so its results do not depend on which thread is faster.
 */
export class TrialScheduler {
  readonly #local: TrialRunner;
  readonly #idle: TrialRunner[];
  readonly #running = new Set<Promise<void>>();
  readonly #results = new Map<string, PromiseSettledResult<Trial> | "running">();
  #queue: TrialTask[] = [];
  #lookahead: number;

  /** Without `remote`, or once it has failed, a trial runs only when it is needed. */
  constructor(local: TrialRunner, remote?: TrialRunner) {
    this.#local = local;
    this.#idle = remote === undefined ? [local] : [local, remote];
    this.#lookahead = remote === undefined ? 0 : maxLookahead;
  }

  /** Resolves with a trial. `upcoming` lists those that will probably be needed next, in order. */
  async run(task: TrialTask, upcoming: readonly TrialTask[]): Promise<Trial> {
    for (;;) {
      this.#queue = [task, ...upcoming.slice(0, this.#lookahead)];
      this.#dispatch();
      const result = this.#results.get(JSON.stringify(task));
      if (result === undefined || result === "running") await Promise.race(this.#running);
      else if (result.status === "fulfilled") return result.value;
      else throw result.reason;
    }
  }

  /** Drops the trials that have not started. */
  stop(): void {
    this.#queue = [];
  }

  #dispatch(): void {
    for (const task of this.#queue) {
      const key = JSON.stringify(task);
      const runner = this.#results.has(key) ? undefined : this.#idle.shift();
      if (runner === undefined) continue;
      this.#results.set(key, "running");
      const running = Promise.allSettled([runner(task)]).then(([result]) => {
        this.#running.delete(running);
        if (result.status === "fulfilled" || runner === this.#local) {
          this.#results.set(key, result);
          this.#idle.push(runner);
        } else {
          // The worker may have hung or failed to load, so this thread repeats the trial and does the rest.
          this.#results.delete(key);
          this.#lookahead = 0;
        }
        this.#dispatch();
      });
      this.#running.add(running);
    }
  }
}
