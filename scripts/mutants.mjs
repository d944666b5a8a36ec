// `npm run mutants` runs mutation testing: it measures how many random one-line changes the tests
// catch. Each change is applied in memory while the tests are compiled, so source files are never
// modified. See contributing/decisions/0019-mutants-in-memory.md.
//
// V8's coverage of a first, unchanged run selects the tests that execute each line. Tests get a
// temporary folder of their own, since a mutant can make clean-up code delete too much.
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join, relative } from "node:path";
import { parseArgs } from "node:util";
import { root } from "./install.mjs";
import { findCoveredMutants } from "./mutants/covered-mutants.mjs";
import { sampleMutants } from "./mutants/sample-mutants.mjs";
import { compile, compileTests } from "./tests/compile-tests.mjs";
import { filesIn, selectDisplacedTests, testFiles } from "./tests/find-files.mjs";
import { describeFailures, hasFailed } from "./tests/print-run.mjs";
import { createEmptyRun, runFile } from "./tests/run-file.mjs";

/** @import { Mutant } from "./mutants/sample-mutants.mjs" */
/** @typedef {{ file: string, seconds: number, covered: Mutant[] }} Baseline */

const usage = `Usage: npm run mutants -- FOLDER|FILE ... [flags]

  --seed N       Selects the changes. Default: 1.
  --count N      The number of changes. Default: 26.
  --minutes N    Stop after this long, and report what was tried. Default: 20.
  --tests PATH   The tests to run; may be repeated. Default: those in FOLDER, or next to FILE.

Exit code 0: measured; 1: tests fail without a change, or the run was cut short; 2: bad input.`;

const { sources, tests, seed, count, minutes } = readCommandLine();
const mutants = sampleMutants(sources, { seed, count });
if (mutants.length === 0) exitWithUsage("found no code to change");
// Use a private TMPDIR, because mutated code might delete the temporary folders of running labs.
const temporary = mkdtempSync(join(tmpdir(), "mutants-"));
process.env["TMPDIR"] = temporary;
process.once("exit", () => rmSync(temporary, { recursive: true, force: true }));
const counts = { tried: 0, noticed: 0 };
for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"]) process.once(signal, () => finish(signal));
setTimeout(() => finish("--minutes"), minutes * 60_000);

console.log(`Running ${tests.length} test files without a change …`);
const { folder, problems } = await compileTests(tests);
const baselines = [];
for (const file of tests) baselines.push(await runBaseline(file));
for (const mutant of mutants) {
  const { file, line, kind, before, after } = mutant;
  const covering = baselines.filter(({ covered }) => covered.includes(mutant));
  const failure = await firstFailure(mutant, covering);
  counts.tried += 1;
  if (failure === undefined) {
    const why = covering.length === 0 ? ": no test runs this line" : "";
    console.log(`MISSED   ${file}:${line} (${kind})${why}\n  - ${before}\n  + ${after}`);
  } else {
    counts.noticed += 1;
    const how = failure.problem === undefined ? "" : `, which ${failure.problem}`;
    console.log(`noticed  ${file}:${line} (${kind}) by ${failure.file}${how}`);
  }
}
finish();

/**
 * Runs a test file on unmodified code, to measure its duration and find the mutants that it covers.
 * @param {string} file
 * @returns {Promise<Baseline>}
 */
async function runBaseline(file) {
  const coverageFolder = join(folder, "coverage");
  mkdirSync(coverageFolder);
  const run = problems.has(file)
    ? createEmptyRun(file, problems.get(file))
    : await runFile(file, folder, 300_000, { NODE_V8_COVERAGE: coverageFolder });
  if (hasFailed(run)) {
    console.error(`${describeFailures([run])}\nmutants: fix the tests first`);
    process.exit(1);
  }
  const covered = findCoveredMutants(mutants, { coverageFolder, compiledFolder: folder });
  rmSync(coverageFolder, { recursive: true });
  return { file, seconds: run.seconds, covered };
}

/**
 * Runs the tests that cover a mutant, fastest first, and returns the first failed run. A test that
 * hangs counts as failed.
 * @param {Mutant} mutant
 * @param {Baseline[]} covering
 */
async function firstFailure(mutant, covering) {
  if (covering.length === 0) return undefined;
  const mutated = join(folder, "mutated");
  rmSync(mutated, { recursive: true, force: true });
  const files = covering.map(({ file }) => file);
  await compile(files, mutated, new Map([[join(root, mutant.file), mutant.text]]));
  for (const { file, seconds } of covering.toSorted((a, b) => a.seconds - b.seconds)) {
    const run = await runFile(file, mutated, Math.ceil(20 + 3 * seconds) * 1000);
    if (hasFailed(run)) return run;
  }
  return undefined;
}

/**
 * Prints the summary and exits, which also kills any running test and deletes the compiled files.
 * @param {string} [interruption]
 */
function finish(interruption) {
  const { tried, noticed } = counts;
  const percentage = tried === 0 ? "" : ` (${Math.round((100 * noticed) / tried)} %)`;
  const suffix = interruption === undefined ? "" : `; cut short by ${interruption}`;
  console.log(`\n${noticed} of ${tried} changes noticed${percentage}, seed ${seed}${suffix}`);
  process.exit(interruption === undefined ? 0 : 1);
}

function readCommandLine() {
  const { values, positionals: paths } = parse();
  if (values.help) {
    console.log(usage);
    process.exit(0);
  }
  if (paths.length === 0) exitWithUsage("expected a folder, such as packages/bitcoin/ledger");
  const testPaths =
    values.tests ?? paths.map((path) => (path.endsWith(".ts") ? dirname(path) : path));
  const missing = [...paths, ...testPaths].find((path) => !existsSync(path));
  if (missing !== undefined) exitWithUsage(`${missing} does not exist`);
  const allTests = values.tests ? [] : testFiles(join(root, "packages"));
  const displaced = paths.flatMap((path) => selectDisplacedTests(relative(root, path), allTests));
  const tests = [...new Set([...testPaths.flatMap(testFiles), ...displaced])];
  if (tests.length === 0) exitWithUsage(`no tests in ${testPaths.join(", ")}; pass --tests`);
  /**
   * @param {"seed" | "count" | "minutes"} name
   * @param {number} min
   * @param {number} max
   */
  const integer = (name, min, max) => {
    const value = /^\d+$/.test(values[name]) ? Number(values[name]) : Number.NaN;
    if (value >= min && value <= max) return value;
    return exitWithUsage(`--${name} must be an integer from ${min} to ${max}`);
  };
  return {
    sources: [...new Set(paths.flatMap((path) => filesIn(path, ".ts")))]
      .filter((file) => !/\.(test|d)\.ts$|\/(testing|gen)\//.test(file))
      .map((file) => ({ file, text: readFileSync(join(root, file), "utf8") })),
    tests,
    seed: integer("seed", 0, 2 ** 32),
    count: integer("count", 1, 10_000),
    minutes: integer("minutes", 1, 1440),
  };
}

function parse() {
  const options = /** @type {const} */ ({
    seed: { type: "string", default: "1" },
    count: { type: "string", default: "26" },
    minutes: { type: "string", default: "20" },
    tests: { type: "string", multiple: true },
    help: { type: "boolean", short: "h" },
  });
  try {
    return parseArgs({ options, allowPositionals: true });
  } catch (error) {
    return exitWithUsage(/** @type {Error} */ (error).message);
  }
}

/**
 * @param {string} problem
 * @returns {never}
 */
function exitWithUsage(problem) {
  console.error(`mutants: ${problem}\n\n${usage}`);
  process.exit(2);
}
