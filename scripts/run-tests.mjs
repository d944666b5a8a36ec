// Runs test files with node:test from sources, and says how many tests passed and failed.
//   node scripts/run-tests.mjs FOLDER|FILE ...
// Files of one package share a process. If that fails, each of them runs again in a process of its own, which decides.
// A file is ended when none of its tests has had a result for LEADERLAB_TIMEOUT_SECONDS, default 300. Two files run at a
// time, and a third when it is one that starts processes and mostly waits for them and for leases. LEADERLAB_CONCURRENCY=N
// lets N of any kind run at a time. With LEADERLAB_THOROUGH=1 tests try in full what they else try in part.
// With LEADERLAB_LEAVE_OUT="FOLDER FILE …" these are left out: the caller runs them separately.
// With LEADERLAB_TALLY=FILE a line `passed failed` is appended to FILE, for a caller that adds up several runs, and what
// failed to FILE.failures.
// With LEADERLAB_SECOND_TRY=1 files that failed are run again, alone, when they are few: on a busy machine a lease can end
// early, or another program take a port. What failed only the first time is listed, but not counted as failed. A test that
// tries inputs or orders at random has no second try: what it finds once is a fault.
import { appendFileSync } from "node:fs";
import { compileTests } from "./tests/compile-tests.mjs";
import { testFiles } from "./tests/find-files.mjs";
import { describeFailures, hasFailed, printCostliest, printRun } from "./tests/print-run.mjs";
import { batchesOf, runBatch } from "./tests/run-batch.mjs";
import { notRun, runFile } from "./tests/run-file.mjs";
import { sourcePositions } from "./tests/source-positions.mjs";

const { LEADERLAB_TIMEOUT_SECONDS, LEADERLAB_CONCURRENCY, LEADERLAB_LEAVE_OUT } = process.env;
const { LEADERLAB_TALLY, LEADERLAB_SECOND_TRY } = process.env;
const timeoutMs = Number(LEADERLAB_TIMEOUT_SECONDS ?? 300) * 1000;
/** How many of the slowest files are listed at the end. */
const costliestFiles = 12;
/** When more files than this have failed, it is not by chance, and none gets a second try. */
const mostSecondTries = 3;

for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"]) process.once(signal, () => process.exit(1));
const leftOut = new Set((LEADERLAB_LEAVE_OUT ?? "").split(" ").filter(Boolean).flatMap(testFiles));
const files = [...new Set(process.argv.slice(2).flatMap(testFiles))].filter(
  (file) => !leftOut.has(file),
);
if (files.length === 0) {
  console.error("run-tests: no *.test.ts under", process.argv.slice(2).join(" "));
  process.exit(2);
}
const { folder, problems } = await compileTests(files);
const toSources = sourcePositions(folder);
const isWaiting = (file) => /^test\/(e2e|embedding|interop|proxies|browser)\//.test(file);
const isRandom = ({ file, results }) =>
  /^test\/(fuzz|linearizability|simulation|watch-guarantees)\//.test(file) ||
  results.some(({ error }) => error?.includes("Property failed"));
const runs = [];
const some = Number(LEADERLAB_CONCURRENCY ?? 0);
const working = batchesOf(files.filter((file) => !isWaiting(file)));
const waiting = batchesOf(files.filter(isWaiting));
await Promise.all([
  ...Array.from({ length: some || 2 }, () => runEach([working, waiting])),
  ...Array.from({ length: some ? 0 : 1 }, () => runEach([waiting])),
]);
if (LEADERLAB_SECOND_TRY) await trySecondTime();
const failures = describeFailures(runs);
if (failures) console.log(failures);
printCostliest(runs, costliestFiles);
const results = runs.flatMap((run) => run.results).filter((result) => !result.isSuite);
const skipped = results.filter((result) => result.isSkipped).length;
const failed =
  results.filter((result) => !result.isPassed).length + runs.filter((run) => run.problem).length;
const passed = results.filter((result) => result.isPassed && !result.isSkipped).length;
console.log(`\n${passed} passed, ${failed} failed, ${skipped} skipped, in ${runs.length} files`);
if (LEADERLAB_TALLY) {
  appendFileSync(LEADERLAB_TALLY, `${passed} ${failed}\n`);
  appendFileSync(`${LEADERLAB_TALLY}.failures`, failures);
}
process.exit(passed > 0 && !runs.some(hasFailed) ? 0 : 1);

/** Runs one batch after the other, from the first list that is not empty. */
async function runEach(lists) {
  for (;;) {
    const batch = lists.find((list) => list.length > 0)?.shift();
    if (batch === undefined) return;
    const canShare = batch.length > 1 && !batch.some((file) => problems.has(file));
    const shared = canShare ? await runBatch(batch, folder, timeoutMs) : {};
    const ended = shared.runs?.map(report) ?? [];
    for (const file of batch.slice(ended.length)) ended.push(await runOne(file));
    if (shared.failed && !ended.some(hasFailed)) ended[0].firstTry = withSources(shared.failed);
    runs.push(...ended);
  }
}

async function runOne(file) {
  const problem = problems.get(file);
  return report(problem ? notRun(file, problem) : await runFile(file, folder, timeoutMs));
}

function report(run) {
  printRun(withSources(run));
  return run;
}

/** Replaces positions in compiled files with those in the sources. */
function withSources(run) {
  run.output = toSources(run.output);
  for (const result of run.results) if (result.error) result.error = toSources(result.error);
  return run;
}

/** Replaces the runs of files that failed, when they pass the second time. */
async function trySecondTime() {
  const failedRuns = runs.filter(hasFailed);
  if (failedRuns.length > mostSecondTries) return;
  for (const first of failedRuns.filter((run) => !isRandom(run))) {
    console.log("\na second try, alone:");
    const second = await runOne(first.file);
    if (!hasFailed(second)) runs[runs.indexOf(first)] = { ...second, firstTry: first };
  }
}
