import { createFakeTerminal, type FakeTerminalOptions } from "@leaderlab/lncli/testing";
import { runCommand } from "../run-command.ts";
import type { Ending, Terminal } from "../terminal/terminal.ts";

export {
  createFakeTerminal,
  type FakeTerminal,
  type FakeTerminalOptions,
} from "@leaderlab/lncli/testing";

/** How a command ended, and what it wrote. */
export interface Outcome {
  readonly ending: Ending;
  readonly stdout: string;
  readonly stderr: string;
  readonly seen: string;
}

/** Runs `leaderlab …` at a fake terminal, from its command line to its exit. */
export async function runAt(
  argv: readonly string[],
  options: FakeTerminalOptions = {},
): Promise<Outcome> {
  const terminal = createFakeTerminal(options);
  const ending = await runCommand(argv, terminal);
  const { stdout, stderr, seen } = terminal;
  return { ending, stdout, stderr, seen };
}

/** Starts `leaderlab …` at a fake terminal with these parts. `exit` does what the end of the process does. */
export function startAt(argv: readonly string[], parts: Partial<Terminal> = {}) {
  const terminal = createFakeTerminal();
  const exitListeners: (() => void)[] = [];
  const onExit = (listener: () => void) => void exitListeners.push(listener);
  const ended = runCommand(argv, { ...terminal, onExit, ...parts });
  return {
    terminal,
    ended,
    /** Resolves when standard output has this text; rejects when the command ends without it. */
    async shows(text: string): Promise<void> {
      await Promise.race([terminal.shows(text), ended]);
      if (!terminal.stdout.includes(text)) throw new Error(`no "${text}" in:\n${terminal.seen}`);
    },
    /** Presses Ctrl-C. */
    interrupt(): Promise<Ending> {
      terminal.signal("SIGINT");
      return ended;
    },
    exit(): void {
      for (const listener of exitListeners.splice(0)) listener();
    },
  };
}
