// Parses the command line of run-tests.mjs.
import { existsSync } from "node:fs";
import { parseArgs } from "node:util";
import { isSlow, selectFiles } from "./find-files.mjs";
import { suiteLists } from "./suites.mjs";

/** How long a file may go without starting or finishing a test. */
const defaultTimeoutSeconds = { quick: 60, slow: 300 };

const usage = `Usage: node scripts/run-tests.mjs [flags] FOLDER|FILE ...
       node scripts/run-tests.mjs [flags] --suites ${Object.keys(suiteLists).join("|")}

  --quick            Run only the files that belong to \`npm test\`.
  --slow             Run only the files that belong to \`npm run test:wide\`.
  --except PATH      Leave out a file or folder; may be repeated.
  --test-name-pattern REGEX
                     Run only the tests whose name matches, as node --test does; may be repeated.
  --suites NAME      Run the gate or an area of \`.ci/run\`, without installing its tools.
  --concurrency N    Run N processes at a time. Default: 2, and more while a core is idle.
  --timeout SECONDS  Fail a file in which no test starts or ends for this long.
                     Default: ${defaultTimeoutSeconds.quick} for a quick file, and ${defaultTimeoutSeconds.slow} for a slow one.
  --skips FILE       The skips that LEADERLAB_REQUIRE_PARTS=1 accepts; any other then fails.
                     Default: test/expected-skips.json.
  --cache FOLDER     Store each file's pass there, and reuse it until an input of the file changes.
  --force            With --cache, run every file, and replace what is stored.
  --list             Print the selected files instead of running them.

A single file is shown with each of its tests, and with what it logs.
Exit code 0: passed; 1: a test failed, or none passed; 2: bad input.`;

const flags = /** @type {const} */ ({
  quick: { type: "boolean" },
  slow: { type: "boolean" },
  except: { type: "string", multiple: true },
  suites: { type: "string" },
  concurrency: { type: "string" },
  timeout: { type: "string" },
  "test-name-pattern": { type: "string", multiple: true },
  skips: { type: "string" },
  cache: { type: "string" },
  force: { type: "boolean" },
  list: { type: "boolean" },
  help: { type: "boolean", short: "h" },
});

/** Returns the selected suites and the options of the run. Exits with code 2 on bad input. */
export function parseRunnerOptions(args = process.argv.slice(2)) {
  const { values, positionals: paths } = parse(args);
  if (values.help) {
    console.log(usage);
    process.exit(0);
  }
  /** @param {"concurrency" | "timeout"} name */
  const positive = (name) =>
    /^[1-9]\d{0,4}$/.test(values[name] ?? "")
      ? Number(values[name])
      : exitWithUsage(`--${name} must be an integer from 1 to 99999`);
  const timeoutSeconds = values.timeout === undefined ? undefined : positive("timeout");
  if (values.cache !== undefined && values["test-name-pattern"] !== undefined)
    exitWithUsage("--cache stores the passes of whole files, so remove --test-name-pattern");
  return {
    suites:
      values.suites === undefined ? [selectSuite(paths, values)] : getSuites(values.suites, paths),
    concurrency: values.concurrency === undefined ? undefined : positive("concurrency"),
    /** @param {string[]} files The files that share one process. */
    getTimeoutMs: (files) =>
      1000 * (timeoutSeconds ?? defaultTimeoutSeconds[files.some(isSlow) ? "slow" : "quick"]),
    namePatterns: values["test-name-pattern"] ?? [],
    expectedSkipsFile: values.skips,
    cacheFolder: values.cache,
    isForced: values.force === true,
    listOnly: values.list === true,
  };
}

/**
 * @param {string[]} paths
 * @param {{ except?: string[], quick?: boolean, slow?: boolean }} values
 * @returns {import("./suites.mjs").Suite}
 */
function selectSuite(paths, { except = [], quick, slow }) {
  if (paths.length === 0)
    exitWithUsage("expected a folder or a file, such as packages/election/core");
  const missing = [...paths, ...except].find((path) => !existsSync(path));
  if (missing !== undefined) exitWithUsage(`${missing} does not exist`);
  const files = selectFiles(paths, except).filter((file) => !(isSlow(file) ? quick : slow));
  if (files.length === 0) exitWithUsage(`no matching *.test.ts under ${paths.join(" ")}`);
  return { name: "", files, env: {} };
}

/**
 * @param {string} name
 * @param {string[]} paths
 */
function getSuites(name, paths) {
  if (paths.length > 0) exitWithUsage("--suites takes no folders or files");
  const [, list] = Object.entries(suiteLists).find(([key]) => key === name) ?? [];
  return list?.listSuites() ?? exitWithUsage(`there is no list of suites called ${name}`);
}

/** @param {string[]} args */
function parse(args) {
  try {
    return parseArgs({ args, options: flags, allowPositionals: true });
  } catch (error) {
    return exitWithUsage(/** @type {Error} */ (error).message);
  }
}

/**
 * @param {string} problem
 * @returns {never}
 */
function exitWithUsage(problem) {
  console.error(`run-tests: ${problem}\n\n${usage}`);
  process.exit(2);
}
