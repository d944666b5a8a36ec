// `npm test` installs and builds what is missing, then lets turbo lint and typecheck the repository,
// and test each package whose inputs have changed since it last passed. `--force` ignores the cache.
// `npm test -- FOLDER|FILE ...` runs only those tests, and `--wide` only the slow ones.
import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { build } from "./build.mjs";
import { ensureInstalled, requireNode, root } from "./install.mjs";
import { isSlow, testFiles } from "./tests/find-files.mjs";
import { describeQuarantine, readQuarantine } from "./tests/quarantine.mjs";
import { clearSummaries, readTaskResults } from "./tests/task-results.mjs";
import { runTurbo } from "./turbo.mjs";

const tasks = ["lint", "typecheck:node", "typecheck:web", "test", "test:root"];

requireNode();
const args = process.argv.slice(2);
ensureInstalled();
await build();
if (args.every((arg) => arg === "--force")) {
  process.exitCode = runAllTasks();
} else {
  const runnerArgs = args.flatMap((arg) => (arg === "--wide" ? ["--slow", root] : [arg]));
  const runner = join(root, "scripts", "run-tests.mjs");
  const { status } = spawnSync(process.execPath, [runner, ...runnerArgs], { stdio: "inherit" });
  process.exitCode = status ?? 1;
}

/** Runs the tasks, prints one summary for all of them, and returns the exit code. */
function runAllTasks() {
  clearSummaries();
  const output = ["--output-logs=new-only", "--log-order=grouped", "--log-prefix=none"];
  const { status } = runTurbo([...tasks, "--continue", "--summarize", ...output, ...args]);
  const results = readTaskResults();
  const failedTasks = results.filter(({ hasFailed }) => hasFailed);
  for (const { id, failures } of failedTasks) console.log(`\n${id} failed:\n${failures}`);
  /** @param {"passed" | "failed" | "skipped"} field */
  const sum = (field, items = results) => items.reduce((total, result) => total + result[field], 0);
  const fromCache = sum(
    "passed",
    results.filter(({ isCached }) => isCached),
  );
  if (fromCache > 0) {
    console.log(
      `${fromCache} results came from the cache. Rerun them with \`npm test -- --force\`.`,
    );
  }
  const slowCount = testFiles(root).filter(isSlow).length;
  console.log(`Skipped ${slowCount} slow test files. Run them with \`npm run test:wide\`.`);
  console.log(describeQuarantine(readQuarantine()));
  // If turbo itself failed or was interrupted, no task reports it.
  const failed = Math.max(sum("failed"), status === 0 ? 0 : 1);
  console.log(`${sum("passed")} passed, ${failed} failed, ${sum("skipped")} skipped`);
  return failed === 0 && sum("passed") > 0 ? 0 : 1;
}
