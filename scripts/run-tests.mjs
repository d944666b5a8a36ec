// Runs test files from source with node:test. `--help` lists the flags.
// Tests are not retried. A file that fails in a shared process is rerun in its own process, but
// only to diagnose whether other files were involved. It counts as failed either way. A file that
// hung is not rerun, because that would double the wait.
import { realpathSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { compileTests } from "./tests/compile-tests.mjs";
import { failUnexpectedSkips, readExpectedSkips } from "./tests/expected-skips.mjs";
import { defaultLimits, runJobs } from "./tests/job-queue.mjs";
import { openPassCache } from "./tests/pass-cache.mjs";
import { describeFailures, hasFailed, printRun, printSlowest } from "./tests/print-run.mjs";
import { groupIntoBatches, runBatch } from "./tests/run-batch.mjs";
import { createEmptyRun, runFile } from "./tests/run-file.mjs";
import { parseRunnerOptions } from "./tests/runner-options.mjs";
import { createSourceMapper } from "./tests/source-positions.mjs";

/** @import { FileRun } from "./tests/run-file.mjs" */
/** @import { Suite } from "./tests/suites.mjs" */

const options = parseRunnerOptions();
const { suites, concurrency, getTimeoutMs, namePatterns, expectedSkipsFile, listOnly } = options;
const files = [...new Set(suites.flatMap((suite) => suite.files))];
if (listOnly) {
  await new Promise((resolve) => process.stdout.write(`${files.join("\n")}\n`, resolve));
  process.exit(0);
}
for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"]) process.once(signal, () => process.exit(1));
// A Mac's temporary folder lies behind a link, and tests compare paths. test/platforms covers the link.
process.env["TMPDIR"] = realpathSync(tmpdir());
// Many tests make a sweep fail, and its trace must not land among the sources.
process.env["LEADERLAB_TRACE_DIR"] ??= join(tmpdir(), "traces-of-leaderlab-tests");
const expectedSkips = readExpectedSkips(expectedSkipsFile);
const refusesSkips = process.env["LEADERLAB_REQUIRE_PARTS"] === "1";
// The cache opens first, so that it notices an edit during the compilation.
const cache =
  options.cacheFolder === undefined ? undefined : await openPassCache(options.cacheFolder, files);
const { folder, problems } = await compileTests(files);
const toSources = createSourceMapper(folder);
/** @type {FileRun[]} */
const runs = [];
/** @type {FileRun[]} */
const reusedRuns = [];

await runSuites(
  suites.filter(({ needsQuietMachine }) => !needsQuietMachine),
  defaultLimits,
);
await runSuites(
  suites.filter(({ needsQuietMachine }) => needsQuietMachine),
  { min: 1, max: 1 },
);

const results = [...reusedRuns, ...runs].flatMap((run) => run.results);
const tests = results.filter(({ isSuite }) => !isSuite);
const passed = tests.filter(({ isPassed, isSkipped }) => isPassed && !isSkipped).length;
// A skipped suite does not report its tests, so it counts as one.
const skipped = results.filter(({ isPassed, isSkipped }) => isPassed && isSkipped).length;
const failed = runs.filter(hasFailed).reduce((sum, run) => sum + countFailures(run), 0);
if (suites.length > 1) printSlowest(runs, 20);
console.log(describeFailures(runs));
if (cache !== undefined) {
  const total = reusedRuns.length + runs.length;
  console.log(
    `Reused the passes of ${reusedRuns.length} of ${total} files. --force runs them all.`,
  );
}
if (passed + failed === 0) console.log("No test ran, so the run counts as failed.");
// Waits until a pipe has taken all output, because exiting would drop the rest.
process.stdout.write(`${passed} passed, ${failed} failed, ${skipped} skipped\n`, () =>
  process.exit(passed > 0 && failed === 0 ? 0 : 1),
);

/**
 * Runs the files of all these suites in one queue, in order.
 * @param {Suite[]} queued
 * @param {typeof defaultLimits} limits
 */
function runSuites(queued, limits) {
  /** @param {string} file In a shared process, a pattern would match the file's path too. */
  const mustRunAlone = (file) => problems.has(file) || namePatterns.length > 0;
  /** @type {(batch: string[], suite: Suite) => () => Promise<void>} */
  const toJob = (batch, suite) => async () => {
    const rest = await runFiles(batch, suite);
    if (rest.length > 0) jobs.unshift(toJob(rest, suite));
  };
  const jobs = queued.flatMap((suite) => {
    const pending = suite.files.filter((file) => !reusePass(file, suite));
    return groupIntoBatches(pending, mustRunAlone).map((batch) => toJob(batch, suite));
  });
  return runJobs(jobs, concurrency === undefined ? limits : { min: concurrency, max: concurrency });
}

/**
 * Counts a file's stored pass, and returns whether it has one.
 * @param {string} file
 * @param {Suite} suite
 */
function reusePass(file, suite) {
  const results = options.isForced ? undefined : cache?.read(file, suite);
  if (results !== undefined) reusedRuns.push({ ...createEmptyRun(file), results });
  return results !== undefined;
}

/**
 * Runs files in one process. Resolves with those that did not start, because it exited early.
 * @param {string[]} batch
 * @param {Suite} suite
 */
async function runFiles(batch, suite) {
  const [first = ""] = batch;
  if (batch.length === 1) {
    record(await runAlone(first, suite), suite);
    return [];
  }
  const started = await runBatch(batch, folder, getTimeoutMs(batch), suite.env);
  for (const run of started)
    record(hasFailed(run) && !run.hasTimedOut ? await diagnose(run, suite) : run, suite);
  return batch.slice(started.length);
}

/**
 * @param {string} file
 * @param {Suite} suite
 */
async function runAlone(file, { env }) {
  const problem = problems.get(file);
  return problem
    ? createEmptyRun(file, problem)
    : await runFile(file, folder, getTimeoutMs([file]), env, namePatterns);
}

/**
 * @param {FileRun} run
 * @param {Suite} suite
 */
async function diagnose(run, suite) {
  const diagnosis = hasFailed(await runAlone(run.file, suite))
    ? "It also fails in a process of its own."
    : "It passed in a process of its own: it is flaky, or another file left global state behind.";
  return { ...run, diagnosis };
}

/**
 * Maps a run's stack traces to the sources, prints it and keeps it for the summary.
 * @param {FileRun} run
 * @param {Suite} suite
 */
function record(run, suite) {
  run.suite = suite;
  if (refusesSkips) run.results = failUnexpectedSkips(run, expectedSkips);
  run.output = toSources(run.output);
  for (const result of run.results) if (result.error) result.error = toSources(result.error);
  printRun(run, files.length === 1 || namePatterns.length > 0);
  runs.push(run);
  cache?.write(run, suite);
}

/**
 * A failed file counts at least once, even if only a hook or the process itself failed.
 * @param {FileRun} run
 */
function countFailures({ results }) {
  return Math.max(1, results.filter(({ isPassed, isSuite }) => !isPassed && !isSuite).length);
}
