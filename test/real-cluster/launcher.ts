import { mkdirSync } from "node:fs";
import { Launcher, LndProgram, type LndProgramOptions } from "@leaderlab/real-lnd/programs";
import { programs } from "./programs.ts";
import { clock } from "./wait-for.ts";

/** Creates a folder, and a launcher whose programs end with it, even if this process is killed. */
export function createLauncher(folder: string): Launcher & AsyncDisposable {
  mkdirSync(folder);
  const launcher = new Launcher({ clock, folder, env: process.env });
  return Object.assign(launcher, { [Symbol.asyncDispose]: () => launcher.close() });
}

/** One run of the lnd under test, with its whole log. */
export interface LndRun {
  readonly name: string;
  readonly hasEnded: boolean;
  readonly output: string;
  readonly ended: Promise<{ readonly code: number }>;
  /** Sends a signal, and waits for lnd to exit. */
  kill(signal: NodeJS.Signals): Promise<void>;
}

/** Starts the lnd under test. */
export async function launchLnd(
  launcher: Launcher,
  options: Omit<LndProgramOptions, "command">,
  flags: readonly string[],
): Promise<LndRun> {
  const lines: string[] = [];
  const command = [programs.lnd, ...flags];
  const onLog = (line: string) => void lines.push(line);
  const lnd = await LndProgram.launch(launcher, { ...options, command, onLog });
  let hasEnded = false;
  let error = "";
  const ended = lnd.exited.then((exit) => {
    [hasEnded, error] = [true, exit.message ?? ""];
    return exit;
  });
  return {
    name: options.name,
    ended,
    get hasEnded() {
      return hasEnded;
    },
    get output() {
      return [...lines, error].join("\n");
    },
    async kill(signal) {
      lnd.signal(signal);
      await ended;
    },
  };
}
