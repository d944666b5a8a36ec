// Runs several test files of a package in one process. Loading and warming up the package's code
// costs more than the tests of most files, so a batch pays that cost only once.
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { compiledName } from "./compile-tests.mjs";
import { createEmptyRun, runProcess } from "./run-file.mjs";

/** @import { FileRun, TestResult } from "./run-file.mjs" */

const sharedProcess = fileURLToPath(new URL("./shared-process.mjs", import.meta.url));
/** The batch size limit, which keeps memory use low and both cores busy until the end. */
const maxBatchFiles = 60;

/**
 * Groups the files that can share a process, largest group first. Each file under test/ gets its
 * own process.
 * @param {string[]} files
 * @param {(file: string) => boolean} mustRunAlone
 */
export function groupIntoBatches(files, mustRunAlone) {
  /** @type {Map<string, string[]>} */
  const byPackage = new Map();
  for (const file of files) {
    const [key = file] = mustRunAlone(file)
      ? []
      : (/\b(packages\/[^/]+|apps)\/[^/]+/.exec(file) ?? []);
    byPackage.set(key, [...(byPackage.get(key) ?? []), file]);
  }
  return [...byPackage.values()].flatMap(split).sort((a, b) => b.length - a.length);
}

/** @param {string[]} files */
function split(files) {
  const size = Math.ceil(files.length / Math.ceil(files.length / maxBatchFiles));
  return Array.from({ length: Math.ceil(files.length / size) }, (_, index) =>
    files.slice(index * size, (index + 1) * size),
  );
}

/**
 * Resolves with one run for each file that started, in order. If the process exits early, the file
 * that was running fails, and the caller must run the remaining files.
 * @param {string[]} files
 * @param {string} folder
 * @param {number} timeoutMs
 * @param {NodeJS.ProcessEnv} env
 */
export async function runBatch(files, folder, timeoutMs, env) {
  const paths = files.map((file) => join(folder, compiledName(file)));
  const batchRun = await runProcess(files.join(" "), [sharedProcess, ...paths], timeoutMs, env);
  /** @type {FileRun[]} */
  const runs = [];
  /** @type {TestResult[]} */
  let results = [];
  let cpuSecondsBefore = 0;
  /** @param {Partial<FileRun>} fields */
  const finishFile = (fields) => {
    runs.push({
      ...createEmptyRun(files[runs.length] ?? ""),
      results,
      output: batchRun.output,
      ...fields,
    });
    results = [];
  };
  for (const result of batchRun.results) {
    if (result.nesting > 0) {
      results.push({ ...result, nesting: result.nesting - 1 });
    } else if (runs.length < files.length) {
      const problem = findFileProblem(result, results);
      const cpuSeconds = result.cpuSeconds - cpuSecondsBefore;
      finishFile({ seconds: result.ms / 1000, cpuSeconds, problem });
      cpuSecondsBefore = result.cpuSeconds;
    } else {
      batchRun.problem ??= `failed outside any test: ${result.error}`;
    }
  }
  const lastRun = runs.at(-1);
  const hasReported = lastRun?.problem !== undefined && results.length === 0;
  if (runs.length < files.length && !hasReported) {
    const { problem = "exited before its tests finished", hasTimedOut = false } = batchRun;
    finishFile({ problem, hasTimedOut });
  } else if (batchRun.problem !== undefined && lastRun !== undefined) {
    lastRun.problem ??= `${batchRun.problem}; its process also ran ${files.join(", ")}`;
  }
  return runs;
}

/**
 * Returns the file-level failure, if any. Each file runs as a suite, which has its own error if the
 * import or a hook threw.
 * @param {TestResult} suite
 * @param {TestResult[]} results
 */
function findFileProblem(suite, results) {
  if (suite.error !== undefined) return `failed outside its tests: ${suite.error}`;
  if (results.length === 0) return "has no tests";
  return suite.isPassed || results.some(({ isPassed }) => !isPassed) ? undefined : "failed";
}
