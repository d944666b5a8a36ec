import { statSync } from "node:fs";
import { readTimeline } from "@leaderlab/cluster-core";
import { isReport } from "@leaderlab/experiments/comparison";
import { readParts } from "@leaderlab/files";
import { readLines } from "../files/read-file.ts";

/** Only a simulation's schedule, or a race's findings, can make a header longer than this. */
const maxHeaderLength = 16 * 1024 * 1024;

/**
 * Tells a report of `scenario run --compare`, and a recording that has no seed to rerun, from any
 * other file. A pipe can be read only once, so it is left alone.
 */
export function classifyFile(path: string): "report" | "recording" | "other" {
  const lines = readLines(path, maxHeaderLength);
  try {
    if (!statSync(path).isFile()) return "other";
    const [start] = readParts(path);
    if (isReport(start?.toString("utf8") ?? "", path)) return "report";
    const { seed, schedule } = readTimeline(lines, path).header;
    return seed === undefined && schedule === undefined ? "recording" : "other";
  } catch {
    // Whatever reads the file next reports the error.
    return isReport("", path) ? "report" : "other";
  } finally {
    lines.return(undefined);
  }
}
