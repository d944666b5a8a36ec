// Parses the command line of fresh-seeds.mjs.
import { existsSync } from "node:fs";
import { parseArgs } from "node:util";
import { parseDuration } from "@leaderlab/clock";
import { root } from "../install.mjs";
import { isRandomized, testFiles } from "./find-files.mjs";

const usage = `Usage: npm run test:seeds -- [flags] [FOLDER|FILE ...]

Runs the randomized tests with fresh seeds, and gives each file an equal share of the time. A
failure prints the command that reproduces it. A file is dropped after its third failure.

  --for DURATION   Start no run after this long, such as 90s or 1h. Default: 10m.
  --concurrency N  Run N files at a time. Default: 2.
  --list           Print the files instead of running them.

Exit code 0: passed; 1: a run failed, or none passed; 2: bad input.`;

const flags = /** @type {const} */ ({
  for: { type: "string", default: "10m" },
  concurrency: { type: "string", default: "2" },
  list: { type: "boolean" },
  help: { type: "boolean", short: "h" },
});

/** Returns the selected files and the options of the run. Exits with code 2 on bad input. */
export function parseFreshSeedsOptions() {
  const { values, positionals } = parse();
  if (values.help) {
    console.log(usage);
    process.exit(0);
  }
  const durationMs = parseDuration(values.for);
  if (!durationMs) exitWithUsage("--for must be a duration with a unit, such as 90s or 1h");
  if (!/^[1-9]\d?$/.test(values.concurrency)) {
    exitWithUsage("--concurrency must be an integer from 1 to 99");
  }
  const paths = positionals.length > 0 ? positionals : [root];
  const missing = paths.find((path) => !existsSync(path));
  if (missing !== undefined) exitWithUsage(`${missing} does not exist`);
  const files = [...new Set(paths.flatMap(testFiles))].filter(isRandomized);
  if (files.length === 0) exitWithUsage(`no randomized tests under ${paths.join(" ")}`);
  const concurrency = Number(values.concurrency);
  return { files, durationMs, concurrency, listOnly: values.list === true };
}

function parse() {
  try {
    return parseArgs({ options: flags, allowPositionals: true });
  } catch (error) {
    return exitWithUsage(/** @type {Error} */ (error).message);
  }
}

/**
 * @param {string} problem
 * @returns {never}
 */
function exitWithUsage(problem) {
  console.error(`test:seeds: ${problem}\n\n${usage}`);
  process.exit(2);
}
