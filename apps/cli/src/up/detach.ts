import { spawn } from "node:child_process";
import type { LogFile } from "@leaderlab/lab-core";
import { CommandError } from "@leaderlab/options";
import { createCommandMasker } from "@leaderlab/secrets";
import { getStderrColumns } from "../terminal/stderr-columns.ts";
import type { ExitStatus, Terminal } from "../terminal/terminal.ts";
import { wrapColumns } from "../terminal/wrap-columns.ts";
import { upFlags } from "./up-flags.ts";
import type { UpOptions } from "./up-options.ts";

/** Set in the process that `up --detach` starts, which gets the same flags. */
const detachedVariable = "LEADERLAB_DETACHED";
const startTimeoutMs = 300_000;

/** What the lab has printed up to the moment when it is ready. */
type Output = readonly (readonly [stream: "out" | "err", text: string])[];

/** Runs a lab. It calls `onReady` after its banner, with the file for all later output. */
export type RunLab = (terminal: Terminal, onReady: (file: LogFile) => void) => Promise<ExitStatus>;

/** Runs a lab in a background process. In the foreground, it returns once that lab is ready. */
export function runDetached(
  options: UpOptions,
  terminal: Terminal,
  run: RunLab,
): Promise<ExitStatus> {
  const isBackground = terminal.env[detachedVariable] === "1" && process.send !== undefined;
  return isBackground ? runInBackground(terminal, run) : startBackground(options, terminal);
}

/** Starts the background process. If it ends before it is ready, its output and exit code are ours. */
function startBackground({ givenFlags }: UpOptions, terminal: Terminal): Promise<ExitStatus> {
  const flags = [...givenFlags].flatMap(([name, values]) => {
    const isToggle = upFlags[name as keyof typeof upFlags].placeholder === undefined;
    return values.map((value) => (isToggle ? `--${name}` : `--${name}=${value}`));
  });
  const args = [...process.execArgv, process.argv[1] ?? "", "up", ...flags];
  const child = spawn(process.execPath, args, {
    detached: true,
    windowsHide: true,
    env: {
      ...terminal.env,
      [detachedVariable]: "1",
      COLUMNS: String(terminal.columns ?? ""),
    },
    stdio: ["ignore", "pipe", "pipe", "ipc"],
  });
  child.stdout?.setEncoding("utf8").on("data", terminal.out);
  child.stderr
    ?.setEncoding("utf8")
    .on("data", (text) => terminal.err(wrapColumns(text, getStderrColumns(terminal))));
  return new Promise((resolve, reject) => {
    let problem: string | undefined;
    const abort = (reason: string) => {
      child.kill(problem === undefined ? "SIGTERM" : "SIGKILL");
      problem = reason;
    };
    terminal.onSignal((signal) => abort(`the start was interrupted by ${signal}`));
    const timer = terminal.clock.setTimer(startTimeoutMs, () =>
      abort(
        `the lab was not ready after ${startTimeoutMs / 1000} s. Start it without --detach to see why.`,
      ),
    );
    child.on("error", reject);
    child.once("message", (output) => {
      if (problem !== undefined) return;
      timer.cancel();
      for (const [stream, text] of output as Output) terminal[stream](text);
      resolve({ code: 0 });
    });
    child.on("close", (code, signal) => {
      timer.cancel();
      if (problem === undefined && code) resolve({ code });
      else reject(new CommandError(problem ?? `the lab was stopped (${signal ?? "exit code 0"})`));
    });
  });
}

/** Holds back the lab's output until it is ready, hands that to the foreground, and logs the rest. */
async function runInBackground(terminal: Terminal, run: RunLab): Promise<ExitStatus> {
  const output: Output[number][] = [];
  let log: LogFile | undefined;
  const mask = createCommandMasker(process.argv);
  const print = (stream: "out" | "err") => (text: string) =>
    log === undefined ? void output.push([stream, mask(text)]) : log.write(mask(text));
  const logError = (error: unknown) =>
    log?.write(mask(`leaderlab up: ${error instanceof Error ? error.message : error}\n`));
  const onReady = (file: LogFile) => {
    log = file;
    for (const [, text] of output) file.write(text);
    // If the foreground process is gone, there is nobody left to tell.
    process.send?.(output.splice(0), () => {});
    process.on("uncaughtExceptionMonitor", logError).on("unhandledRejection", logError);
  };
  try {
    const columns = Number(terminal.env["COLUMNS"]) || undefined;
    return await run({ ...terminal, columns, out: print("out"), err: print("err") }, onReady);
  } catch (error) {
    logError(error);
    throw error;
  } finally {
    for (const [stream, text] of output) terminal[stream](text);
  }
}
