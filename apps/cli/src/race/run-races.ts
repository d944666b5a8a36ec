import { formatSeconds } from "@leaderlab/clock";
import { type Timeline, writeTimeline } from "@leaderlab/cluster";
import { writeOutput } from "@leaderlab/files";
import {
  describeFault,
  describeMoment,
  followOnTimeline,
  killAllGroups,
  RaceError,
  type RaceHooks,
  type RaceOptions,
  runRace,
  type SmallestRace,
  shrinkRace,
} from "@leaderlab/race/run";
import { InputError } from "../command-line/usage-error.ts";
import { checkTimelineFile } from "../files/record-timeline.ts";
import {
  type ExitStatus,
  exitBySignal,
  type ShutdownSignal,
  type Terminal,
} from "../terminal/terminal.ts";
import type { RaceCommandOptions } from "./race-options.ts";
import { renderAbortedRaceJson, renderRace, renderRaceJson } from "./race-report.ts";

/** A TTL above this prints a hint, because one round of faults would take minutes. */
const longTtlMs = 15_000;
const exitCodes = { pass: 0, fail: 1, inconclusive: 2 } as const;

/** Runs the race, reruns a failed one with fewer faults, and prints the report. */
export async function runRaces(
  options: RaceCommandOptions,
  terminal: Terminal,
): Promise<ExitStatus> {
  const { timelinePath, isJson, shrinkMs } = options;
  const problem = timelinePath === undefined ? undefined : checkTimelineFile(timelinePath);
  if (problem !== undefined) throw new InputError(problem);
  const { clock, random } = terminal;
  const seed = options.seed ?? random.nextUint32() % 100_000;
  const race = { ...options.race, seed };
  const abortController = new AbortController();
  let receivedSignal: ShutdownSignal | undefined;
  terminal.onExit(killAllGroups);
  terminal.onSignal((signal) => {
    if (receivedSignal !== undefined) terminal.end({ signal });
    receivedSignal = signal;
    abortController.abort();
  });
  const log = (line: string) => terminal.err(`${line}\n`);
  let timeline: Timeline | undefined;
  try {
    const result = await runRace(race, {
      ...createProgressHooks(seed, options.showsOutput, log),
      clock,
      signal: abortController.signal,
      onStage(harness) {
        if (timelinePath !== undefined) followOnTimeline(harness, clock);
        timeline = harness.cluster.timeline;
      },
    });
    const warnings = listOptionWarnings(race);
    if (timelinePath !== undefined && timeline !== undefined) {
      await writeOutput(timelinePath, writeTimeline(timeline.events), clock).catch(
        (error: Error) => {
          warnings.push(`The timeline was not saved: ${error.message}`);
          log(`--timeline: ${error.message}`);
        },
      );
    }
    const failed = result.verdict === "fail";
    let smallest: SmallestRace | undefined;
    if (failed && shrinkMs > 0 && receivedSignal === undefined) {
      log(`Looking for the fewest faults, for up to ${formatSeconds(shrinkMs)} …`);
      const timer = clock.setTimer(shrinkMs, () => abortController.abort());
      smallest = await shrinkRace(race, result, { clock, signal: abortController.signal });
      timer.cancel();
    }
    const finishedRace = { seed, copies: race.copies, result, smallest, warnings };
    if (receivedSignal !== undefined) log(`The race was stopped early by ${receivedSignal}.`);
    terminal.out(isJson ? `${renderRaceJson(finishedRace)}\n` : renderRace(finishedRace));
    return receivedSignal !== undefined && !failed
      ? exitBySignal(receivedSignal)
      : { code: exitCodes[result.verdict] };
  } catch (error) {
    if (receivedSignal !== undefined) return exitBySignal(receivedSignal);
    if (!(error instanceof RaceError)) throw error;
    if (isJson) terminal.out(`${renderAbortedRaceJson(seed, race.copies, error.message)}\n`);
    throw new InputError(error.message);
  }
}

function createProgressHooks(
  seed: number,
  showsOutput: boolean,
  log: (line: string) => void,
): RaceHooks {
  return {
    onWork(ttlMs = 0) {
      log(`A copy is working. Injecting faults with seed ${seed}.`);
      if (ttlMs > longTtlMs) {
        log(
          `The TTL is ${formatSeconds(ttlMs)}, and a round of faults takes about ten times that. A TTL of 3 s keeps a race short.`,
        );
      }
    },
    onFault: (fault) => log(`  ${describeFault(fault, fault.fromMs)}`),
    onMoment: (violation) =>
      void log(`  ${describeMoment(violation)}, from ${formatSeconds(violation.fromMs, 1)} on`),
    onLine(copy, line) {
      if (showsOutput) log(`${copy} | ${line}`);
    },
  };
}

function listOptionWarnings({ sign, kinds, etcdMembers }: RaceOptions): string[] {
  return [
    sign.key !== undefined &&
      "--key shows only the state of etcd. If the key expires with the copy's lease, a partitioned copy that keeps working goes unnoticed. Report the work to LAB_WORK as well.",
    kinds?.includes("memberAway") === true &&
      etcdMembers === 1 &&
      "memberAway was skipped. It needs --etcd-members 3.",
  ].filter((warning) => typeof warning === "string");
}
