import { formatSeconds } from "@leaderlab/clock";
import { readTimeline } from "@leaderlab/cluster-core";
import { type ReplayOutcome, replay } from "@leaderlab/experiments";
import { InputError } from "@leaderlab/options";
import { readLines } from "../files/read-file.ts";
import { formatJsonReport } from "../terminal/json-report.ts";
import type { ExitStatus, Terminal } from "../terminal/terminal.ts";
import { formatMissing, verdictCodes } from "../terminal/verdict-text.ts";
import { wrapColumns } from "../terminal/wrap-columns.ts";
import { isFileError } from "./is-file-error.ts";

/**
 * The size limit for one line. The longest line is the header, which reaches about 50 MiB for a
 * year-long schedule.
 */
const maxLineLength = 256 * 1024 * 1024;

/** Reruns a recorded simulation and prints the first event that differs. */
export async function compareReplay(
  { path, isJson }: { readonly path: string; readonly isJson: boolean },
  terminal: Terminal,
): Promise<ExitStatus> {
  let outcome: ReplayOutcome;
  try {
    outcome = await replay(readTimeline(readLines(path, maxLineLength), path), path);
  } catch (error) {
    throw isFileError(error) ? new InputError(error.message) : error;
  }
  const { verdict, difference = null, result, recordedEvents } = outcome;
  const reason =
    recordedEvents === 0
      ? `${path} has no events to compare; record it again with \`leaderlab sim --timeline\``
      : `The recording is intact: ${recordedEvents} events, from a release that simulated differently. It cannot be verified by a rerun.`;
  const missing = verdict === "inconclusive" ? [reason] : [];
  if (isJson) {
    const { isSameRevision } = outcome;
    const { violations } = result;
    const report = { recordedEvents, isSameRevision, difference, violations, missing };
    terminal.out(formatJsonReport(report, verdict));
    return { code: verdictCodes[verdict] };
  }
  const lines = recordedEvents === 0 ? formatMissing(missing) : [...missing, ...describe(outcome)];
  // Events that differ are printed as JSON, which stays on one line.
  const width = outcome.difference === undefined ? terminal.columns : undefined;
  terminal.out(`${wrapColumns(lines.join("\n"), width)}\n`);
  return { code: verdictCodes[verdict] };
}

function describe({ difference, result }: ReplayOutcome): readonly string[] {
  if (difference !== undefined) {
    return [
      `The timelines differ at event ${difference.seq}:`,
      `  recorded: ${difference.recorded ?? "(no more events)"}`,
      `  replayed: ${difference.replayed ?? "(no more events)"}`,
    ];
  }
  return [
    `${result.events} events, each as recorded.`,
    ...result.violations.map(
      ({ invariant, message, atMs }) =>
        `Broken after ${formatSeconds(atMs, 1)}: ${invariant}: ${message}`,
    ),
  ];
}
