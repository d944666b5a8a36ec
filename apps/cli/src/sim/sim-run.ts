import { join } from "node:path";
import {
  type RunVerdict,
  type TimelineEvent,
  timelineEventLine,
  timelineHeaderLine,
} from "@leaderlab/cluster-core";
import {
  drawSchedule,
  type FailingRun,
  type ScheduledFault,
  type SimulationResult,
  shrink,
  simulate,
} from "@leaderlab/experiments";
import { FileReplacement, isSameFile, makeFolder } from "@leaderlab/files";
import type { Terminal } from "../terminal/terminal.ts";
import { SeedTotals } from "./seed-totals.ts";
import { canRunInParallel, type SeedResult, searchSeeds } from "./seed-workers.ts";
import type { SimOptions } from "./sim-options.ts";

/** The result of simulating a range of seeds. */
export interface SimOutcome {
  /** The result of the last run. */
  readonly result: SimulationResult;
  readonly runs: number;
  readonly seed: number;
  readonly tookMs: number;
  readonly verdict: RunVerdict;
  readonly evidence: SeedTotals;
  /** For an inconclusive verdict, what is missing and how to supply it. */
  readonly missing: readonly string[];
  /** The minimized failing run. `path` is null if its timeline could not be written. */
  readonly failure?: { readonly run: FailingRun; readonly path: string | null };
  /** Why a timeline could not be written. This does not affect the verdict. */
  readonly writeError?: string;
}

const progressEveryMs = 1000;
const maxShrinkRuns = 200;

/** Simulates seeds until one fails, time runs out, or none are left. */
export async function runSimulations(
  options: SimOptions,
  terminal: Terminal,
  log: (line: string) => void,
): Promise<SimOutcome> {
  const startMs = terminal.clock.now();
  const isPastDeadline = () => terminal.clock.now() - startMs > options.limitSeconds * 1000;
  const isParallel = options.runs > 1 && (await canRunInParallel());
  const evidence = new SeedTotals();
  let writeError: string | undefined;
  const onWriteError = (error: Error) => {
    writeError ??= error.message;
  };
  const context = { terminal, log, isPastDeadline, evidence, onWriteError };
  const { seed, result } = await (isParallel ? searchInParallel : searchSequentially)(
    options,
    context,
  );
  const runs = seed - options.firstSeed + 1;
  const outcome = { result, runs, seed, tookMs: terminal.clock.now() - startMs, evidence };
  const [violation] = result.violations;
  if (violation === undefined) {
    const missing = findMissingEvidence(options, evidence, result);
    const verdict = missing.length > 0 ? "inconclusive" : "pass";
    return { ...outcome, verdict, missing, ...(writeError && { writeError }) };
  }
  log(`seed ${seed} breaks ${violation.invariant}: ${violation.message}; shrinking …`);
  const simulation = { seed, ...sharedOptions(options) };
  const schedule = drawSchedule({ ...simulation, profile: options.profile });
  const failingRun = { options: simulation, schedule, violation };
  const hasTime = () => !isPastDeadline();
  const run = await shrink(failingRun, {
    maxRuns: maxShrinkRuns,
    onRun: hasTime,
    onProgress: hasTime,
  });
  const path = await writeFailingRun(run, options, terminal).catch((error: Error) => {
    onWriteError(error);
    return null;
  });
  return {
    ...outcome,
    verdict: "fail",
    missing: [],
    failure: { run, path },
    ...(writeError && { writeError }),
  };
}

/**
 * Explains why a search is inconclusive. To pass, at least one seed must pass and at least one
 * requested fault must take effect.
 */
function findMissingEvidence(
  { profile }: SimOptions,
  evidence: SeedTotals,
  lastResult: SimulationResult,
): readonly string[] {
  if (evidence.passedSeeds === 0) {
    return lastResult.isCutShort
      ? ["no run finished within the time limit; raise --timeout or lower --for"]
      : (lastResult.missing ?? []);
  }
  if (profile === "none" || evidence.effectiveFaults > 0) return [];
  return [
    `the run was too short for any fault of --profile ${profile}; raise --for, or pass --profile none`,
  ];
}

async function searchSequentially(
  options: SimOptions,
  context: ProgressContext,
): Promise<SeedResult> {
  for (let seed = options.firstSeed; ; seed++) {
    const schedule = drawSchedule({ seed, ...sharedOptions(options), profile: options.profile });
    const result = await simulateOnce(options, schedule, seed, context);
    context.evidence.add(result);
    const isLast = seed + 1 >= options.firstSeed + options.runs;
    if (result.violations.length > 0 || isLast || context.isPastDeadline()) return { seed, result };
  }
}

