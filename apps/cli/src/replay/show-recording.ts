import { basename } from "node:path";
import { parseTimeline } from "@leaderlab/cluster-core";
import { isReport, parseReport, summarizeComparison } from "@leaderlab/experiments/comparison";
import { decodeText } from "@leaderlab/files";
import { startRecordingPage } from "@leaderlab/lab-core/api";
import { CommandError } from "@leaderlab/options";
import { readInputFile } from "../files/read-file.ts";
import { escapeStrings } from "../terminal/escaping-terminal.ts";
import { type ExitStatus, firstSignal, type Terminal } from "../terminal/terminal.ts";
import { isFileError } from "./is-file-error.ts";
import { warnIfIncomplete } from "./warn-if-incomplete.ts";

/** Size limit for the recording, which the browser has to hold in memory. */
const maxBytes = 64 * 1024 * 1024;

interface RecordingOptions {
  readonly path: string;
  readonly port: number;
  readonly isJson: boolean;
}

/** Serves a recording or a comparison report on a web page until the process receives a signal. */
export async function showRecording(
  { path, port, isJson }: RecordingOptions,
  terminal: Terminal,
): Promise<ExitStatus> {
  const stopped = firstSignal(terminal);
  try {
    const text = decodeText(readInputFile(path, maxBytes));
    const summary = summarize(text, path, terminal);
    await using page = await startRecordingPage(text, basename(path), port);
    if (isJson) terminal.out(`${JSON.stringify({ kind: "ready", webUrl: page.url })}\n`);
    else terminal.out(`${summary} at ${page.url}\nPress Ctrl-C to stop.\n`);
    await stopped;
    return { code: 0 };
  } catch (error) {
    if (!isFileError(error)) throw error;
    const isPortInUse = error.syscall === "listen";
    const advice = isPortInUse ? "; choose another port with --port" : "";
    throw new CommandError(error.message + advice, isPortInUse ? 1 : 2);
  }
}

/** Describes a recording or a report, and says on standard error what it lacks. */
function summarize(text: string, path: string, terminal: Terminal): string {
  if (isReport(text, path)) {
    const report = parseReport(text, path);
    if (report.note !== undefined) terminal.err(`${escapeStrings(report.note)}\n`);
    return `${summarizeComparison(report)} The report is`;
  }
  const file = parseTimeline(text, path);
  warnIfIncomplete(file, terminal);
  return `${file.events.length} events`;
}
