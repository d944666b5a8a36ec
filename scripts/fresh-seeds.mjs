// `npm run test:seeds` runs the randomized tests again and again with new seeds. `--help` lists the flags.
import { randomInt } from "node:crypto";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { root } from "./install.mjs";
import { compileTests } from "./tests/compile-tests.mjs";
import { parseFreshSeedsOptions } from "./tests/fresh-seeds-options.mjs";
import { describeFailure, formatRerunCommand, hasFailed } from "./tests/print-run.mjs";
import { createEmptyRun, runFile } from "./tests/run-file.mjs";
import { createSourceMapper } from "./tests/source-positions.mjs";

/**
 * A test file, and what its runs have come to so far.
 * @typedef {object} Tally
 * @property {string} file
 * @property {number} running The number of runs in progress.
 * @property {number} seconds The total duration of its finished runs.
 * @property {number} passed The number of runs that passed.
 * @property {string[]} failures The command that reproduces each failed run.
 * @property {Set<string>} skipReasons
 * @property {boolean} isRetired Whether it is not worth running again.
 */

/** A file that has failed this often leaves its time to the others. */
const maxFailuresPerFile = 3;
/** A file fails if none of its tests starts or ends for this long. */
const timeoutMs = 900_000;

const { files, durationMs, concurrency, listOnly } = parseFreshSeedsOptions();
if (listOnly) await exitWith(files.join("\n"), 0);

// Properties try all their inputs, and comparisons use etcd 3.6 if install-tools.sh has built it.
process.env["LEADERLAB_THOROUGH"] ??= "1";
const etcd36 = join(root, ".cache", "parts", "etcd");
if (existsSync(etcd36)) process.env["LEADERLAB_ETCD36"] ??= etcd36;
delete process.env["LEADERLAB_SEED"];

/** @type {Tally[]} */
const tallies = shuffle(files).map((file) => ({
  file,
  running: 0,
  seconds: 0,
  passed: 0,
  failures: [],
  skipReasons: new Set(),
  isRetired: false,
}));
let isFinishing = false;
// npm forwards Ctrl-C, so the signal can arrive twice.
for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"]) process.on(signal, finish);

console.log(`Running ${files.length} test files with fresh seeds. Press Ctrl-C to stop early.`);
const { folder, problems } = await compileTests(files);
const toSources = createSourceMapper(folder);
const deadlineMs = performance.now() + durationMs;
await Promise.all(Array.from({ length: concurrency }, runUntilDeadline));
await finish();

/**
 * Always runs the file that has had the least time. So every file runs once before any runs twice,
 * and after that each gets an equal share, however long its runs take.
 */
async function runUntilDeadline() {
  while (performance.now() < deadlineMs && !isFinishing) {
    const [next] = tallies
      .filter(({ isRetired }) => !isRetired)
      .sort((a, b) => a.running - b.running || a.seconds - b.seconds);
    if (next === undefined) return;
    next.running += 1;
    await runWithFreshSeed(next);
    next.running -= 1;
  }
}

/** @param {Tally} tally */
async function runWithFreshSeed(tally) {
  const { file } = tally;
  const env = { ...process.env, LEADERLAB_FIRST_SEED: String(randomInt(1e4, 1e9)) };
  const problem = problems.get(file);
  const run = problem ? createEmptyRun(file, problem) : await runFile(file, folder, timeoutMs, env);
  if (isFinishing) return;
  tally.seconds += run.seconds;
  for (const { isSkipped, reason = "no reason given" } of run.results) {
    if (isSkipped) tally.skipReasons.add(reason);
  }
  const hasRunTests = run.results.some(({ isSuite, isSkipped }) => !isSuite && !isSkipped);
  const outcome = hasFailed(run) ? "FAILED" : hasRunTests ? "passed" : "skipped";
  const settings = `LEADERLAB_FIRST_SEED=${env["LEADERLAB_FIRST_SEED"]}`;
  console.log(`${outcome.padEnd(7)} ${settings.padEnd(30)} ${file} (${run.seconds.toFixed(1)} s)`);
  if (outcome === "passed") tally.passed += 1;
  if (outcome === "FAILED") {
    tally.failures.push(formatRerunCommand(file, env));
    console.log(toSources(describeFailure(run, env)));
  }
  tally.isRetired ||= outcome === "skipped" || tally.failures.length >= maxFailuresPerFile;
}

/** Prints the summary and exits, which kills any run in progress. */
async function finish() {
  if (isFinishing) return;
  isFinishing = true;
  const sorted = tallies.toSorted((a, b) => a.file.localeCompare(b.file));
  const lines = ["", " passed failed seconds  file"];
  for (const { file, seconds, passed, failures, skipReasons } of sorted) {
    const numbers = [passed, failures.length].map((count) => String(count).padStart(7)).join("");
    lines.push(`${numbers}${seconds.toFixed(0).padStart(8)}  ${file}`);
    for (const reason of skipReasons) lines.push(`${" ".repeat(26)}skipped: ${reason}`);
  }
  const failures = sorted.flatMap((tally) => tally.failures);
  if (failures.length > 0) lines.push("", "To reproduce the failures:", ...failures);
  const passed = sorted.reduce((sum, tally) => sum + tally.passed, 0);
  const untried = sorted.filter((tally) => tally.passed + tally.failures.length === 0).length;
  const counts = `${passed} runs passed, ${failures.length} failed`;
  lines.push("", `${counts}, ${untried} of ${files.length} files did not run`);
  await exitWith(lines.join("\n"), passed > 0 && failures.length === 0 ? 0 : 1);
}

/**
 * Waits until a pipe has taken the text, because exiting would drop the rest.
 * @param {string} text
 * @param {number} code
 */
async function exitWith(text, code) {
  await new Promise((resolve) => process.stdout.write(`${text}\n`, resolve));
  process.exit(code);
}

/**
 * Shuffles the files, so that a run too short for all of them does not always try the same ones.
 * @param {string[]} items
 */
function shuffle(items) {
  const keyed = items.map((item) => ({ item, key: randomInt(2 ** 32) }));
  return keyed.sort((a, b) => a.key - b.key).map(({ item }) => item);
}