async function searchInParallel(
  options: SimOptions,
  { terminal: { clock }, log, evidence }: ProgressContext,
): Promise<SeedResult> {
  const { firstSeed, runs, profile } = options;
  const limit = new AbortController();
  const timer = clock.setTimer(options.limitSeconds * 1000, () => limit.abort());
  let reportedMs = clock.now();
  const onRun = (done: number, result: SimulationResult) => {
    evidence.add(result);
    if (clock.now() - reportedMs < progressEveryMs) return;
    reportedMs = clock.now();
    log(`${done} of ${runs} seeds`);
  };
  const shared = sharedOptions(options);
  try {
    return await searchSeeds({ firstSeed, runs, shared, profile, signal: limit.signal, onRun });
  } finally {
    timer.cancel();
  }
}

interface ProgressContext {
  readonly terminal: Terminal;
  readonly evidence: SeedTotals;
  onWriteError(error: Error): void;
  log(line: string): void;
  isPastDeadline(): boolean;
}

async function simulateOnce(
  options: SimOptions,
  schedule: readonly ScheduledFault[],
  seed: number,
  { terminal, log, isPastDeadline, onWriteError }: ProgressContext,
): Promise<SimulationResult> {
  const { durationMs, timelinePath } = options;
  const shared = sharedOptions(options);
  let reportedMs = terminal.clock.now();
  const onProgress = (atMs: number, events: number) => {
    if (terminal.clock.now() - reportedMs >= progressEveryMs) {
      reportedMs = terminal.clock.now();
      log(`seed ${seed}: ${hours(atMs)} of ${hours(durationMs)} virtual hours, ${events} events`);
    }
    return !isPastDeadline();
  };
  const timelineFile =
    timelinePath === undefined ? undefined : new LineFile(timelinePath, terminal);
  timelineFile?.add(timelineHeaderLine({ seed, options: shared, schedule }));
  const onEvent = (event: TimelineEvent) => timelineFile?.add(timelineEventLine(event));
  const hooks = { onProgress, onEvent };
  const result = await simulate({ seed, ...shared }, schedule, hooks);
  try {
    timelineFile?.close();
  } catch (error) {
    onWriteError(error as Error);
  }
  return result;
}

/** Returns the simulation options that all seeds share. */
function sharedOptions({ nodes, ttlSeconds, durationMs, hasProxy, etcdMembers }: SimOptions) {
  return {
    nodes,
    ttlSeconds,
    durationMs,
    ...(hasProxy && { hasProxy }),
    ...(etcdMembers > 1 && { etcdMembers }),
  };
}

/** Formats milliseconds as hours with two decimals. */
export function hours(ms: number): string {
  return (ms / 3_600_000).toFixed(2);
}

/** Writes a failing run's timeline for `leaderlab replay`, and returns the file's path. */
async function writeFailingRun(
  { options, schedule }: FailingRun,
  { folder, timelinePath }: SimOptions,
  terminal: Terminal,
): Promise<string> {
  const { seed, ...rest } = options;
  makeFolder(folder);
  const defaultPath = join(folder, `leaderlab-sim-${seed}.jsonl`);
  const isInUse = timelinePath !== undefined && isSameFile(defaultPath, timelinePath);
  const path = isInUse ? join(folder, `leaderlab-sim-${seed}-shrunk.jsonl`) : defaultPath;
  const timelineFile = new LineFile(path, terminal);
  timelineFile.add(timelineHeaderLine({ seed, options: rest, schedule }));
  await simulate(options, schedule, {
    onEvent: (event) => timelineFile.add(timelineEventLine(event)),
    onProgress: () => timelineFile.problem === undefined,
  });
  timelineFile.close();
  return path;
}

const linesPerWrite = 1000;

/**
 * Writes lines in batches, so that a long timeline need not fit in memory. An existing file is
 * replaced only once the new one is complete. The constructor throws if the file cannot be created;
 * write errors are deferred to `close`, because they must not be thrown into a running simulation.
 */
class LineFile {
  readonly #file: FileReplacement;
  #lines: string[] = [];
  problem: Error | undefined;

  constructor(path: string, terminal: Terminal) {
    const file = new FileReplacement(path);
    this.#file = file;
    if (!file.hasDraft) return;
    terminal.onExit(() => file.discard());
    terminal.onSignal((signal) => terminal.end({ signal }));
  }

  add(line: string): void {
    if (this.#lines.push(line) >= linesPerWrite) this.#write();
  }

  close(): void {
    this.#write();
    if (this.problem !== undefined) throw this.problem;
    this.#file.finish();
  }

  #write(): void {
    try {
      if (this.problem === undefined) this.#file.append(this.#lines.join(""));
    } catch (error) {
      this.problem = error as Error;
    }
    this.#lines = [];
  }
}
