import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { createInterface } from "node:readline";

/** A process's exit code, or the signal that terminated it. */
export interface Ended {
  readonly code: number | null;
  readonly signal: NodeJS.Signals | null;
}

/**
 * A child process for tests. It captures the output, lets a test wait for a line or for the exit,
 * and is killed on disposal.
 */
export class TestProcess implements AsyncDisposable {
  readonly name: string;
  readonly ended: Promise<Ended>;
  readonly #child: ChildProcess;
  readonly #isGroup: boolean;
  readonly #lines: string[] = [];
  readonly #waiting = new Set<() => void>();
  /** The number of lines that `nextLine` has consumed. */
  #read = 0;
  #end: Ended | undefined;

  constructor(command: readonly [string, ...string[]], options: ProcessOptions = {}) {
    const [program, ...args] = command;
    this.name = options.name ?? program;
    this.#child = spawn(program, args, {
      detached: options.isGroup ?? false,
      stdio: [options.input === undefined ? "ignore" : "pipe", "pipe", "pipe"],
      ...(options.cwd !== undefined && { cwd: options.cwd }),
      env: { ...process.env, ...options.env },
    });
    this.#isGroup = options.isGroup ?? false;
    // Ignore EPIPE. The exit code shows whether the process failed before it read its input.
    this.#child.stdin?.on("error", () => {});
    if (options.input !== "open") this.#child.stdin?.end(options.input);
    const abort = () => void this.kill("SIGKILL");
    options.signal?.addEventListener("abort", abort, { once: true });
    for (const stream of [this.#child.stdout, this.#child.stderr]) {
      if (stream === null) continue;
      createInterface({ input: stream }).on("line", (line) => {
        this.#lines.push(line);
        this.#wake();
      });
    }
    this.ended = once(this.#child, "close").then(([code, signal]) => {
      this.#end = { code, signal };
      options.signal?.removeEventListener("abort", abort);
      this.#wake();
      return this.#end;
    });
  }

  get pid(): number {
    return this.#child.pid ?? -1;
  }

  get hasEnded(): boolean {
    return this.#end !== undefined;
  }

  /** The output so far, with stdout and stderr interleaved. */
  get output(): string {
    return this.#lines.join("\n");
  }

  /** Writes a line to stdin. Requires `input: "open"`. */
  write(line: string): void {
    this.#child.stdin?.write(`${line}\n`);
  }

  /** Waits for the first matching line. Rejects if the process exits without printing one. */
  async line(pattern: RegExp): Promise<string> {
    return this.#lines[await this.#find(pattern, 0)] ?? "";
  }

  /** Like `line`, but starts after the line that this method returned last. */
  async nextLine(pattern: RegExp): Promise<string> {
    const found = await this.#find(pattern, this.#read);
    this.#read = found + 1;
    return this.#lines[found] ?? "";
  }

  async #find(pattern: RegExp, from: number): Promise<number> {
    for (let index = from; ; index++) {
      while (index >= this.#lines.length) {
        if (this.#end !== undefined) {
          throw new Error(`${this.name} ended without ${pattern}; it said:\n${this.output}`);
        }
        await new Promise<void>((resolve) => this.#waiting.add(resolve));
      }
      if (pattern.test(this.#lines[index] ?? "")) return index;
    }
  }

  /** Sends a signal and waits for the process to exit. */
  async kill(signal: NodeJS.Signals = "SIGTERM"): Promise<Ended> {
    if (this.#end === undefined) {
      if (this.#isGroup) process.kill(-this.pid, signal);
      else this.#child.kill(signal);
    }
    return this.ended;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.kill("SIGKILL");
  }

  #wake(): void {
    for (const resolve of this.#waiting) resolve();
    this.#waiting.clear();
  }
}

/** Options for spawning a test process. */
export interface ProcessOptions {
  readonly cwd?: string;
  readonly env?: Readonly<Record<string, string>>;
  /** The text to send to stdin, or "open" to keep stdin open for `write`. Defaults to no input. */
  readonly input?: string;
  readonly name?: string;
  /** Kills the process on abort. Pass the test's signal to kill it when the test times out. */
  readonly signal?: AbortSignal;
  /** Whether signals go to the whole process group, as they do from a terminal. */
  readonly isGroup?: boolean;
}

/** Runs a process to completion. */
export async function runToEnd(
  command: readonly [string, ...string[]],
  options: ProcessOptions = {},
): Promise<Ended & { readonly output: string }> {
  await using child = new TestProcess(command, options);
  return { ...(await child.ended), output: child.output };
}
