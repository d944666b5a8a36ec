import { createSystemRandom } from "@leaderlab/clock";
import { createRealClock } from "@leaderlab/clock/real";
import type { ExitStatus, ShutdownSignal, Terminal } from "./terminal.ts";
import { createTerminalInput } from "./terminal-input.ts";
import { processKeys } from "./terminal-keys.ts";
import { createTextOutput } from "./text-output.ts";

const shutdownSignals: readonly ShutdownSignal[] = ["SIGINT", "SIGTERM", "SIGHUP"];

/** How long to wait for pending output to be flushed after a signal. */
const flushTimeoutMs = 300;

/** The Terminal implementation for the real process. */
export interface ProcessTerminal extends Terminal {
  /**
   * Exits once all output is flushed, or shortly after a signal. If output could not be written, a
   * successful exit becomes `failureCode`.
   */
  finish(exitStatus: ExitStatus, failureCode: number): void;
}

/** Creates the terminal that owns this process's streams, signal handlers and exit. */
export function createProcessTerminal(): ProcessTerminal {
  const clock = createRealClock();
  const { stdout, stderr } = process;
  const err = createTextOutput(stderr, () => {});
  const reportProblem = (problem: string) => err.write(`leaderlab: ${problem}\n`);
  const out = createTextOutput(stdout, reportProblem);
  const exitListeners: (() => void)[] = [];
  let wasSignaled = false;
  process.on("exit", () => runAll(exitListeners, reportProblem));
  const end = (exitStatus: ExitStatus) => {
    if ("code" in exitStatus) process.exit(exitStatus.code);
    runAll(exitListeners, reportProblem);
    process.removeAllListeners(exitStatus.signal);
    process.kill(process.pid, exitStatus.signal);
  };
  return {
    clock,
    startedMs: clock.now(),
    // The default, Web Crypto, takes about 5 ms to load.
    random: createSystemRandom((into) =>
      process.getBuiltinModule("node:crypto").randomFillSync(into),
    ),
    env: process.env,
    hasColor: stdout.isTTY === true && !process.env["NO_COLOR"],
    isStdoutTty: stdout.isTTY === true,
    isStderrTty: stderr.isTTY === true,
    columns: stdout.columns || undefined,
    input: createTerminalInput(
      () => process.stdin,
      () => process.kill(process.pid, "SIGINT"),
    ),
    keys: processKeys(),
    out: out.write,
    err: err.write,
    onSignal: (listener) => {
      for (const stream of [stdout, stderr]) setNonBlocking(stream);
      for (const signal of shutdownSignals) {
        process.on(signal, () => {
          wasSignaled = true;
          listener(signal);
        });
      }
    },
    onExit: (listener) => exitListeners.push(listener),
    end,
    finish: (exitStatus, failureCode) => {
      const exit = () => {
        const hasLostOutput =
          out.problem !== undefined && "code" in exitStatus && exitStatus.code === 0;
        end(hasLostOutput ? { code: failureCode } : exitStatus);
      };
      if (wasSignaled) clock.setTimer(flushTimeoutMs, exit);
      // Restore the default handlers, so that a signal still ends a process that is blocked on its
      // reader.
      else for (const signal of shutdownSignals) process.removeAllListeners(signal);
      out.whenFlushed(() => err.whenFlushed(exit));
    },
  };
}

/**
 * Makes writes to a TTY non-blocking. Otherwise a terminal that is paused with Ctrl-S blocks the
 * event loop, and signal handlers never run.
 */
function setNonBlocking(stream: NodeJS.WriteStream): void {
  const { _handle: handle } = stream as {
    readonly _handle?: { readonly setBlocking?: (isBlocking: boolean) => void };
  };
  if (stream.isTTY) handle?.setBlocking?.(false);
}

/**
 * Runs and removes the exit callbacks. Errors are caught so that later callbacks can still kill
 * child processes.
 */
function runAll(callbacks: (() => void)[], onProblem: (problem: string) => void): void {
  for (const callback of callbacks.splice(0)) {
    try {
      callback();
    } catch (error) {
      onProblem(`cleanup failed: ${(error as Error).message}`);
    }
  }
}
