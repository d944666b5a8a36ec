import { formatSeconds } from "@leaderlab/clock";
import { writeOutput } from "@leaderlab/files";
import { InputError } from "@leaderlab/options";
import { killAllGroups } from "@leaderlab/processes";
import {
  RaceError,
  type RaceOptions,
  RaceRecorder,
  runRace,
  type SmallestRace,
  shrinkRace,
} from "@leaderlab/race/run";
import { program as leaderlab, wrapText } from "@leaderlab/text";
import { checkTimelineFile } from "../files/record-timeline.ts";
import { getStderrColumns } from "../terminal/stderr-columns.ts";
import {
  type ExitStatus,
  exitBySignal,
  type ShutdownSignal,
  type Terminal,
} from "../terminal/terminal.ts";
import { verdictCodes } from "../terminal/verdict-text.ts";
import { EndMarkerCandidates } from "./missing-end-marker.ts";
import type { RaceCommandOptions } from "./race-options.ts";
import { reportProgress } from "./race-progress.ts";
import { describeAbortedRace, renderRace, renderRaceJson } from "./race-report.ts";
import { readTemplates } from "./read-templates.ts";
import { buildRepeatArgs, formatRepeatCommand } from "./repeat-command.ts";

const endMarkerWarning =
  "Without --ends, a copy counts as working until it exits. If yours stops earlier, make it print a line, and pass that as --ends.";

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
  const { program, backend } = options.race;
  const templates = readTemplates(options.templatePaths, program);
  const race = { ...options.race, seed, program: { ...program, templates } };
  const abortController = new AbortController();
  let receivedSignal: ShutdownSignal | undefined;
  terminal.onExit(killAllGroups);
  terminal.onSignal((signal) => {
    if (receivedSignal !== undefined) terminal.end({ signal });
    receivedSignal = signal;
    abortController.abort();
  });
  const log = (line: string) => terminal.err(`${line}\n`);
  try {
    const { result, recorder } = await runAndRecord(
      race,
      options,
      terminal,
      abortController.signal,
    );
    const warnings = listOptionWarnings(race);
    const failed = result.verdict === "fail";
    if (failed && options.lacksEndMarker) warnings.push(endMarkerWarning);
    let smallest: SmallestRace | undefined;
    if (failed && shrinkMs > 0 && receivedSignal === undefined) {
      log(`Looking for the fewest faults, for up to ${formatSeconds(shrinkMs)} …`);
      const timer = clock.setTimer(shrinkMs, () => abortController.abort());
      smallest = await shrinkRace(race, result, { clock, signal: abortController.signal });
      timer.cancel();
    }
    // Without its first kill, a race cannot measure the TTL again.
    const repeat = { ...race, ttlMs: result.evidence.measuredTtlMs ?? race.ttlMs };
    if (timelinePath !== undefined && recorder !== undefined) {
      const reproduce = [...leaderlab.split(" "), ...buildRepeatArgs(repeat, smallest)];
      const text = recorder.serialize({
        result,
        seed,
        command: program.command,
        smallest,
        reproduce,
      });
      await writeOutput(timelinePath, text, clock, { isPrivate: true }).catch((error: Error) => {
        warnings.push(`The timeline was not saved: ${error.message}`);
        log(`--timeline: ${error.message}`);
      });
    }
    const repeatCommand = formatRepeatCommand(repeat, smallest, terminal.env);
    const { copies } = race;
    const finishedRace = { backend, seed, copies, result, smallest, warnings, repeatCommand };
    if (receivedSignal !== undefined) log(`The race was stopped early by ${receivedSignal}.`);
    terminal.out(
      isJson ? `${renderRaceJson(finishedRace)}\n` : renderRace(finishedRace, terminal.columns),
    );
    return receivedSignal !== undefined && !failed
      ? exitBySignal(receivedSignal)
      : { code: verdictCodes[result.verdict] };
  } catch (error) {
    if (receivedSignal !== undefined) return exitBySignal(receivedSignal);
    if (!(error instanceof RaceError)) throw error;
    throw new InputError(error.message, describeAbortedRace(seed, race.copies, error.message));
  }
}

/** Runs the race once and prints its progress. There is a recorder only if the options ask for a timeline. */
async function runAndRecord(
  race: RaceOptions,
  { timelinePath, showsOutput, lacksEndMarker }: RaceCommandOptions,
  terminal: Terminal,
  signal: AbortSignal,
) {
  const { clock } = terminal;
  const log = (line: string) => terminal.err(`${line}\n`);
  const { stop, ...progressHooks } = reportProgress({ ...race, lacksEndMarker }, clock, (line) =>
    log(wrapText(line, getStderrColumns(terminal))),
  );
  const begins = lacksEndMarker ? race.sign.lines?.begins : undefined;
  const endMarkers = begins === undefined ? undefined : new EndMarkerCandidates(begins);
  let record: { readonly nowMs: number } | undefined;
  let recorder: RaceRecorder | undefined;
  try {
    const result = await runRace(race, {
      ...progressHooks,
      clock,
      signal,
      onStage(harness) {
        record = harness.record;
        if (timelinePath !== undefined)
          recorder = new RaceRecorder(harness, race.program, race.sign.lines, clock);
      },
      onLine(copy, line) {
        recorder?.addLine(copy, line);
        endMarkers?.add(copy, line, record?.nowMs ?? 0);
        if (showsOutput) log(`${copy} | ${line}`);
      },
    });
    return { result: endMarkers?.review(result) ?? result, recorder };
  } finally {
    stop();
    recorder?.stop();
  }
}

function listOptionWarnings({ sign, kinds, etcdMembers, backend }: RaceOptions): string[] {
  return [
    sign.key !== undefined &&
      "--key shows only the state of etcd. If the key expires with the copy's lease, a partitioned copy that keeps working goes unnoticed. Report the work to LAB_WORK as well.",
    kinds?.includes("memberAway") === true &&
      etcdMembers === 1 &&
      backend === undefined &&
      "memberDown was skipped. It needs --etcd-members 3.",
  ].filter((warning) => typeof warning === "string");
}
