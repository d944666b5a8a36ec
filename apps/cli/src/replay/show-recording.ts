import { parseTimeline } from "@leaderlab/cluster";
import { startRecordingPage } from "@leaderlab/playground";
import { decodeText, readFile } from "../files/read-file.ts";
import { type Ending, firstSignal, type Terminal } from "../terminal/terminal.ts";
import { isFileProblem } from "./is-file-problem.ts";

/** A browser has to hold it. */
const maxBytes = 64 * 1024 * 1024;

/** Shows the timeline in a file on a page, until it is asked to stop. */
export async function showRecording(
  path: string,
  port: number,
  terminal: Terminal,
): Promise<Ending> {
  const stopped = firstSignal(terminal);
  try {
    const text = decodeText(readFile(path, maxBytes));
    const { events } = parseTimeline(text, path);
    await using page = await startRecordingPage(text, port);
    terminal.out(`${events.length} events at ${page.url}\nCtrl-C ends it.\n`);
    await stopped;
    return { code: 0 };
  } catch (error) {
    if (!isFileProblem(error)) throw error;
    const isTaken = error.syscall === "listen";
    const advice = isTaken ? "; choose another port with --port" : "";
    terminal.err(`leaderlab replay: ${error.message}${advice}\n`);
    return { code: isTaken ? 1 : 2 };
  }
}
