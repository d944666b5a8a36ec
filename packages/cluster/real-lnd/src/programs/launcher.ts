import type { ChildProcess } from "node:child_process";
import { mkdirSync } from "node:fs";
import { constants } from "node:os";
import { join } from "node:path";
import { type Clock, ignoreTimeout, poll, withTimeout } from "@leaderlab/clock";
import { ProcessGroup, type ProcessGroupOptions, startWatchdog } from "@leaderlab/processes";
import { RealRunError } from "./real-run-error.ts";
import { retryDelayMs, startTimeoutMs } from "./wait.ts";

/** Environment variables. */
export type Environment = ProcessGroupOptions["env"];

export interface LauncherOptions {
  readonly clock: Clock;
  readonly env: Environment;
  /** The run's temporary folder. It is removed if this process is killed before `close`. */
  readonly folder: string;
  readonly onLog?: ((program: string, line: string) => void) | undefined;
  /** Called when a program with a log has started. It returns the function to call at its exit. */
  readonly trackProcess?: ((pid: number) => () => void) | undefined;
}

export interface LaunchOptions
  extends Partial<Pick<ProcessGroupOptions, "env" | "cwd" | "user" | "onLine">> {
  /** The name of the log that receives the output, such as `lnd-1`. Default: it is not logged. */
  readonly log?: string;
  readonly command: readonly string[];
  /** The signal that ends the program when the run is over. Default: SIGKILL. */
  readonly closeSignal?: NodeJS.Signals;
}

/** A running program. */
export interface Program {
  readonly pid: number;
  /** Resolves with the exit code, or 128 plus the signal's number, after the last line of output. */
  readonly exited: Promise<number>;
  readonly hasExited: boolean;
  /** The most recent lines of output. */
  readonly lines: readonly string[];
  signal(name: NodeJS.Signals): void;
}

const maxLogLines = 200;
const maxLineLength = 2000;
/** How long a program may take to obey its `closeSignal`. */
const closeTimeoutMs = 1000;
/** These variables would configure etcd, Postgres or a simulated lnd behind the run's back. */
const droppedVariables = /^(ETCD_|PG|XDG_|LEADERLAB_LND_USAGE$|LEADERLAB_LND_VERSION$)/;

/** Starts the programs of one run, keeps the ends of their logs, and ends them all. */
export class Launcher {
  /** The last lines of each log, across restarts. */
  readonly logs: Record<string, string[]> = {};
  readonly clock: Clock;
  readonly #options: LauncherOptions;
  readonly #running = new Map<Program, NodeJS.Signals>();
  /** The programs' `HOME`. lnd and btcd ask the system for the user's, so they also get every path as a flag. */
  readonly #home: string;
  readonly #watchdog: ChildProcess;
  #isClosed = false;

  constructor(options: LauncherOptions) {
    this.#options = options;
    this.clock = options.clock;
    this.#home = join(options.folder, "_home");
    mkdirSync(this.#home, { mode: 0o700 });
    this.#watchdog = startWatchdog({ folder: options.folder });
  }

  /** Starts a program. Rejects with a RealRunError if it cannot be executed or the run is over. */
  async launch(options: LaunchOptions): Promise<Program> {
    const { log, onLine, closeSignal = "SIGKILL", ...spawnOptions } = options;
    if (this.#isClosed) throw new RealRunError("the run is over");
    const inherited = Object.entries(this.#options.env).filter(
      ([name]) => !droppedVariables.test(name),
    );
    const lines: string[] = [];
    let onExited = (_code: number) => {};
    const group = await ProcessGroup.start({
      ...spawnOptions,
      env: { ...Object.fromEntries(inherited), HOME: this.#home, ...options.env },
      onLine: (line, from) => {
        appendLine(lines, line);
        if (log !== undefined) this.#log(log, line);
        onLine?.(line, from);
      },
      onEnd: ({ code, signal }) => onExited(code ?? 128 + constants.signals[signal ?? "SIGKILL"]),
    }).catch((error: Error) => {
      throw new RealRunError(error.message);
    });
    const untrack = log === undefined ? undefined : this.#options.trackProcess?.(group.pid);
    const program = {
      pid: group.pid,
      lines,
      hasExited: false,
      signal: (name: NodeJS.Signals) => group.signal(name),
      exited: new Promise<number>((resolve) => {
        onExited = (code) => {
          untrack?.();
          program.hasExited = true;
          this.#running.delete(program);
          this.#updateWatchdog();
          resolve(code);
        };
      }),
    };
    this.#running.set(program, closeSignal);
    this.#updateWatchdog();
    if (this.#isClosed) group.signal("SIGKILL");
    return program;
  }

  /** Runs a command to its end and returns its output. Rejects with a RealRunError if it fails. */
  async run(options: LaunchOptions): Promise<readonly string[]> {
    const program = await this.launch(options);
    const code = await withTimeout(this.#options.clock, startTimeoutMs, program.exited).catch(
      ignoreTimeout,
    );
    if (code === 0) return program.lines;
    program.signal("SIGKILL");
    const problem = code === undefined ? "did not finish" : `exited with code ${code}`;
    throw toFailure(`\`${options.command.join(" ")}\` ${problem}`, program);
  }

  /** Waits until a program is ready. Rejects with a RealRunError if it exits or takes too long. */
  async awaitReady(
    name: string,
    program: Program,
    isReady: () => boolean | Promise<boolean>,
  ): Promise<void> {
    const isDone = () => program.hasExited || isReady();
    const options = { timeoutMs: startTimeoutMs, intervalMs: retryDelayMs };
    const isInTime = await poll(this.#options.clock, isDone, options);
    if (!isInTime || program.hasExited) throw toFailure(`${name} did not start`, program);
  }

  /** Ends every program, including paused ones, and refuses to start more. */
  async close(): Promise<void> {
    this.#isClosed = true;
    await Promise.all(
      [...this.#running].map(async ([program, signal]) => {
        program.signal(signal);
        if (signal !== "SIGKILL") program.signal("SIGCONT");
        await withTimeout(this.#options.clock, closeTimeoutMs, program.exited).catch(ignoreTimeout);
        program.signal("SIGKILL");
        await program.exited;
      }),
    );
    this.#watchdog.kill("SIGKILL");
  }

  /** The watchdog kills the programs first, because a running one could write to the folder again. */
  #updateWatchdog(): void {
    this.#watchdog.stdin?.write(`${[...this.#running.keys()].map(({ pid }) => pid).join(" ")}\n`);
  }

  #log(name: string, line: string): void {
    this.logs[name] ??= [];
    appendLine(this.logs[name], line);
    this.#options.onLog?.(name, line);
  }
}

/** Returns an error that quotes the end of a program's output. */
export function toFailure(problem: string, { lines }: Pick<Program, "lines">): RealRunError {
  // A usage text or a stack trace follows the line that names the cause.
  const cause = lines.findIndex((line) =>
    /^(flag provided but not|invalid value|panic:)/.test(line),
  );
  const quoted = cause < 0 ? lines.filter(Boolean).slice(-3) : lines.slice(cause, cause + 1);
  const output = quoted.map((line) => `\n  ${line.slice(0, 400)}`).join("");
  return new RealRunError(`${problem}. ${output ? `It printed:${output}` : "It printed nothing."}`);
}

function appendLine(lines: string[], line: string): void {
  if (lines.push(line.slice(0, maxLineLength)) > maxLogLines) lines.shift();
}
