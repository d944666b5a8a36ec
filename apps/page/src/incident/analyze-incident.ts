import { type HarmKind, harmKinds, worstHarm } from "@leaderlab/lnd-cluster/state";
import { explainAdviceLimit, explainNeedlessFailovers } from "@leaderlab/lnd-timing";
import {
  type AnalysisProgress,
  type Regression,
  summarizeHarm,
  type Trial,
} from "./analysis-progress.ts";
import type { IncidentInput } from "./incident-input.ts";
import {
  candidateChanges,
  FieldError,
  type IncidentSetup,
  type LineChange,
  listDeviations,
  listSafetyChecks,
  type SafetyCheck,
  toTimingSettings,
  validateIncident,
} from "./incident-setup.ts";
import { describeIncident, runTrial } from "./run-trial.ts";
import { type TrialRunner, TrialScheduler, type TrialTask } from "./trial-scheduler.ts";

/** Smaller differences are noise from the timing of trials and invoices. */
const noiseMs = 4000;
/** The cost assigned to an outage that never ends. */
const endlessOutageCostMs = 86_400_000;
/** The extra cost of any split brain, however short, because it can lose funds. */
const splitBrainCostMs = 120_000;
/**
 * A change that still leads after this many trials gets its safety checks. They reject an unsafe
 * change in a few runs, which saves the rest of its trials.
 */
const trialsBeforeChecks = 3;

type Analysis<Result = void> = AsyncGenerator<AnalysisProgress, Result>;

/**
 * Simulates an incident, then finds the safe changes that help, best first. Yields after each run,
 * so that the caller can abandon it. `runRemotely` runs trials on another thread, which only makes
 * the analysis faster.
 */
export async function* analyzeIncident(
  formValues: IncidentInput,
  runRemotely?: TrialRunner,
): Analysis {
  const scheduler = new TrialScheduler(runTrial, runRemotely);
  try {
    const setup = await validateIncident(formValues);
    yield {
      kind: "begun",
      incident: describeIncident(setup),
      count: setup.tries,
      notes: [...listDeviations(formValues.conf), ...setup.probeNotes],
    };
    yield* new IncidentAnalysis(setup, scheduler).run();
  } catch (error) {
    if (!(error instanceof FieldError)) throw error;
    yield { kind: "refused", field: error.field, message: error.message, line: error.line };
  } finally {
    scheduler.stop();
  }
}

class IncidentAnalysis {
  readonly #setup: IncidentSetup;
  readonly #scheduler: TrialScheduler;
  /** The trials of each setup so far, in the order in which they were needed. */
  readonly #trials = new Map<string, Trial[]>();

  constructor(setup: IncidentSetup, scheduler: TrialScheduler) {
    this.#scheduler = scheduler;
    this.#setup = setup;
  }

