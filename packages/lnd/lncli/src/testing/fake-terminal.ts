import { type Clock, createSeededRandom, createVirtualClock } from "@leaderlab/clock";
import type { LncliTerminal } from "../core/lncli-terminal.ts";
import { thisMachine } from "../machine/this-machine.ts";
import { runLncli } from "../run-lncli.ts";

type TerminationSignal = "SIGINT" | "SIGTERM" | "SIGHUP";
type ProcessExit = { readonly code: number } | { readonly signal: TerminationSignal };

export interface FakeTerminalOptions {
  readonly clock?: Clock;
  readonly env?: LncliTerminal["env"];
  /** The lines that the user types, one per prompt. Input ends after the last one. */
  readonly typed?: readonly string[];
  /** Keeps the input open after the last line. */
  readonly waits?: boolean;
  /** Makes the input a pipe instead of a terminal. */
  readonly isPipe?: boolean;
}

/** A terminal that a test types into and reads from. */
export interface FakeTerminal extends LncliTerminal {
  readonly startedMs: number;
  readonly hasColor: false;
  /** Everything written to standard output. */
  readonly stdout: string;
  readonly stderr: string;
  /** The terminal's transcript: both output streams interleaved with the echoed input. */
  readonly seen: string;
  onSignal(listener: (signal: TerminationSignal) => void): void;
  onExit(): void;
  end(ending: ProcessExit): void;
  /** The exit code or signal passed to `end`, if the process was forced to exit early. */
  readonly forced: ProcessExit | undefined;
  /** Sends the process a signal. */
  signal(signal: TerminationSignal): void;
  /** Resolves when standard output contains this text. */
  shows(text: string): Promise<void>;
}

/** Creates a fake terminal. */
export function createFakeTerminal(options: FakeTerminalOptions = {}): FakeTerminal {
  const output = { stdout: "", stderr: "", seen: "" };
  const signalListeners: ((signal: TerminationSignal) => void)[] = [];
  const watchers = new Set<() => void>();
  let forced: ProcessExit | undefined;
  const write = (stream: "stdout" | "stderr", text: string) => {
    output[stream] += text;
    output.seen += text;
    for (const watcher of watchers) watcher();
  };
  return {
    clock: options.clock ?? createVirtualClock(),
    startedMs: 0,
    random: createSeededRandom(1),
    env: options.env ?? {},
    hasColor: false,
    machine: thisMachine,
    input: fakeInput(options, (echo) => {
      output.seen += echo;
    }),
    out: (text) => write("stdout", text),
    err: (text) => write("stderr", text),
    onSignal: (listener) => signalListeners.push(listener),
    onExit: () => {},
    cancelOnSignal: () => {
      const controller = new AbortController();
      signalListeners.push(() => controller.abort());
      return controller.signal;
    },
    end: (ending) => {
      forced ??= ending;
    },
    get forced() {
      return forced;
    },
    get stdout() {
      return output.stdout;
    },
    get stderr() {
      return output.stderr;
    },
    get seen() {
      return output.seen;
    },
    signal: (signal) => {
      for (const listener of signalListeners) listener(signal);
    },
    shows: (text) =>
      new Promise((resolve) => {
        const watcher = () => {
          if (!output.stdout.includes(text)) return;
          watchers.delete(watcher);
          resolve();
        };
        watchers.add(watcher);
        watcher();
      }),
  };
}

function fakeInput(
  options: FakeTerminalOptions,
  echo: (text: string) => void,
): LncliTerminal["input"] {
  const lines = [...(options.typed ?? [])];
  const next = async (signal: AbortSignal | undefined): Promise<string | undefined> => {
    const line = lines.shift();
    if (line !== undefined || options.waits !== true) return line;
    return new Promise((_resolve, reject) => {
      signal?.addEventListener("abort", () => reject(signal.reason), { once: true });
    });
  };
  return {
    isTerminal: options.isPipe !== true,
    readLine: async (signal) => {
      const line = await next(signal);
      if (line === undefined) return Buffer.alloc(0);
      echo(`${line}\n`);
      return Buffer.from(`${line}\n`);
    },
    readHiddenLine: async (signal) => {
      const line = await next(signal);
      return line === undefined ? undefined : Buffer.from(line);
    },
  };
}

/** lncli's exit code and output. */
export interface Outcome {
  readonly ending: { readonly code: number };
  readonly stdout: string;
  readonly stderr: string;
  readonly seen: string;
}

/** Runs lncli in a fake terminal. */
export async function runAt(
  argv: readonly string[],
  options: FakeTerminalOptions = {},
): Promise<Outcome> {
  const terminal = createFakeTerminal(options);
  const code = await runLncli(argv, terminal);
  const { stdout, stderr, seen } = terminal;
  return { ending: { code }, stdout, stderr, seen };
}
