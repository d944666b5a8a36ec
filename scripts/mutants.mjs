// `npm run mutants`: measures how many random one-line changes the tests notice. A change is applied in memory while the
// tests are compiled, so source files are never written. See docs/decisions/0019-mutants-in-memory.md.
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { parseArgs } from "node:util";
import { root } from "./install.mjs";
import { drawMutants } from "./mutants/draw-mutants.mjs";
import { reachedMutants } from "./mutants/reached-mutants.mjs";
import { compile, compileTests } from "./tests/compile-tests.mjs";
import { filesIn, testFiles } from "./tests/find-files.mjs";
import { describeFailures, hasFailed } from "./tests/print-run.mjs";
import { notRun, runFile } from "./tests/run-file.mjs";

const usage = `Usage: npm run mutants -- FOLDER|FILE ... [flags]

  --seed N       Selects the changes. Default: 1.
  --count N      The number of changes. Default: 26.
  --minutes N    Stop after this long, and report what was tried. Default: 20.
  --tests PATH   The tests to run; may be repeated. Default: those in FOLDER, or next to FILE.

Exit code 0: measured; 1: tests fail without a change, or the run was cut short; 2: bad input.`;

const { sources, tests, seed, count, minutes } = readCommandLine();
const mutants = drawMutants(sources, { seed, count });
if (mutants.length === 0) refuse("found no code to change");
// A changed line may delete what it should not, such as the temporary folders of running labs.
const temporary = mkdtempSync(join(tmpdir(), "mutants-"));
process.env.TMPDIR = temporary;
process.once("exit", () => rmSync(temporary, { recursive: true, force: true }));
const tally = { tried: 0, noticed: 0 };
for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"]) process.once(signal, () => finish(signal));
setTimeout(() => finish("--minutes"), minutes * 60_000);

console.log(`Running ${tests.length} test files without a change …`);
const { folder, problems } = await compileTests(tests);
const baselines = [];
for (const file of tests) baselines.push(await runBaseline(file));
for (const mutant of mutants) {
  const { file, line, kind, before, after } = mutant;
  const reaching = baselines.filter(({ reached }) => reached.includes(mutant));
  const failure = await firstFailure(mutant, reaching);
  tally.tried += 1;
  if (failure === undefined) {
    const why = reaching.length === 0 ? ": no test runs this line" : "";
    console.log(`MISSED   ${file}:${line} (${kind})${why}\n  - ${before}\n  + ${after}`);
  } else {
    tally.noticed += 1;
    const how = failure.problem === undefined ? "" : `, which ${failure.problem}`;
    console.log(`noticed  ${file}:${line} (${kind}) by ${failure.file}${how}`);
  }
}
finish();

/** Runs a test file unchanged, to learn how long it takes and which mutants it can notice. */
async function runBaseline(file) {
  const coverageFolder = join(folder, "coverage");
  mkdirSync(coverageFolder);
  const run = problems.has(file)
    ? notRun(file, problems.get(file))
    : await runFile(file, folder, 300_000, { NODE_V8_COVERAGE: coverageFolder });
  if (hasFailed(run)) {
    console.error(`${describeFailures([run])}\nmutants: fix the tests first`);
    process.exit(1);
  }
  const reached = reachedMutants(mutants, { coverageFolder, compiledFolder: folder });
  rmSync(coverageFolder, { recursive: true });
  return { file, seconds: run.seconds, reached };
}

/** Tries the quickest tests first. One that hangs counts as failed. */
async function firstFailure(mutant, reaching) {
  if (reaching.length === 0) return undefined;
  const mutated = join(folder, "mutated");
  rmSync(mutated, { recursive: true, force: true });
  const files = reaching.map(({ file }) => file);
  await compile(files, mutated, new Map([[join(root, mutant.file), mutant.text]]));
  for (const { file, seconds } of reaching.toSorted((one, other) => one.seconds - other.seconds)) {
    const run = await runFile(file, mutated, Math.ceil(20 + 3 * seconds) * 1000);
    if (hasFailed(run)) return run;
  }
  return undefined;
}

/** Exiting also ends a running test and deletes the compiled files. */
function finish(interruption) {
  const { tried, noticed } = tally;
  const share = tried === 0 ? "" : ` (${Math.round((100 * noticed) / tried)} %)`;
  const cut = interruption === undefined ? "" : `; cut short by ${interruption}`;
  console.log(`\n${noticed} of ${tried} changes noticed${share}, seed ${seed}${cut}`);
  process.exit(interruption === undefined ? 0 : 1);
}

function readCommandLine() {
  const { values, positionals: places } = parse();
  if (values.help) {
    console.log(usage);
    process.exit(0);
  }
  if (places.length === 0) refuse("expected a folder, such as packages/ledger");
  const testPlaces =
    values.tests ?? places.map((one) => (one.endsWith(".ts") ? dirname(one) : one));
  const missing = [...places, ...testPlaces].find((place) => !existsSync(place));
  if (missing !== undefined) refuse(`${missing} does not exist`);
  const tests = [...new Set(testPlaces.flatMap(testFiles))];
  if (tests.length === 0) refuse(`no tests in ${testPlaces.join(", ")}; pass --tests`);
  const integer = (name, least, most) => {
    const value = /^\d+$/.test(values[name]) ? Number(values[name]) : Number.NaN;
    if (value >= least && value <= most) return value;
    return refuse(`--${name} must be an integer from ${least} to ${most}`);
  };
  return {
    sources: [...new Set(places.flatMap((place) => filesIn(place, ".ts")))]
      .filter((file) => !/\.(test|d)\.ts$|\/(testing|gen)\//.test(file))
      .map((file) => ({ file, text: readFileSync(join(root, file), "utf8") })),
    tests,
    seed: integer("seed", 0, 2 ** 32),
    count: integer("count", 1, 10_000),
    minutes: integer("minutes", 1, 1440),
  };
}

function parse() {
  const options = {
    seed: { type: "string", default: "1" },
    count: { type: "string", default: "26" },
    minutes: { type: "string", default: "20" },
    tests: { type: "string", multiple: true },
    help: { type: "boolean", short: "h" },
  };
  try {
    return parseArgs({ options, allowPositionals: true });
  } catch (error) {
    return refuse(error.message);
  }
}

function refuse(problem) {
  console.error(`mutants: ${problem}\n\n${usage}`);
  process.exit(2);
}
