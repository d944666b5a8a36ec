import { type ChildProcess, spawn } from "node:child_process";
import type { ProbeRun } from "@leaderlab/check-model";
import type { Clock } from "@leaderlab/clock";
import { startWatchdog } from "@leaderlab/processes";

export interface BoundedCommand {
  readonly clock: Clock;
  readonly argv: readonly [string, ...string[]];
  readonly cwd: string;
  /** The complete environment. Nothing is inherited. */
  readonly env: Readonly<Record<string, string>>;
  readonly limitMs: number;
  readonly signal?: AbortSignal;
}

const maxOutputChars = 1000;
/** Output beyond this is not read, so the command blocks until its timeout, as in a container. */
const maxReadBytes = 16 * 1024 * 1024;
/** How long to wait for remaining output, since another process may still hold the pipe open. */
const drainTimeoutMs = 200;

/**
 * Runs a command in its own process group, and kills the whole group when it exits, times out or is
 * aborted, or when this process is killed.
 */
export function runCommand(command: BoundedCommand): Promise<Omit<ProbeRun, "variant">> {
  const { clock, argv, cwd, env, limitMs, signal } = command;
  const [program, ...args] = argv;
  const startMs = clock.now();
  return new Promise((resolve, reject) => {
    const child = spawn(program, args, {
      cwd,
      env,
      detached: true,
      stdio: ["ignore", "pipe", "pipe"],
    });
    const watchdog = child.pid === undefined ? undefined : startWatchdog({ groupId: child.pid });
    const output = collectOutput(child);
    let hasTimedOut = false;
    const abort = () => killGroup(child);
    const timer = clock.setTimer(limitMs, () => {
      hasTimedOut = true;
      killGroup(child);
    });
    signal?.addEventListener("abort", abort, { once: true });
    if (signal?.aborted) abort();
    const settle = (exitCode: number | null, text: string) => {
      timer.cancel();
      signal?.removeEventListener("abort", abort);
      if (signal?.aborted) return reject(signal.reason as Error);
      const durationMs = clock.now() - startMs;
      const outcome = hasTimedOut ? "timeout" : exitCode === 0 ? "success" : "failure";
      resolve({ outcome, exitCode: hasTimedOut ? null : exitCode, durationMs, output: text });
    };
    child.once("error", (error: NodeJS.ErrnoException) => {
      if (child.pid !== undefined) return;
      const reason = error.code === "ENOENT" ? "not found" : error.message;
      settle(null, `${program}: ${reason}`);
    });
    child.once("exit", (code) => {
      timer.cancel();
      killGroup(child);
      watchdog?.kill("SIGKILL");
      const drainTimer = clock.setTimer(drainTimeoutMs, () => {
        child.stdout?.destroy();
        child.stderr?.destroy();
      });
      child.once("close", () => {
        drainTimer.cancel();
        settle(code, output());
      });
    });
  });
}

function killGroup({ pid }: ChildProcess): void {
  if (pid === undefined) return;
  try {
    process.kill(-pid, "SIGKILL");
  } catch {
    // The group has already exited.
  }
}

function collectOutput({ stdout, stderr }: ChildProcess): () => string {
  const chunks: Buffer[] = [];
  let keptBytes = 0;
  let readBytes = 0;
  for (const stream of [stdout, stderr]) {
    stream?.on("data", (bytes: Buffer) => {
      readBytes += bytes.length;
      if (readBytes > maxReadBytes) stream.pause();
      if (keptBytes >= maxOutputChars * 4) return;
      chunks.push(bytes);
      keptBytes += bytes.length;
    });
    stream?.on("error", () => {});
  }
  return () => printable(Buffer.concat(chunks).toString("utf8").trim().slice(0, maxOutputChars));
}

function printable(text: string): string {
  return text.replace(/(?![\t\n])[\p{Cc}\p{Cs}\ufffe\uffff]/gu, "\ufffd");
}
