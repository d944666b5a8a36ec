// Runs one compiled test file in its own process.
import { spawn } from "node:child_process";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { root } from "../install.mjs";
import { compiledName } from "./compile-tests.mjs";

const reporter = new URL("./reporter.mjs", import.meta.url).href;
/** The most that is kept of a test file's own output: its end. */
const maxOutput = 64 * 1024;

/** The error of a file that could not be run. */
export function notRun(file, problem) {
  return { file, results: [], output: "", seconds: 0, cpuSeconds: 0, problem };
}

/**
 * Resolves when the process has ended, on its own or because no test had a result for too long, with the results of its
 * tests, its output, and the reason for a failure that no test reports.
 */
export function runFile(file, folder, timeoutMs, variables = {}) {
  return runProcess(file, [join(folder, compiledName(file))], timeoutMs, variables);
}

/** The same for any script with its arguments; `file` is its name in the output. */
export async function runProcess(file, script, timeoutMs, variables = {}) {
  const began = performance.now();
  const child = spawn(
    process.execPath,
    [`--test-reporter=${reporter}`, "--test-reporter-destination=stdout", ...script],
    {
      cwd: root,
      env: { ...process.env, ...variables },
      stdio: ["ignore", "pipe", "pipe", "pipe"],
      detached: true,
    },
  );
  const run = notRun(file, undefined);
  const running = new Set();
  let unfinished = 0;
  for (const stream of [child.stdout, child.stderr]) {
    stream.setEncoding("utf8").on("data", (text) => {
      run.output = (run.output + text).slice(-maxOutput);
    });
  }
  createInterface({ input: child.stdio[3] }).on("line", (line) => {
    timer.refresh();
    const message = JSON.parse(line);
    if (message.type === "start") running.add(message.name);
    if (message.type === "end") {
      run.cpuSeconds = message.cpuSeconds;
      unfinished = message.unfinished;
    }
    if (message.type !== "result") return;
    if (message.nesting === 0) running.delete(message.name);
    run.results.push(message);
  });
  const killGroup = () => {
    try {
      process.kill(-child.pid, "SIGKILL");
    } catch {
      // The process and its streams have ended.
    }
  };
  process.once("exit", killGroup);
  const timer = setTimeout(() => {
    const during = running.size > 0 ? `, in: ${[...running].join("; ")}` : "";
    run.problem = `had no result for ${timeoutMs / 1000} s${during}`;
    killGroup();
  }, timeoutMs);
  child.once("exit", () => setTimeout(killGroup, 1000).unref());
  const [code, signal] = await new Promise((resolve, reject) => {
    child.once("error", reject);
    child.once("close", (...ended) => resolve(ended));
  });
  clearTimeout(timer);
  process.off("exit", killGroup);
  killGroup();
  run.seconds = (performance.now() - began) / 1000;
  // A failed test explains exit code 1, but nothing else.
  const expectedCode = run.results.some(({ isPassed }) => !isPassed) ? 1 : 0;
  if (code !== 0 && code !== expectedCode) {
    run.problem ??= `ended with ${signal ?? `exit code ${code}`}`;
  } else if (unfinished > 0 || run.results.length === 0) {
    run.problem ??= "ended before its tests did";
  }
  return run;
}
