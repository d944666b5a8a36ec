// Runs test files from source with node:test. `--help` lists the flags.
// Tests are not retried. A file that fails in a shared process is rerun in its own process, but
// only to diagnose whether other files were involved. It counts as failed either way.
import { compileTests } from "./tests/compile-tests.mjs";
import { failUnexpectedSkips, readExpectedSkips } from "./tests/expected-skips.mjs";
import { describeFailures, hasFailed, printRun, printSlowest } from "./tests/print-run.mjs";
import { applyQuarantine, describeQuarantine, readQuarantine } from "./tests/quarantine.mjs";
import { groupIntoBatches, runBatch } from "./tests/run-batch.mjs";
import { createEmptyRun, runFile } from "./tests/run-file.mjs";
import { parseRunnerOptions } from "./tests/runner-options.mjs";
import { createSourceMapper } from "./tests/source-positions.mjs";

/** @import { FileRun } from "./tests/run-file.mjs" */

/** How many of the slowest files are listed at the end. */
const slowestFileCount = 5;

const { files, concurrency, timeoutMs, quarantineFile, expectedSkipsFile, listOnly } =
  parseRunnerOptions();
if (listOnly) {
  await new Promise((resolve) => process.stdout.write(`${files.join("\n")}\n`, resolve));
  process.exit(0);
}
for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"]) process.once(signal, () => process.exit(1));
const quarantine = readQuarantine(quarantineFile);
const expectedSkips = readExpectedSkips(expectedSkipsFile);
const refusesSkips = process.env.LEADERLAB_REQUIRE_PARTS === "1";
const { folder, problems } = await compileTests(files);
const toSources = createSourceMapper(folder);
/** @type {FileRun[]} */
const runs = [];

/** @param {string} file */
const mustRunAlone = (file) =>
  problems.has(file) || quarantine.some((entry) => entry.file === file);
// These files spend most of their time waiting for child processes and leases.
/** @param {string} file */
const isIoBound = (file) => /^test\/(e2e|embedding|interop|proxies|browser)\//.test(file);
const batches = groupIntoBatches(files, mustRunAlone);
const cpuBound = batches.filter((batch) => !batch.some(isIoBound));
const ioBound = batches.filter((batch) => batch.some(isIoBound));
await Promise.all([
  ...Array.from({ length: concurrency ?? 2 }, () => drain([cpuBound, ioBound])),
  concurrency === undefined && drain([ioBound]),
]);

const results = runs.flatMap((run) => run.results);
const tests = results.filter(({ isSuite }) => !isSuite);
const passed = tests.filter(({ isPassed, isSkipped }) => isPassed && !isSkipped).length;
// A skipped suite does not report its tests, so it counts as one.
const skipped = results.filter(({ isPassed, isSkipped }) => isPassed && isSkipped).length;
const failed = runs.filter(hasFailed).reduce((sum, run) => sum + countFailures(run), 0);
printSlowest(runs, slowestFileCount);
console.log(`${describeFailures(runs)}\n${describeQuarantine(quarantine)}`);
if (passed + failed === 0) console.log("Every test was skipped, so the run counts as failed.");
// Waits until a pipe has taken all output, because exiting would drop the rest.
process.stdout.write(`${passed} passed, ${failed} failed, ${skipped} skipped\n`, () =>
  process.exit(passed > 0 && failed === 0 ? 0 : 1),
);

/**
 * Runs batches one at a time, always from the first queue that is not empty.
 * @param {string[][][]} queues
 */
async function drain(queues) {
  for (;;) {
    const queue = queues.find(({ length }) => length > 0) ?? [];
    const batch = queue.shift() ?? [];
    const [first] = batch;
    if (first === undefined) return;
    if (batch.length === 1) {
      record(applyQuarantine(await runAlone(first), quarantine));
      continue;
    }
    const started = await runBatch(batch, folder, timeoutMs);
    for (const run of started) record(hasFailed(run) ? await diagnose(run) : run);
    if (started.length < batch.length) queue.unshift(batch.slice(started.length));
  }
}

/** @param {string} file */
async function runAlone(file) {
  const problem = problems.get(file);
  return problem ? createEmptyRun(file, problem) : await runFile(file, folder, timeoutMs);
}

/** @param {FileRun} run */
async function diagnose(run) {
  const diagnosis = hasFailed(await runAlone(run.file))
    ? "It also fails in a process of its own."
    : "It passed in a process of its own: it is flaky, or another file left global state behind.";
  return { ...run, diagnosis };
}

/**
 * Maps a run's stack traces to the sources, prints it and keeps it for the summary.
 * @param {FileRun} run
 */
function record(run) {
  if (refusesSkips) run.results = failUnexpectedSkips(run, expectedSkips);
  run.output = toSources(run.output);
  for (const result of run.results) if (result.error) result.error = toSources(result.error);
  printRun(run);
  runs.push(run);
}

/**
 * A failed file counts at least once, even if only a hook or the process itself failed.
 * @param {FileRun} run
 */
function countFailures({ results }) {
  return Math.max(1, results.filter(({ isPassed, isSuite }) => !isPassed && !isSuite).length);
}
