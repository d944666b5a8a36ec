// Runs turbo without telemetry or update checks: `node scripts/turbo.mjs TASK ... [turbo's flags]`.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { availableParallelism } from "node:os";
import { delimiter, dirname, join } from "node:path";
import { createInterface } from "node:readline";
import { stripVTControlCharacters } from "node:util";
import { root } from "./install.mjs";

/**
 * Runs turbo's tasks, passes each line of output to `onLine`, and resolves with an exit code. It is
 * 0 only if there were tasks, and all have finished. turbo's own exit code cannot tell, because it is 0 after SIGTERM.
 * @param {string[]} args
 * @param {(line: string) => void} onLine
 * @param {NodeJS.ProcessEnv} taskEnv Variables that replace those of this process.
 * @returns {Promise<number>}
 */
export async function runTurbo(args, onLine, taskEnv = {}) {
  const child = spawnTurbo(args, ["ignore", "pipe", "pipe"], taskEnv);
  let isComplete = false;
  let isInterrupted = false;
  for (const input of [child.stdout, child.stderr]) {
    if (input === null) continue;
    createInterface({ input }).on("line", (text) => {
      const line = stripVTControlCharacters(text);
      isComplete ||= /^ *Tasks: +([1-9]\d*) successful, \1 total$/.test(line);
      isInterrupted ||= /^\W*Shutting down Turborepo/.test(line);
      onLine(line);
    });
  }
  const [code] = await once(child, "close");
  return code || (isComplete && !isInterrupted ? 0 : 1);
}

/**
 * Reruns a task in the terminal after every edit, and resolves with turbo's exit code.
 * @param {string} task
 * @returns {Promise<number>}
 */
export async function watchTask(task) {
  const [code] = await once(spawnTurbo(["watch", task, "--log-prefix=none"], "inherit"), "close");
  return code ?? 1;
}

/**
 * @param {string[]} args
 * @param {import("node:child_process").StdioOptions} stdio
 * @param {NodeJS.ProcessEnv} taskEnv
 */
function spawnTurbo(args, stdio, taskEnv = {}) {
  const env = {
    // The TypeScript compiler is a Go program that runs for a second or two, so frequent garbage
    // collection is wasted work.
    GOGC: "400",
    // Each task runs several processes, so on a large machine memory would run out before cores do.
    TURBO_CONCURRENCY: String(Math.min(8, Math.max(2, availableParallelism()))),
    ...process.env,
    ...taskEnv,
    // Tasks run on the same Node as this script, and test results are cached per Node version.
    PATH: [dirname(process.execPath), process.env["PATH"]].join(delimiter),
    TURBO_NODE_VERSION: process.version,
    TURBO_TELEMETRY_DISABLED: "1",
    TURBO_NO_UPDATE_NOTIFIER: "1",
    npm_config_loglevel: "silent",
    npm_config_update_notifier: "false",
  };
  const turbo = join(root, "node_modules", "turbo", "bin", "turbo");
  return spawn(process.execPath, [turbo, ...args], { cwd: root, env, stdio });
}

/**
 * Runs a task, or restores its files from the cache. Prints its output only if it fails.
 * @param {string} task
 */
export async function runTurboQuietly(task) {
  /** @type {string[]} */
  const output = [];
  const exitCode = await runTurbo(["run", task, "--output-logs=errors-only"], (line) =>
    output.push(line),
  );
  if (exitCode !== 0) console.error(output.join("\n"));
  return exitCode;
}

if (import.meta.main) {
  const args = process.argv.slice(2);
  if (!args.some((arg) => arg.startsWith("--output-logs"))) args.push("--output-logs=new-only");
  process.exitCode = await runTurbo(["run", ...args], console.log);
}
