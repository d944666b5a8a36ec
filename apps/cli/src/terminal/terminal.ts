import type { Clock, Random } from "@leaderlab/clock";
import type { TerminalInput } from "./terminal-input.ts";
import type { TerminalKeys } from "./terminal-keys.ts";

/** Everything that a command needs from its process, so that tests can replace it. */
export interface Terminal {
  readonly clock: Clock;
  /** When the command started, on `clock`. Time spent installing or building is not included. */
  readonly startedMs: number;
  readonly random: Random;
  readonly env: Readonly<Record<string, string | undefined>>;
  /** Whether standard output is a terminal that supports colour. */
  readonly hasColor: boolean;
  /** Whether standard output is a TTY. Defaults to false. */
  readonly isStdoutTty?: boolean;
  /** Whether standard error is a TTY. Defaults to false. */
  readonly isStderrTty?: boolean;
  /** The width of the terminal. Undefined unless standard output is a TTY. */
  readonly columns?: number | undefined;
  readonly input: TerminalInput;
  /** Key presses. Undefined unless both input and output are a TTY. */
  readonly keys?: TerminalKeys | undefined;
  out(text: string): void;
  err(text: string): void;
  /** Registers a handler for SIGINT, SIGTERM and SIGHUP, which then no longer end the process. */
  onSignal(listener: (signal: ShutdownSignal) => void): void;
  /**
   * Registers a synchronous callback that runs when the process exits for any reason except
   * SIGKILL.
   */
  onExit(listener: () => void): void;
  /** Runs the `onExit` callbacks and exits immediately. Pending output is lost. */
  end(exitStatus: ExitStatus): void;
}

/** The signals that request a shutdown. */
export type ShutdownSignal = "SIGINT" | "SIGTERM" | "SIGHUP";

/** How a command exits: with an exit code, or by re-raising a signal, as etcd does. */
export type ExitStatus = { readonly code: number } | { readonly signal: ShutdownSignal };

/** How long a graceful shutdown may take after a signal. Flushing the output may add 0.3 s. */
export const shutdownTimeoutMs = 1200;

/** Options for forcing an exit when a graceful shutdown hangs. */
export interface ForcedExitOptions {
  /** How the process exits when it is forced to. Defaults to exit code 0. */
  readonly exitStatus?: (signal: ShutdownSignal) => ExitStatus;
  /** Disables the shutdown timeout, so that only a second signal forces an exit. */
  readonly disableTimeout?: boolean;
}

/**
 * Resolves with the first shutdown signal. If the command is still running after `shutdownTimeoutMs`,
 * or a second signal arrives, the process is forced to exit.
 */
export function firstSignal(
  terminal: Terminal,
  options: ForcedExitOptions = {},
): Promise<ShutdownSignal> {
  const { exitStatus = () => ({ code: 0 }), disableTimeout = false } = options;
  return new Promise((resolve) => {
    let wasSignaled = false;
    terminal.onSignal((signal) => {
      const end = () => terminal.end(exitStatus(signal));
      if (wasSignaled) return end();
      wasSignaled = true;
      if (!disableTimeout) terminal.clock.setTimer(shutdownTimeoutMs, end);
      resolve(signal);
    });
  });
}

/** Returns the exit status that re-raises the received signal. */
export const exitBySignal = (signal: ShutdownSignal): ExitStatus => ({ signal });
