// Prints the output of a test run: a line for each file, and a summary of the failures at the end.
import { styleText } from "node:util";

/** @import { FileRun, TestResult } from "./run-file.mjs" */

const isColored = process.stdout.isTTY === true;
/** @type {(color: "red" | "green", text: string) => string} */
const colorize = (color, text) => (isColored ? styleText(color, text) : text);
/** @type {(text: string, depth: number) => string} */
const indent = (text, depth) => text.replace(/^(?=.)/gm, "  ".repeat(depth));

/**
 * Prints a line for a file, and one for each skipped test. `describeFailure` has the errors.
 * @param {FileRun} run
 * @param {boolean} isDetailed Whether to print each test, and the file's stdout and stderr.
 */
export function printRun(run, isDetailed) {
  const isFailed = hasFailed(run);
  if (!isFailed && run.results.length === 0) return;
  const times = `${run.seconds.toFixed(1)} s, ${run.cpuSeconds.toFixed(1)} s of CPU`;
  console.log(`${formatMark(!isFailed)} ${formatTitle(run)} (${times})`);
  for (const result of run.results) if (isDetailed || result.isSkipped) printResult(result);
  if (isDetailed && !isFailed && run.output.trim() !== "") console.log(`\n${run.output.trimEnd()}`);
}

/** @param {boolean} isPassed */
export function formatMark(isPassed) {
  return isPassed ? colorize("green", "✔") : colorize("red", "✖");
}

/** @param {FileRun} run */
function formatTitle({ file, suite }) {
  return suite?.name ? `${file} [${suite.name}]` : file;
}

/** @param {TestResult} result */
function printResult({ name, nesting, isPassed, isSkipped, reason, ms }) {
  const mark = isSkipped ? "﹣" : formatMark(isPassed);
  const after = isSkipped ? `# skipped${reason ? `: ${reason}` : ""}` : `(${ms.toFixed(0)} ms)`;
  console.log(indent(`${mark} ${name} ${after}`, nesting + 1));
}

/**
 * Lists the failed files with their errors and the command that reruns each.
 * @param {FileRun[]} runs
 */
export function describeFailures(runs) {
  return runs
    .filter(hasFailed)
    .map((run) => describeFailure(run, { ...process.env, ...run.suite?.env }))
    .join("");
}

/**
 * Returns the shell command that runs a file with the same LEADERLAB_* variables.
 * @param {string} file
 * @param {NodeJS.ProcessEnv} env
 */
export function formatRerunCommand(file, env) {
  /** @param {string} word */
  const quote = (word) =>
    /^[\w,./:=@-]+$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`;
  const variables = Object.entries(env)
    // A connection string may hold a password.
    .map(([name, value = ""]) => [name, name === "LEADERLAB_TEST_POSTGRES" ? "DSN" : value])
    .filter(([name]) => name?.startsWith("LEADERLAB_") && name !== "LEADERLAB_TRACE_DIR")
    .map(([name, value = ""]) => `${name}=${quote(value)}`);
  return [...variables.sort(), "node scripts/run-tests.mjs", quote(file)].join(" ");
}

/**
 * Describes a failed file that ran with the environment `env`.
 * @param {FileRun} run
 * @param {NodeJS.ProcessEnv} env
 */
export function describeFailure(run, env) {
  const errors = run.results.filter(({ isPassed, error }) => !isPassed && error !== undefined);
  const lines = errors.map(({ name, error = "" }) => `  ✖ ${name}\n${indent(error, 3)}`);
  if (run.problem !== undefined) lines.push(`  ✖ the file ${run.problem}`);
  if (run.diagnosis !== undefined) lines.push(`  ${run.diagnosis}`);
  const [, seed] = /\bLEADERLAB_SEED=(\d+)/.exec(lines.join("\n")) ?? [];
  if (run.output.trim() !== "") lines.push(`  Output:\n${indent(run.output.trimEnd(), 3)}`);
  lines.push(`  Run it alone: ${formatRerunCommand(run.file, env)}`);
  if (seed !== undefined && seed !== env["LEADERLAB_SEED"]) {
    const command = formatRerunCommand(run.file, { ...env, LEADERLAB_SEED: seed });
    lines.push(`  Run only that seed: ${command}`);
  }
  return `\n${colorize("red", `failed: ${formatTitle(run)}`)}\n${lines.join("\n")}\n`;
}

/**
 * Prints the `count` files that used the most CPU time.
 * @param {FileRun[]} runs
 * @param {number} count
 */
export function printSlowest(runs, count) {
  console.log("\nSlowest files (seconds of CPU time, and elapsed):");
  for (const run of runs.toSorted((a, b) => b.cpuSeconds - a.cpuSeconds).slice(0, count)) {
    const numbers = [run.cpuSeconds, run.seconds].map((value) => value.toFixed(1).padStart(7));
    console.log(`${numbers.join("")}  ${formatTitle(run)}`);
  }
}

/**
 * Returns whether any test in a file failed, or the file failed as a whole.
 * @param {FileRun} run
 */
export function hasFailed(run) {
  return run.problem !== undefined || run.results.some(({ isPassed }) => !isPassed);
}
