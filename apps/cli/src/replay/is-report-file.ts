import { statSync } from "node:fs";
import { isReport } from "@leaderlab/experiments/comparison";
import { readParts } from "@leaderlab/files";

/** Returns true if a file is meant to be a report of `scenario run --compare`. */
export function isReportFile(path: string): boolean {
  return isReport(readStart(path), path);
}

/** Returns the start of a regular file. A pipe can be read only once, so it is left alone. */
function readStart(path: string): string {
  try {
    if (!statSync(path).isFile()) return "";
    const [chunk] = readParts(path);
    return chunk?.toString("utf8") ?? "";
  } catch {
    // Whatever reads the file next reports the error.
    return "";
  }
}
