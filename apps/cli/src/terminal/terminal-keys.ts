import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import type { ReadStream } from "node:tty";
import { isWindows } from "@leaderlab/files/system";

/** Delivers single key presses without waiting for Enter. */
export interface TerminalKeys {
  /**
   * Calls `listener` for each printable key and for Enter ("\r"). Returns a function that stops
   * listening.
   */
  listen(listener: (key: string) => void): () => void;
}

/** Dependencies that tests can replace. */
export interface KeyboardDeps {
  readonly stream: Pick<ReadStream, "on" | "off" | "pause" | "resume" | "setRawMode">;
  /**
   * Whether this process is in the foreground. A background job is suspended if it reads from the
   * terminal.
   */
  isInForeground(): boolean;
  /** Sends a signal to the whole process group, as the terminal would. */
  raise(signal: NodeJS.Signals): void;
  /**
   * Calls `listener` whenever the process resumes after a suspension. Returns a function that
   * unsubscribes.
   */
  onContinue(listener: () => void): () => void;
}

/** Keys that a terminal turns into signals, except in raw mode. */
const signalKeys: { readonly [key: string]: NodeJS.Signals } = {
  "\x03": "SIGINT",
  "\x1a": "SIGTSTP",
  "\x1c": "SIGQUIT",
};

/** Reads key presses in raw mode. Ctrl-C, Ctrl-Z and Ctrl-\ still send their usual signals. */
export function createTerminalKeys(deps: KeyboardDeps): TerminalKeys {
  const { stream, raise } = deps;
  const enterRawMode = () => {
    if (!deps.isInForeground()) return;
    stream.setRawMode(true);
    stream.resume();
  };
  const leaveRawMode = () => {
    stream.setRawMode(false);
    stream.pause();
  };
  return {
    listen(listener) {
      const read = (bytes: Buffer) => {
        const text = bytes.toString("latin1");
        for (const key of text) {
          const signal = signalKeys[key];
          if (signal === "SIGTSTP") leaveRawMode();
          if (signal !== undefined) raise(signal);
        }
        // Several bytes at once are pasted text or an escape sequence, such as an arrow key.
        if (/^[ -~\r]$/.test(text)) listener(text);
      };
      // Reading from a terminal that has hung up fails with EIO. The SIGHUP that follows ends the command.
      stream.on("error", () => {});
      stream.on("data", read);
      const unsubscribe = deps.onContinue(enterRawMode);
      enterRawMode();
      return () => {
        unsubscribe();
        stream.off("data", read);
        if (deps.isInForeground()) leaveRawMode();
      };
    },
  };
}

/** Returns the key reader for this process's terminal, or undefined if it has no TTY or no job control. */
export function processKeys(): TerminalKeys | undefined {
  if (!process.stdout.isTTY || !process.stdin.isTTY || isWindows()) return undefined;
  return createTerminalKeys({
    stream: process.stdin,
    isInForeground,
    raise: (signal) => process.kill(0, signal),
    onContinue(listener) {
      process.on("SIGCONT", listener);
      return () => process.off("SIGCONT", listener);
    },
  });
}

/**
 * Reports whether this process is in the terminal's foreground process group. Returns false if that
 * is unknown.
 */
function isInForeground(): boolean {
  try {
    const [, status = ""] = /^.*\) (.*)$/s.exec(readFileSync("/proc/self/stat", "latin1")) ?? [];
    const [, , group, , , foregroundGroup] = status.split(" ");
    return group === foregroundGroup;
  } catch {
    const { stdout } = spawnSync("ps", ["-o", "stat=", "-p", String(process.pid)], {
      encoding: "utf8",
    });
    return stdout?.includes("+") ?? false;
  }
}
