import { formatSeconds } from "@leaderlab/clock";
import { type ReplayOutcome, readTimeline, replay } from "@leaderlab/cluster";
import { readLines } from "../files/read-file.ts";
import type { ExitStatus, Terminal } from "../terminal/terminal.ts";
import { formatMissing } from "../terminal/verdict-text.ts";
import { isFileError } from "./is-file-error.ts";

/**
 * The size limit for one line. The longest line is the header, which reaches about 50 MiB for a
 * year-long schedule.
 */
const maxLineBytes = 256 * 1024 * 1024;

/** Reruns a recorded simulation and prints the first event that differs. */
export async function compareReplay(path: string, terminal: Terminal): Promise<ExitStatus> {
  let outcome: ReplayOutcome;
  try {
    outcome = await replay(readTimeline(readLines(path, maxLineBytes), path), path);
  } catch (error) {
    if (!isFileError(error)) throw error;
    terminal.err(`leaderlab replay: ${error.message}\n`);
    return { code: 2 };
  }
  const { difference, result, recordedEvents, isSameRevision } = outcome;
  if (recordedEvents === 0) {
    const missing = `${path} has no events to compare; record it again with \`leaderlab sim --timeline\``;
    terminal.out(`${formatMissing([missing]).join("\n")}\n`);
    return { code: 2 };
  }
  if (difference !== undefined) {
    if (!isSameRevision) {
      terminal.out(
        `The recording is intact: ${recordedEvents} events, from a release that simulated differently. It cannot be verified by a rerun.\n`,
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
    terminal.out(`Broken after ${formatSeconds(atMs, 1)}: ${invariant}: ${message}\n`);
  }
  return { code: 0 };
}
