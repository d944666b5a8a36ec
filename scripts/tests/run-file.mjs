// Runs one compiled test file in its own process.
import { spawn } from "node:child_process";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import { root } from "../install.mjs";
import { compiledName } from "./compile-tests.mjs";

/**
 * @typedef {object} TestResult
 * @property {string} name
 * @property {number} nesting 0 for a top-level test.
 * @property {boolean} isPassed
 * @property {boolean} isSuite
 * @property {boolean} isSkipped
 * @property {string | undefined} reason Why it was skipped.
 * @property {number} ms
 * @property {number} cpuSeconds The CPU time so far of the process, and on Linux of its ended children.
 * @property {string | undefined} error
 */

/**
 * @typedef {object} FileRun
 * @property {string} file
 * @property {TestResult[]} results
 * @property {string} output The end of stdout and stderr.
 * @property {number} seconds
 * @property {number} cpuSeconds
 * @property {string | undefined} problem A failure that no test reported.
 * @property {boolean} [hasTimedOut] Whether the process was killed because no test started or ended in time.
 * @property {string} [diagnosis] Whether the file also fails in a process of its own.
 * @property {import("./suites.mjs").Suite} [suite]
 */

const reporter = new URL("./reporter.mjs", import.meta.url).href;
const ownProcess = fileURLToPath(new URL("./own-process.mjs", import.meta.url));
/** Tests are short-lived, so V8 should collect garbage less often. */
const v8Flags = ["--min-semi-space-size=16"];
/** On Windows, the children of a Node process die with it instead. */
const hasProcessGroups = process.platform !== "win32";
/** How many characters of a test file's output are kept. Older output is dropped. */
const maxOutputLength = 64 * 1024;

/**
 * Creates a run without results. `problem` is the reason if the file could not be run.
 * @param {string} file
 * @param {string} [problem]
 * @returns {FileRun}
 */
export function createEmptyRun(file, problem) {
  return { file, results: [], output: "", seconds: 0, cpuSeconds: 0, problem };
}

/**
 * Runs a test file, and kills it if no test starts or ends within the timeout. Resolves when the
 * process has exited, with its test results, its output, and any failure that no test reported.
 * @param {string} file
 * @param {string} folder
 * @param {number} timeoutMs
 * @param {NodeJS.ProcessEnv} env
 * @param {string[]} namePatterns The values of node:test's `--test-name-pattern`.
 */
export async function runFile(file, folder, timeoutMs, env = {}, namePatterns = []) {
  const flags = namePatterns.map((pattern) => `--test-name-pattern=${pattern}`);
  const script = [...flags, ownProcess, join(folder, compiledName(file))];
  const run = await runProcess(file, script, timeoutMs, env);
  if (run.results.length === 0 && flags.length === 0) run.problem ??= "has no tests";
  return run;
}

/**
 * Like `runFile`, for any script with its arguments. `file` is the name shown in the output.
 * @param {string} file
 * @param {string[]} script
 * @param {number} timeoutMs
 * @param {NodeJS.ProcessEnv} env
 */
export async function runProcess(file, script, timeoutMs, env = {}) {
  const startMs = performance.now();
  const child = spawn(
    process.execPath,
    [...v8Flags, `--test-reporter=${reporter}`, "--test-reporter-destination=stdout", ...script],
    {
      cwd: root,
      // Tests compare the output of child processes, which must not depend on the user's terminal.
      env: { ...process.env, FORCE_COLOR: undefined, NO_COLOR: undefined, ...env },
      stdio: ["ignore", "pipe", "pipe", "pipe"],
      detached: hasProcessGroups,
    },
  );
  const run = createEmptyRun(file, undefined);
  const running = new Set();
  let unfinished = 0;
  for (const stream of [child.stdout, child.stderr]) {
    stream?.setEncoding("utf8").on("data", (text) => {
      run.output = (run.output + text).slice(-maxOutputLength);
    });
  }
  const reports = /** @type {import("node:stream").Readable} */ (child.stdio[3]);
  createInterface({ input: reports }).on("line", (line) => {
    timer.refresh();
    const message = JSON.parse(line);
    if (message.type === "start") running.add(message.name);
    if (message.type === "finish") running.delete(message.name);
    if (message.type === "end") {
      run.cpuSeconds = message.cpuSeconds;
      unfinished = message.unfinished;
    }
    if (message.type !== "result") return;
    running.delete(message.name);
    run.results.push(message);
  });
  const killGroup = () => {
    try {
      if (!hasProcessGroups) child.kill();
      else if (child.pid !== undefined) process.kill(-child.pid, "SIGKILL");
    } catch {
      // The process group has already exited.
    }
  };
  process.once("exit", killGroup);
  const timer = setTimeout(() => {
    const names = [...running].map((name) => `"${name}"`).join(" and ");
    const during = names === "" ? "while loading, in a hook, or after its tests" : `in ${names}`;
    run.problem = `hung for ${timeoutMs / 1000} s ${during}`;
    run.hasTimedOut = true;
    killGroup();
  }, timeoutMs);
  child.once("exit", () => setTimeout(killGroup, 1000).unref());
  const [code, signal] = await new Promise((resolve, reject) => {
    child.once("error", reject);
    child.once("close", (...status) => resolve(status));
  });
  clearTimeout(timer);
  process.off("exit", killGroup);
  killGroup();
  run.seconds = (performance.now() - startMs) / 1000;
  // Exit code 1 is expected if a test failed. Any other non-zero exit is a failure of the file.
  const expectedCode = run.results.some(({ isPassed }) => !isPassed) ? 1 : 0;
  if (code !== 0 && code !== expectedCode) {
    run.problem ??= `exited with ${signal ?? `exit code ${code}`}`;
  } else if (unfinished > 0) {
    run.problem ??= "exited before its tests finished";
  }
  return run;
}
