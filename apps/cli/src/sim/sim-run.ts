import { mkdirSync } from "node:fs";
import { join } from "node:path";
import {
  drawSchedule,
  type FailingRun,
  type ScheduledFault,
  type SimulationResult,
  shrink,
  simulate,
  type TimelineEvent,
  timelineEventLine,
  timelineHeaderLine,
} from "@leaderlab/cluster";
import { FileReplacement, isSameFile } from "@leaderlab/files";
import type { Terminal } from "../terminal/terminal.ts";
import { canRunInParallel, type TriedSeed, trySeeds } from "./seed-workers.ts";
import type { SimOptions } from "./sim-options.ts";

/** The result of simulating a range of seeds. */
export interface SimOutcome {
  /** The result of the last run. */
  readonly result: SimulationResult;
  readonly runs: number;
  readonly seed: number;
  readonly tookMs: number;
  readonly failure?: { readonly run: FailingRun; readonly path: string };
}

const progressEveryMs = 1000;
const shrinkRuns = 200;

/** Simulates seeds until one fails, time runs out, or none are left. */
export async function runSimulations(
  options: SimOptions,
  terminal: Terminal,
  log: (line: string) => void,
): Promise<SimOutcome> {
  const startMs = terminal.clock.now();
  const isPastDeadline = () => terminal.clock.now() - startMs > options.limitSeconds * 1000;
  const isParallel = options.runs > 1 && canRunInParallel();
  const { seed, result } = isParallel
    ? await tryOnAllCores(options, terminal, log)
    : await tryInOrder(options, { terminal, log, isPastDeadline });
  const runs = seed - options.firstSeed + 1;
  const tookMs = terminal.clock.now() - startMs;
  const [violation] = result.violations;
  if (violation === undefined) return { result, runs, seed, tookMs };
  log(`seed ${seed} breaks ${violation.invariant}: ${violation.message}; shrinking …`);
  const simulation = { seed, ...sharedOptions(options) };
  const schedule = drawSchedule({ ...simulation, profile: options.profile });
  const found = { options: simulation, schedule, violation };
  const run = await shrink(found, { maxRuns: shrinkRuns, onRun: () => !isPastDeadline() });
  const path = await record(run, options, terminal);
  return { result, runs, seed, tookMs, failure: { run, path } };
}

async function tryInOrder(options: SimOptions, context: ProgressContext): Promise<TriedSeed> {
  for (let seed = options.firstSeed; ; seed++) {
    const schedule = drawSchedule({ seed, ...sharedOptions(options), profile: options.profile });
    const result = await simulateOnce(options, schedule, seed, context);
    const isLast = seed + 1 >= options.firstSeed + options.runs;
    if (result.violations.length > 0 || isLast || context.isPastDeadline()) return { seed, result };
  }
}

async function tryOnAllCores(
  options: SimOptions,
  { clock }: Terminal,
  log: (line: string) => void,
): Promise<TriedSeed> {
  const { firstSeed, runs, profile } = options;
  const limit = new AbortController();
  const timer = clock.setTimer(options.limitSeconds * 1000, () => limit.abort());
  let reportedMs = clock.now();
  const onRun = (done: number) => {
    if (clock.now() - reportedMs < progressEveryMs) return;
    reportedMs = clock.now();
    log(`${done} of ${runs} seeds`);
  };
  const shared = sharedOptions(options);
  try {
    return await trySeeds({ firstSeed, runs, shared, profile, signal: limit.signal, onRun });
  } finally {
    timer.cancel();
  }
}

interface ProgressContext {
  readonly terminal: Terminal;
  log(line: string): void;
  isPastDeadline(): boolean;
}

async function simulateOnce(
  options: SimOptions,
  schedule: readonly ScheduledFault[],
  seed: number,
  { terminal, log, isPastDeadline }: ProgressContext,
): Promise<SimulationResult> {
  const { durationMs, timelinePath } = options;
  const shared = sharedOptions(options);
  let reportedMs = terminal.clock.now();
  const onProgress = (atMs: number, events: number) => {
    if (terminal.clock.now() - reportedMs >= progressEveryMs) {
      reportedMs = terminal.clock.now();
      log(`seed ${seed}: ${hours(atMs)} of ${hours(durationMs)} virtual hours, ${events} events`);
    }
    return !isPastDeadline() && lines?.problem === undefined;
  };
  const lines = timelinePath === undefined ? undefined : new LineFile(timelinePath, terminal);
  lines?.add(timelineHeaderLine({ seed, options: shared, schedule }));
  const onEvent = (event: TimelineEvent) => lines?.add(timelineEventLine(event));
  const hooks = { onProgress, onEvent };
  try {
    return await simulate({ seed, ...shared }, schedule, hooks);
  } finally {
    lines?.close();
  }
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

/** Writes a failing run with its timeline, so that it can be replayed. */
async function record(
  { options, schedule }: FailingRun,
  { folder, timelinePath }: SimOptions,
  terminal: Terminal,
): Promise<string> {
  const { seed, ...rest } = options;
  mkdirSync(folder, { recursive: true });
  const defaultPath = join(folder, `leaderlab-sim-${seed}.jsonl`);
  const isInUse = timelinePath !== undefined && isSameFile(defaultPath, timelinePath);
  const path = isInUse ? join(folder, `leaderlab-sim-${seed}-shrunk.jsonl`) : defaultPath;
  const lines = new LineFile(path, terminal);
  lines.add(timelineHeaderLine({ seed, options: rest, schedule }));
  await simulate(options, schedule, {
    onEvent: (event) => lines.add(timelineEventLine(event)),
    onProgress: () => lines.problem === undefined,
  });
  lines.close();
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
