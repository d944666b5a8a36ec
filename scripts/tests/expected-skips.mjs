// In CI a test may be skipped only if test/expected-skips.json declares it, so that no test stops
// running unnoticed.
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { root } from "../install.mjs";

/** @import { FileRun } from "./run-file.mjs" */

/**
 * @typedef {object} ExpectedSkip
 * @property {string} file
 * @property {string} reason The exact reason that the skipped test gives.
 * @property {string[]} [tests] The tests that may give it. Default: any in the file.
 */

/** A missing program or a slow machine is a fault of the setup, and must be fixed there. */
const neverExpected = /install|missing|not found|machine|slow|busy|stall|\blag|inconclusive/i;

/**
 * Reads the declared skips. Exits with code 2 if the list is invalid.
 * @returns {ExpectedSkip[]}
 */
export function readExpectedSkips(path = join(root, "test", "expected-skips.json")) {
  try {
    const entries = JSON.parse(readFileSync(path, "utf8"));
    for (const { file, reason } of entries) {
      if (!file || !reason) throw new Error('an entry needs "file" and "reason"');
      if (!existsSync(join(root, file))) throw new Error(`${file} does not exist`);
      if (neverExpected.test(reason)) {
        throw new Error(`a missing program or a slow machine is never expected: "${reason}"`);
      }
    }
    return entries;
  } catch (error) {
    console.error(`run-tests: ${path}: ${/** @type {Error} */ (error).message}`);
    process.exit(2);
  }
}

/**
 * Returns the results of a run, with each undeclared skip turned into a failure.
 * @param {FileRun} run
 * @param {ExpectedSkip[]} entries
 */
export function failUnexpectedSkips({ file, results }, entries) {
  return results.map((result) => {
    const { name, isPassed, isSkipped, reason } = result;
    if (!isPassed || !isSkipped) return result;
    const isDeclared = entries.some(
      (entry) =>
        entry.file === file && entry.reason === reason && (entry.tests?.includes(name) ?? true),
    );
    if (isDeclared) return result;
    const error =
      `Unexpected skip: ${reason ?? "no reason given"}\n` +
      "Make the test run, or declare the skip and its reason in test/expected-skips.json.";
    return { ...result, isPassed: false, isSkipped: false, error };
  });
}
