import { createFakeTerminal, type FakeTerminalOptions } from "@leaderlab/lncli/testing";
import { runCommand } from "../run-command.ts";
import type { ExitStatus, Terminal } from "../terminal/terminal.ts";

/** A command's exit status and output. */
export interface Outcome {
  readonly ending: ExitStatus;
  readonly stdout: string;
  readonly stderr: string;
  readonly seen: string;
}

/** Runs `leaderlab …` to completion in a fake terminal. */
export async function runAt(
  argv: readonly string[],
  options: FakeTerminalOptions = {},
): Promise<Outcome> {
  const terminal = createFakeTerminal(options);
  const ending = await runCommand(argv, terminal);
  const { stdout, stderr, seen } = terminal;
  return { ending, stdout, stderr, seen };
}

/**
 * Starts `leaderlab …` in a fake terminal. Call `exit` on the result to run the process's exit
 * callbacks.
 */
export function startAt(argv: readonly string[], overrides: Partial<Terminal> = {}) {
  const terminal = createFakeTerminal();
  const exitListeners: (() => void)[] = [];
  const onExit = (listener: () => void) => void exitListeners.push(listener);
  const ended = runCommand(argv, { ...terminal, onExit, ...overrides });
  return {
    terminal,
    ended,
    /** Waits until standard output contains `text`. Rejects if the command ends first. */
    async shows(text: string): Promise<void> {
      await Promise.race([terminal.shows(text), ended]);
      if (!terminal.stdout.includes(text)) throw new Error(`no "${text}" in:\n${terminal.seen}`);
    },
    /** Presses Ctrl-C. */
    interrupt(): Promise<ExitStatus> {
      terminal.signal("SIGINT");
      return ended;
    },
    exit(): void {
      for (const listener of exitListeners.splice(0)) listener();
    },
  };
}
