import { type Timeline, writeTimeline } from "@leaderlab/cluster";
import { writeOutput } from "@leaderlab/files";
import {
  describeFault,
  describeMoment,
  followOnTimeline,
  killAllGroups,
  RaceError,
  runRace,
  type SmallestRace,
  shrinkRace,
} from "@leaderlab/race/run";
import { InputError } from "../command-line/usage-error.ts";
import { checkTimelineFile } from "../files/record-timeline.ts";
import { bySignal, type Ending, type EndSignal, type Terminal } from "../terminal/terminal.ts";
import type { RaceCommandOptions } from "./race-options.ts";
import { raceJson, renderRace } from "./race-report.ts";

/** With longer leases, one round of faults takes minutes. */
const longTtlMs = 15_000;

/** Runs the race, makes a failing one smaller, and prints what it showed. */
export async function runRaces(options: RaceCommandOptions, terminal: Terminal): Promise<Ending> {
  const { timelinePath, isJson } = options;
  const problem = timelinePath === undefined ? undefined : checkTimelineFile(timelinePath);
  if (problem !== undefined) throw new InputError(problem);
  const { clock, random } = terminal;
  const seed = options.seed ?? random.nextUint32() % 100_000;
  const race = { ...options.race, seed };
  const ending = new AbortController();
  let signalled: EndSignal | undefined;
  terminal.onExit(killAllGroups);
  terminal.onSignal((signal) => {
    if (signalled !== undefined) terminal.end({ signal });
    signalled = signal;
    ending.abort();
  });
  const say = (line: string) => terminal.err(`${line}\n`);
  let timeline: Timeline | undefined;
  try {
    const result = await runRace(race, {
      ...{ clock, signal: ending.signal },
      onStage(stage) {
        if (timelinePath !== undefined) followOnTimeline(stage, clock);
        timeline = stage.cluster.timeline;
      },
      onWork(ttlMs = 0) {
        say(`A copy works; now things break (seed ${seed}).`);
        if (ttlMs > longTtlMs) {
          const ttl = `${Math.round(ttlMs / 1000)} s`;
          say(
            `Its leases live for ${ttl}, and faults last longer: with leases of 3 s a race is short.`,
          );
        }
      },
      onFault: (fault) => say(`  ${describeFault(fault, fault.fromMs)}`),
      onMoment(moment) {
        say(`  ${describeMoment(moment)}, from ${(moment.fromMs / 1000).toFixed(1)} s on`);
        return undefined;
      },
      ...(options.showsOutput && {
        onLine: (copy: string, line: string) => say(`${copy} | ${line}`),
      }),
    });
    if (timelinePath !== undefined && timeline !== undefined) {
      await writeOutput(timelinePath, writeTimeline(timeline.events), clock);
    }
    const hasFailed = result.moments.length > 0;
    const mayShrink = hasFailed && options.shrinkMs > 0 && signalled === undefined;
    let smallest: SmallestRace | undefined;
    if (mayShrink) {
      say(`Looking for the fewest faults, for up to ${options.shrinkMs / 1000} s …`);
      const limit = clock.setTimer(options.shrinkMs, () => ending.abort());
      smallest = await shrinkRace(race, result, { clock, signal: ending.signal });
      limit.cancel();
    }
    const finished = { seed, copies: race.copies, result, smallest };
    if (signalled !== undefined) say(`The race ended early, by ${signalled}.`);
    terminal.out(isJson ? `${raceJson(finished)}\n` : renderRace(finished));
    if (signalled !== undefined && !hasFailed) return bySignal(signalled);
    return { code: hasFailed ? 1 : 0 };
  } catch (error) {
    if (signalled !== undefined) return bySignal(signalled);
    if (error instanceof RaceError) throw new InputError(error.message);
    throw error;
  }
}