  /**
   * Runs a best-first search. More trials can only raise a change's cost, so the cheapest change so
   * far gets the next trial, and the first change to finish all trials is the best. The most
   * harmful phases are tried first, which rules out most changes after one trial.
   */
  async *run(): Analysis {
    const baseline = this.#getTrials(this.#setup);
    const tasks = this.#listMissingTrials(this.#setup);
    for (const [index, task] of tasks.entries()) {
      yield { kind: "trial", trial: await this.#addTrial(task, tasks.slice(index + 1)) };
    }
    const worstFirst = baseline.toSorted((a, b) => totalCost([b]) - totalCost([a]));
    const costSoFar = ({ setup }: LineChange) => totalCost(this.#getTrials(setup));
    const changes = [...candidateChanges(this.#setup)];
    while (changes.length > 0) {
      const [best] = changes.sort((a, b) => costSoFar(a) - costSoFar(b));
      if (best === undefined || costSoFar(best) > totalCost(baseline) - noiseMs) return;
      const done = this.#getTrials(best.setup).length;
      const next = worstFirst[done];
      const isDue = next === undefined || done >= trialsBeforeChecks;
      const hazard = isDue ? yield* this.#findHazard(best) : undefined;
      if (hazard !== undefined) {
        changes.shift();
        yield { kind: "rejection", rejection: { newLine: best.newLine, ...hazard } };
      } else if (next === undefined) {
        changes.shift();
        yield this.#buildSuggestion(best);
      } else {
        const caption = `Trying ${best.newLine}: run ${done + 1} of ${this.#setup.tries}`;
        yield { kind: "working", caption };
        const untried = changes.slice(1).filter(({ setup }) => this.#getTrials(setup).length === 0);
        await this.#addTrial({ setup: best.setup, phase: next.phase }, [
          ...untried.map(({ setup }) => ({ setup, phase: worstFirst[0]?.phase ?? 0 })),
          // One trial rules out most changes, so a second one is not started ahead of time.
          ...(done === 0 ? [] : worstFirst.slice(done + 1)).map(({ phase }) => ({
            setup: best.setup,
            phase,
          })),
        ]);
      }
    }
  }

  /**
   * Returns the first incident in which a change makes split brain worse. The
   * safety checks use seeds that had no part in choosing the change.
   */
  async *#findHazard(change: LineChange): Analysis<Regression | undefined> {
    const checks = listSafetyChecks(this.#setup);
    const listTasks = (check: SafetyCheck) =>
      [this.#setup, change.setup].flatMap((base) => this.#listMissingTrials({ ...base, ...check }));
    for (const check of checks) {
      for (const [variant, base] of [
        ["without", this.#setup],
        ["with", change.setup],
      ] as const) {
        for (const task of this.#listMissingTrials({ ...base, ...check })) {
          const caption = `Checking what happens ${variant} ${change.newLine} if ${describeIncident(check)}`;
          yield { kind: "working", caption };
          await this.#addTrial(task, checks.flatMap(listTasks).slice(1));
        }
      }
      const regression = this.#findHazardIn(change, check);
      if (regression !== undefined) return regression;
    }
    return this.#findHazardIn(change, {});
  }

  #findHazardIn(change: LineChange, check: Partial<IncidentSetup>): Regression | undefined {
    const comparison = this.#compare(change, check, "twoLeadersMs");
    return isSplitBrainWorse(comparison) ? comparison : undefined;
  }

  #buildSuggestion(change: LineChange): AnalysisProgress {
    const checks = listSafetyChecks(this.#setup);
    const ownIncident = describeIncident(this.#setup);
    const tradeoffs = [{}, ...checks.filter((check) => describeIncident(check) !== ownIncident)]
      .flatMap((check) => harmKinds.map((kind) => this.#compare(change, check, kind)))
      .filter(isTradeoff);
    const suggestion = {
      oldLine: change.oldLine,
      newLine: change.newLine,
      trials: this.#getTrials(change.setup).toSorted((a, b) => a.phase - b.phase),
      checkedIncidents: checks.map(describeIncident),
      runsPerCheck: checks[0]?.tries ?? 0,
      tradeoffs,
      limit: explainAdviceLimit(toTimingSettings(change.setup)),
      needlessFailovers: explainNeedlessFailovers(
        toTimingSettings(this.#setup),
        toTimingSettings(change.setup),
      ),
    };
    return { kind: "suggestion", suggestion };
  }

  /** Summarizes the finished trials of an incident without and with a change. */
  #compare(change: LineChange, check: Partial<IncidentSetup>, kind: HarmKind): Regression {
    const before = summarizeHarm(this.#getTrials({ ...this.#setup, ...check }), kind);
    const after = summarizeHarm(this.#getTrials({ ...change.setup, ...check }), kind);
    const incident = describeIncident({ ...this.#setup, ...check });
    return { incident, kind, before, after };
  }

  /** Lists the remaining trials of a setup whose phases run in order. */
  #listMissingTrials(setup: IncidentSetup): readonly TrialTask[] {
    const tasks = Array.from({ length: setup.tries }, (_, phase) => ({ setup, phase }));
    return tasks.slice(this.#getTrials(setup).length);
  }

  async #addTrial(task: TrialTask, upcoming: readonly TrialTask[]): Promise<Trial> {
    const trial = await this.#scheduler.run(task, upcoming);
    this.#getTrials(task.setup).push(trial);
    return trial;
  }

  #getTrials(setup: IncidentSetup): Trial[] {
    const key = JSON.stringify(setup);
    const trials = this.#trials.get(key) ?? [];
    this.#trials.set(key, trials);
    return trials;
  }
}

/** Whether split brain is new, longer in the worst run, or longer over all runs. */
function isSplitBrainWorse({ before, after }: Regression): boolean {
  const toleranceMs = before.affectedRuns === 0 ? 0 : noiseMs;
  return (
    after.worstMs > before.worstMs + toleranceMs || after.totalMs > before.totalMs + toleranceMs
  );
}

/**
 * Whether a change that passed the safety checks has a cost. Split brain can't have become longer,
 * but it can have become more frequent.
 */
export function isTradeoff({ kind, before, after }: Regression): boolean {
  return kind === "twoLeadersMs"
    ? after.affectedRuns > before.affectedRuns
    : after.worstMs > before.worstMs + noiseMs;
}

/** Returns the sum of the worst value of each kind of harm, plus the cost of split brain. */
function totalCost(trials: readonly Trial[]): number {
  const worst = worstHarm(trials);
  return harmKinds.reduce(
    (sum, kind) => sum + Math.min(endlessOutageCostMs, worst[kind]),
    worst.twoLeadersMs > 0 ? splitBrainCostMs : 0,
  );
}
