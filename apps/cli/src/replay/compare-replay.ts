import { type ReplayOutcome, readTimeline, replay } from "@leaderlab/cluster";
import { readLines } from "../files/read-file.ts";
import type { Ending, Terminal } from "../terminal/terminal.ts";
import { isFileProblem } from "./is-file-problem.ts";

/** The header with a schedule of a year has about 50 MiB. */
const maxLineBytes = 256 * 1024 * 1024;

/** Repeats the recording in a file, and prints where the two differ. */
export async function compareReplay(path: string, terminal: Terminal): Promise<Ending> {
  let outcome: ReplayOutcome;
  try {
    outcome = await replay(readTimeline(readLines(path, maxLineBytes), path), path);
  } catch (error) {
    if (!isFileProblem(error)) throw error;
    terminal.err(`leaderlab replay: ${error.message}\n`);
    return { code: 2 };
  }
  const { difference, result, recordedEvents, isSameRevision } = outcome;
  if (difference !== undefined) {
    if (!isSameRevision) {
      terminal.out(
        `The recording is intact: ${recordedEvents} events, from a release that simulated differently.\n`,
      );
    }
    terminal.out(
      `The timelines differ at event ${difference.seq}:\n` +
        `  recorded: ${difference.recorded ?? "(no more events)"}\n` +
        `  replayed: ${difference.replayed ?? "(no more events)"}\n`,
    );
    return { code: isSameRevision ? 1 : 0 };
  }
  terminal.out(`${result.events} events, each as recorded.\n`);
  for (const { invariant, message, atMs } of result.violations) {
    terminal.out(`Broken after ${(atMs / 1000).toFixed(1)} s: ${invariant}: ${message}\n`);
  }
  return { code: 0 };
}
