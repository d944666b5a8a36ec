import { hash } from "node:crypto";
import { readdirSync, rmSync, statSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { writeTimeline } from "@leaderlab/cluster-core";
import { makeFolder } from "@leaderlab/files";
import { formatCommand, visibleText } from "@leaderlab/text";
import { type MergedTrace, mergeCalls } from "./merge-calls.ts";
import { summarizeTrace } from "./summarize-trace.ts";
import { findMark, type Trace } from "./trace.ts";

/** Not a hidden folder, because CI systems leave those out of their artifacts. */
const defaultFolder = "leaderlab-traces";
/** How many traces the folder keeps. The oldest are deleted. */
const maxTraces = 100;
const maxNameLength = 60;
const traceName = /-[\da-f]{8}\.trace\.jsonl$/;
const linePrefix = "Trace: ";

/** What to tell the user about a failure. */
export interface TraceReport {
  readonly text: string;
  /** The trace's file, or null if it could not be written. */
  readonly path: string | null;
}

/** Saves the trace of a failed test, and returns its summary. A write error is reported, not thrown. */
export function reportTrace(trace: Trace, testName: string, startUnixMs: number): TraceReport {
  const mark = findMark(trace, startUnixMs);
  const merged = mergeCalls(trace, mark);
  const { text, path } = save(merged, testName);
  return { text: [...summarizeTrace(trace, mark, merged), text].join("\n"), path };
}

/** Saves the trace of a failure that has a report of its own. Returns the line to add to that. */
export const saveTrace = (trace: Trace, name: string) =>
  save(mergeCalls(trace, trace.end), name).text;

/** Whether an error's message already names a trace. */
export const namesTrace = (message: string) => /\nTrace: (.* replay |not saved)/.test(message);

function save({ events, omitted }: MergedTrace, name: string): TraceReport {
  const endMs = events.at(-1)?.atMs ?? 0;
  // The web UI would otherwise take a node that the test has stopped for the end of the lab.
  const position = { presentMs: endMs, cursorMs: endMs };
  const content = writeTimeline(events, { position, ...(omitted.length > 0 && { omitted }) });
  const folder = resolve(process.env["LEADERLAB_TRACE_DIR"] || defaultFolder);
  const slug = (name.toLowerCase().match(/[a-z\d]+/g) ?? ["test"]).join("-");
  // The hash keeps apart tests of the same name, which may run in other processes.
  const fileName = `${slug.slice(0, maxNameLength)}-${hash("sha256", content).slice(0, 8)}.trace.jsonl`;
  const path = join(folder, fileName);
  try {
    makeFolder(folder);
    if (readdirSync(folder).length === 0) writeFileSync(join(folder, ".gitignore"), "*\n");
    writeFileSync(path, content);
    const note = deleteOldTraces(folder) ? ` (the folder keeps the latest ${maxTraces})` : "";
    return { text: visibleText(`${linePrefix}${formatCommand(["replay", path])}${note}`), path };
  } catch (error) {
    const reason = `not saved: ${(error as Error).message}. Set LEADERLAB_TRACE_DIR to a writable folder.`;
    return { text: visibleText(linePrefix + reason), path: null };
  }
}

/** Returns whether it has deleted any. Another process may be deleting them too. */
function deleteOldTraces(folder: string): boolean {
  const old = readdirSync(folder)
    .filter((name) => traceName.test(name))
    .map((name) => join(folder, name))
    .map((path) => ({ path, timeMs: statSync(path, { throwIfNoEntry: false })?.mtimeMs ?? 0 }))
    .sort((a, b) => b.timeMs - a.timeMs)
    .slice(maxTraces);
  for (const { path } of old) rmSync(path, { force: true });
  return old.length > 0;
}
