// Reads the outcome of each task from turbo's run summary and the tasks' logs. turbo restores the
// log of a cached task, so its tests are counted too.

import { existsSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { stripVTControlCharacters } from "node:util";
import { root } from "../install.mjs";

/**
 * A task in turbo's summary. One that did not run lacks `execution`.
 * @typedef {{ taskId: string, logFile: string, cache: { status: string }, execution?: { exitCode: number } }} Task
 */

const summaries = join(root, ".turbo", "runs");
const countsLine = /^(\d+) passed, (\d+) failed, (\d+) skipped\r?$/gm;

/** Deletes the summaries of earlier runs. */
export function clearSummaries() {
  rmSync(summaries, { recursive: true, force: true });
}

/** Returns a result for each task that ran or came from the cache. */
export function readTaskResults() {
  const [name] = existsSync(summaries) ? readdirSync(summaries) : [];
  if (name === undefined) return [];
  /** @type {{ tasks: Task[] }} */
  const { tasks } = JSON.parse(readFileSync(join(summaries, name), "utf8"));
  return tasks.filter(({ execution }) => execution).map(toResult);
}

/** @param {Task} task */
function toResult({ taskId, logFile, cache, execution }) {
  const path = join(root, logFile);
  const log = existsSync(path) ? stripVTControlCharacters(readFileSync(path, "utf8")) : "";
  const counts = [...log.matchAll(countsLine)].at(-1);
  const [passed = 0, failed = 0, skipped = 0] = counts?.slice(1).map(Number) ?? [];
  const hasFailed = execution?.exitCode !== 0;
  const start = Math.max(0, log.search(/^failed: /m));
  return {
    id: taskId,
    isCached: cache.status === "HIT",
    hasFailed,
    hasCounts: counts !== undefined,
    passed,
    failed: Math.max(failed, hasFailed ? 1 : 0),
    skipped,
    failures: log.slice(start).replace(countsLine, "").trimEnd(),
  };
}
