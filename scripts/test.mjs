// `npm test` installs what is missing, and reruns what has changed since it last passed.
import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { ensureInstalled, root } from "./install.mjs";
import { linkSelf } from "./link-self.mjs";
import { isSlow, needsBuild, testFiles } from "./tests/find-files.mjs";
import { findNearestTests, markTested } from "./tests/nearest-tests.mjs";
import { runTasks } from "./tests/run-tasks.mjs";
import { parseRunnerOptions } from "./tests/runner-options.mjs";
import { runTurboQuietly, watchTask } from "./turbo.mjs";

const usage = `Usage: npm test                       Rerun what your edits affect.
       npm test -- --watch            Do that again after every edit.
       npm test -- --force            Ignore the cache.
       npm test -- FOLDER|FILE ...    Run only these tests; see node scripts/run-tests.mjs --help.`;

/** The packages' tests come first, because the other tasks rerun after almost any edit. */
const stages = [["test"], ["lint", "typecheck", "test:root"]];

const args = process.argv.slice(2);
if (args.includes("--help") || args.includes("-h")) {
  console.log(usage);
} else if (args.length > 1 && args.some((arg) => arg === "--watch" || arg === "--force")) {
  console.error(`--watch and --force take no other arguments.\n\n${usage}`);
  process.exitCode = 2;
} else {
  ensureInstalled();
  // The link is part of the build, but turbo's cache does not restore it.
  linkSelf();
  process.exitCode = await run();
}

function run() {
  if (args.length === 0) return runAffected();
  if (args[0] === "--force") return runStages(args);
  if (args[0] === "--watch") return watchTask("//#test:once");
  return runSelected(args.flatMap((arg) => (arg === "--wide" ? ["--slow", root] : [arg])));
}

/** Stops early if a test next to an edit fails. Like the functions below, returns the exit code. */
function runAffected() {
  const nearest = findNearestTests();
  if (nearest.length > 0) {
    console.log("Running the tests next to your edits. The rest follows if they pass.");
    if (runFiles(nearest) !== 0) return 1;
    console.log("\nRunning everything else that your edits affect.");
  }
  return runStages([]);
}

/** @param {string[]} runnerArgs */
async function runSelected(runnerArgs) {
  const { suites } = parseRunnerOptions(runnerArgs);
  const isBuildNeeded = suites.some(({ files }) => files.some(needsBuild));
  if (isBuildNeeded && (await runTurboQuietly("build")) !== 0) return 1;
  return runFiles(runnerArgs);
}

/** @param {string[]} runnerArgs */
function runFiles(runnerArgs) {
  const runner = join(root, "scripts", "run-tests.mjs");
  return spawnSync(process.execPath, [runner, ...runnerArgs], { stdio: "inherit" }).status ?? 1;
}

/** @param {string[]} turboFlags */
async function runStages(turboFlags) {
  markTested();
  const results = [];
  for (const tasks of stages) {
    const stage = await runTasks([...tasks, ...turboFlags]);
    results.push(...stage.results);
    if (stage.isAborted) {
      printSummary(results);
      console.log("The run was aborted, so these counts are incomplete.");
      return 1;
    }
  }
  return printSummary(results);
}

/** @param {Awaited<ReturnType<typeof runTasks>>["results"]} results */
function printSummary(results) {
  for (const { id, hasFailed, failures } of results)
    if (hasFailed) console.log(`\n${id} failed:\n${failures}\n`);
  /** @param {"passed" | "failed" | "skipped"} field */
  const sum = (field, items = results) => items.reduce((total, result) => total + result[field], 0);
  const cached = results.filter(({ isCached }) => isCached);
  const fromCache = sum("passed", cached);
  if (fromCache > 0) {
    console.log(
      `${fromCache} results came from the cache. Rerun them with \`npm test -- --force\`.`,
    );
  }
  const slowCount = testFiles(root).filter(isSlow).length;
  console.log(`Skipped ${slowCount} slow test files. Run them with \`npm run test:wide\`.`);
  console.log(`${sum("passed")} passed, ${sum("failed")} failed, ${sum("skipped")} skipped`);
  return sum("failed") === 0 && sum("passed") > 0 ? 0 : 1;
}
