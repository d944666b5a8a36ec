import type { InvariantName } from "@leaderlab/cluster-core/state";
import { leaderPlaceholder, type ScheduledFault } from "./scheduled-fault.ts";
import {
  type SimulationHooks,
  type SimulationOptions,
  simulate,
  type Violation,
} from "./simulate.ts";

/** A run that violates an invariant. */
export interface FailingRun {
  readonly options: SimulationOptions;
  readonly schedule: readonly ScheduledFault[];
  readonly violation: Violation;
}

/** Limits for shrinking. */
export interface ShrinkOptions {
  /** The maximum number of simulations. Default 200. */
  readonly maxRuns?: number;
  readonly planted?: SimulationHooks["planted"];
  /** Called after each simulation. Return false to stop with the smallest run found so far. */
  readonly onRun?: (runs: number, smallest: FailingRun) => boolean | undefined;
  /**
   * Called during each simulation. Return false to abandon it.
   * @internal
   */
  readonly onProgress?: () => boolean;
}

/**
 * Minimizes a failing run by delta debugging: it tries fewer nodes, fewer faults, and shorter and
 * earlier faults. The result violates the same invariant.
 */
export async function shrink(run: FailingRun, options: ShrinkOptions = {}): Promise<FailingRun> {
  const search = new Search(run, options);
  await search.dropLaterFaults();
  await search.useFewerNodes();
  await search.dropFaults();
  await search.shortenFaults();
  await search.useFewerNodes();
  return search.smallest;
}

class Search {
  smallest: FailingRun;
  readonly #invariant: InvariantName;
  readonly #options: ShrinkOptions;
  #runs = 0;
  #isDone = false;

  constructor(run: FailingRun, options: ShrinkOptions) {
    this.smallest = run;
    this.#invariant = run.violation.invariant;
    this.#options = options;
  }

  async dropLaterFaults(): Promise<void> {
    const { schedule, violation, options } = this.smallest;
    const earlierFaults = schedule.filter(({ atMs }) => atMs <= violation.atMs);
    const durationMs = Math.min(options.durationMs, scheduleEndMs(earlierFaults));
    await this.#stillFails({ durationMs }, earlierFaults);
  }

  async useFewerNodes(): Promise<void> {
    const { nodes } = this.smallest.options;
    for (let count = 1; count < nodes; count = count < 4 ? count + 1 : count * 2) {
      const applicableFaults = this.smallest.schedule.filter((entry) =>
        fitsClusterSize(entry, count),
      );
      if (await this.#stillFails({ nodes: count }, applicableFaults)) return;
    }
  }

  /** Applies Zeller's ddmin algorithm, removing ever smaller chunks of the schedule. */
  async dropFaults(): Promise<void> {
    let parts = 2;
    while (this.smallest.schedule.length > 0 && !this.#isDone) {
      const { schedule } = this.smallest;
      const size = Math.ceil(schedule.length / parts);
      let hasDropped = false;
      for (let from = 0; from < schedule.length && !hasDropped; from += size) {
        const rest = [...schedule.slice(0, from), ...schedule.slice(from + size)];
        hasDropped = await this.#stillFails({}, rest);
      }
      if (hasDropped) parts = Math.max(2, parts - 1);
      else if (size <= 1) return;
      else parts = Math.min(schedule.length, parts * 2);
    }
  }

  /** Halves the duration and the start time of each fault, as long as the run still fails. */
  async shortenFaults(): Promise<void> {
    for (let index = 0; index < this.smallest.schedule.length; index++) {
      for (const field of ["lastsMs", "atMs"] as const) {
        for (let shouldContinue = true; shouldContinue && !this.#isDone;) {
          const { schedule } = this.smallest;
          const halvedSchedule = schedule.map((entry, position) =>
            position === index ? { ...entry, [field]: Math.floor(entry[field] / 2) } : entry,
          );
          const canShorten = (schedule[index]?.[field] ?? 0) > 500;
          const durationMs = Math.min(
            this.smallest.options.durationMs,
            scheduleEndMs(halvedSchedule),
          );
          shouldContinue = canShorten && (await this.#stillFails({ durationMs }, halvedSchedule));
        }
      }
    }
  }

  /**
   * Reruns with these changes. If the invariant is still violated, keeps the run as the smallest
   * and returns true.
   */
  async #stillFails(
    changes: Partial<SimulationOptions>,
    schedule: readonly ScheduledFault[],
  ): Promise<boolean> {
    const { maxRuns = 200, planted, onRun, onProgress } = this.#options;
    if (this.#isDone || this.#runs >= maxRuns) {
      this.#isDone = true;
      return false;
    }
    this.#runs += 1;
    const options = { ...this.smallest.options, ...changes };
    const { violations } = await simulate(options, schedule, {
      ...(planted && { planted }),
      ...(onProgress && { onProgress }),
    });
    const violation = violations.find(({ invariant }) => invariant === this.#invariant);
    if (violation !== undefined) this.smallest = { options, schedule, violation };
    if (onRun?.(this.#runs, this.smallest) === false) this.#isDone = true;
    return violation !== undefined;
  }
}

/** Returns the time one second after the last fault ends. */
function scheduleEndMs(schedule: readonly ScheduledFault[]): number {
  return Math.max(1000, ...schedule.map(({ atMs, lastsMs }) => atMs + lastsMs + 1000));
}

/** Returns true if the fault only refers to nodes that exist in a cluster of this size. */
function fitsClusterSize(entry: ScheduledFault, nodes: number): boolean {
  const references = [...JSON.stringify(entry).matchAll(/"(@leader|lnd-(\d+))(?::[^"]*)?"/g)];
  return references.every(
    ([, name, number]) => name === leaderPlaceholder || Number(number) <= nodes,
  );
}
