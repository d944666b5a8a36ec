import { statSync } from "node:fs";
import { basename } from "node:path";
import { maxReportBytes, parseReport } from "@leaderlab/experiments/comparison";
import { FileReplacement, isStream } from "@leaderlab/files";
import { InputError } from "@leaderlab/options";
import { readTextFile } from "../files/read-file.ts";

/** Returns the report's default path: `dir/partition.yaml` gives `partition.report.json`. */
export function defaultReportPath(source: string): string {
  return `${basename(source).replace(/\.(ya?ml|json)$/i, "")}.report.json`;
}

/**
 * Throws an InputError unless a report of `scenario` can be written to `path`. The only content
 * that may be replaced is an earlier report of the same scenario.
 */
export function checkReportPath(path: string, scenario: string): void {
  const advice = "Pass --report FILE to choose another file.";
  let isUnrelated: boolean;
  try {
    if (isStream(path)) return;
    new FileReplacement(path).discard();
    const { size = 0 } = statSync(path, { throwIfNoEntry: false }) ?? {};
    isUnrelated = size > 0 && readScenarioName(path) !== scenario;
  } catch (error) {
    throw new InputError(`${(error as Error).message}. ${advice}`);
  }
  if (isUnrelated)
    throw new InputError(`${path} already exists, and is not a report of ${scenario}. ${advice}`);
}

/** Returns the scenario that a report is about, or undefined if the file is not a valid report. */
function readScenarioName(path: string): string | undefined {
  try {
    return parseReport(readTextFile(path, maxReportBytes), path).scenario.name;
  } catch {
    return undefined;
  }
}
