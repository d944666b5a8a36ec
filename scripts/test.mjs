// `npm test` installs and builds what is missing, then lets turbo lint and typecheck the repository,
// and test each package whose inputs have changed since it last passed. `--force` ignores the cache.
// `npm test -- FOLDER|FILE ...` runs only those tests, and `--wide` only the slow ones.
import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { build } from "./build.mjs";
import { ensureInstalled, requireNode, root } from "./install.mjs";
import { isSlow, testFiles } from "./tests/find-files.mjs";
import { formatMark } from "./tests/print-run.mjs";
import { clearSummaries, readTaskResults } from "./tests/task-results.mjs";
import { runTurbo } from "./turbo.mjs";

const tasks = ["lint", "typecheck", "test", "test:root"];

requireNode();
const args = process.argv.slice(2);
ensureInstalled();
await build();
if (args.every((arg) => arg === "--force")) {
  process.exitCode = await runAllTasks();
} else {
  const runnerArgs = args.flatMap((arg) => (arg === "--wide" ? ["--slow", root] : [arg]));
  const runner = join(root, "scripts", "run-tests.mjs");
  const { status } = spawnSync(process.execPath, [runner, ...runnerArgs], { stdio: "inherit" });
  process.exitCode = status ?? 1;
}

/** @type {(id: string, isPassed: boolean, counts?: string) => void} */
function printTask(id, isPassed, counts = "") {
  const name = id.replace(/^(@leaderlab\/|\/\/[#:])|[#:]test$/g, "");
  console.log(`${formatMark(isPassed)} ${name.padEnd(16)} ${counts}`.trimEnd());
}

/** Runs the tasks, prints a line for each and then the failures, and returns the exit code. */
async function runAllTasks() {
  clearSummaries();
  /** @type {string[]} */
  const turboMessages = [];
  const output = ["--output-logs=full", "--log-order=stream", "--log-prefix=task"];
  const flags = ["--continue", "--summarize", ...output, ...args];
  const status = await runTurbo([...tasks, ...flags], (line) => {
    const [, id, text = ""] = /^((?:@leaderlab|\/)\/\S+): ?(.*)/.exec(line) ?? [];
    const [, passed, failed] = /^(\d+) passed, (\d+) failed, \d+ skipped$/.exec(text) ?? [];
    if (id === undefined) turboMessages.push(line);
    else if (passed) printTask(id, passed !== "0" && failed === "0", text.replace(/, 0 \w+/g, ""));
  });
  const results = readTaskResults();
  for (const { id, hasFailed, hasCounts } of results) if (!hasCounts) printTask(id, !hasFailed);
  const failedTasks = results.filter(({ hasFailed }) => hasFailed);
  for (const { id, failures } of failedTasks) console.log(`\n${id} failed:\n${failures}\n`);
  // If turbo itself failed or was interrupted, no task reports it.
  if (status !== 0 && failedTasks.length === 0) console.log(turboMessages.join("\n"));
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
  const failed = Math.max(sum("failed"), status === 0 ? 0 : 1);
  console.log(`${sum("passed")} passed, ${failed} failed, ${sum("skipped")} skipped`);
  return failed === 0 && sum("passed") > 0 ? 0 : 1;
}
