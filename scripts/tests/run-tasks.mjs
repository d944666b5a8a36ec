// Runs turbo's tasks for `npm test`, and prints a line for each instead of its log.
import { runTurbo } from "../turbo.mjs";
import { formatMark } from "./print-run.mjs";
import { clearSummaries, readTaskResults } from "./task-results.mjs";

const outputFlags = [
  "--summarize",
  "--output-logs=full",
  "--log-order=stream",
  "--log-prefix=task",
];

/**
 * Runs the tasks whose inputs have changed since they last passed, and returns all results.
 * @param {string[]} args The tasks, and any of turbo's flags.
 */
export async function runTasks(args) {
  clearSummaries();
  /** @type {string[]} */
  const turboMessages = [];
  const cachedIds = new Set();
  const flags = ["--continue=dependencies-successful", ...outputFlags];
  /** @param {string} line */
  const onLine = (line) => {
    const [, id, text = ""] = /^((?:@leaderlab|\/)\/\S+): ?(.*)/.exec(line) ?? [];
    const [, passed, failed] = /^(\d+) passed, (\d+) failed, \d+ skipped$/.exec(text) ?? [];
    if (id === undefined) turboMessages.push(line);
    else if (text.startsWith("cache hit")) cachedIds.add(id);
    else if (/^✖ \S+\.test\.ts /.test(text)) console.log(text);
    else if (passed && !cachedIds.has(id))
      printTask(id, passed !== "0" && failed === "0", text.replace(/, 0 \w+/g, ""));
  };
  // Extra CA certificates slow down the start of every Node process, and no quick test needs them.
  const env = { NODE_EXTRA_CA_CERTS: undefined };
  const status = await runTurbo(["run", ...args, ...flags], onLine, env);
  const results = readTaskResults();
  for (const { id, hasFailed, hasCounts, isCached } of results)
    if (!hasCounts && !isCached) printTask(id, !hasFailed);
  // If turbo itself failed or was interrupted, no task reports it.
  const isAborted = status !== 0 && !results.some(({ hasFailed }) => hasFailed);
  if (isAborted) console.log(turboMessages.join("\n"));
  return { results, isAborted };
}

/** @type {(id: string, isPassed: boolean, counts?: string) => void} */
function printTask(id, isPassed, counts = "") {
  const name = id.replace(/^(@leaderlab\/|\/\/[#:])|[#:]test$/g, "");
  console.log(`${formatMark(isPassed)} ${name.padEnd(16)} ${counts}`.trimEnd());
}
