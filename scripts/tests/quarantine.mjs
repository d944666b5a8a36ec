// The quarantine lists flaky tests whose cause is not fixed yet. They still run, but a failure
// counts as skipped, and every run prints the list.
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { root } from "../install.mjs";

/** @import { FileRun, TestResult } from "./run-file.mjs" */
/** @typedef {{ file: string, test: string, reason: string }} Entry */

/** The list is capped, so that flaky tests get fixed instead of piling up. */
const maxEntries = 5;

/** The reason on the skip that replaces a quarantined test's failure. */
export const quarantineReason = "failed, but is in quarantine";

/**
 * Reads the `{ file, test, reason }` entries. Exits with code 2 if the list is invalid.
 * @returns {Entry[]}
 */
export function readQuarantine(path = join(root, "test", "quarantine.json")) {
  try {
    const entries = JSON.parse(readFileSync(path, "utf8"));
    if (entries.length > maxEntries) throw new Error(`more than ${maxEntries} entries; fix one`);
    for (const { file, test, reason } of entries) {
      if (!file || !test || !reason) throw new Error('an entry needs "file", "test" and "reason"');
      if (!existsSync(join(root, file))) throw new Error(`${file} does not exist`);
    }
    return entries;
  } catch (error) {
    console.error(`run-tests: ${path}: ${/** @type {Error} */ (error).message}`);
    process.exit(2);
  }
}

/**
 * Turns the failures of a run into skips if all of them come from quarantined tests.
 * @param {FileRun} run
 * @param {Entry[]} entries
 */
export function applyQuarantine(run, entries) {
  /** @param {TestResult} result */
  const find = ({ name }) => entries.find(({ file, test }) => file === run.file && test === name);
  // A test that fails only because of a subtest has no error of its own.
  const causes = run.results.filter(({ isPassed, error }) => !isPassed && error !== undefined);
  if (causes.length === 0 || !causes.every(find)) return run;
  const skipped = { isPassed: true, isSkipped: true, reason: quarantineReason };
  const results = run.results.map((result) =>
    result.isPassed ? result : { ...result, ...skipped },
  );
  return { ...run, results };
}

/**
 * Formats the list for the end of a run.
 * @param {Entry[]} entries
 */
export function describeQuarantine(entries) {
  if (entries.length === 0) return "Quarantine: empty.";
  const lines = entries.map(({ file, test, reason }) => `  ${file}: ${test}\n    ${reason}`);
  return `Quarantine (failures of these tests are not counted):\n${lines.join("\n")}`;
}
