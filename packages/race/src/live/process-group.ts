import { type ChildProcess, spawn } from "node:child_process";
import { createRealClock } from "@leaderlab/clock/real";
import { RaceError } from "../model/race-error.ts";
import type { ExitStatus } from "../schedule/harness.ts";
import { findDetachedDescendants, type ProcessInfo, stillExists } from "./process-tree.ts";
import { readLines } from "./read-lines.ts";

/** Options of `ProcessGroup.start`. */
export interface ProcessGroupOptions {
  readonly command: readonly string[];
  readonly env: Readonly<Record<string, string | undefined>>;
  /** Called for each line of output. Lines over 64 KiB are truncated. */
  onLine(line: string, from: "stdout" | "stderr"): void;
  /** Called as soon as the process exits. Its last lines may still follow. */
  onExit?(): void;
  /** Called once, after the process has exited, its children have been killed and its output has been read. */
  onEnd(exitStatus: ExitStatus): void;
}

/** A daemon that escaped the group can hold the pipes open forever, so they are closed this long after the exit. */
const drainTimeoutMs = 1000;

const runningGroups = new Set<ProcessGroup>();

/** Kills every running group. It is synchronous, so that it can run in an `exit` handler. */
export function killAllGroups(): void {
  for (const group of runningGroups) group.signal("SIGKILL");
}

/** Starts a watchdog that kills the group when this process dies without cleaning up, such as from SIGKILL. */
function startWatchdog(groupId: number): ChildProcess {
  const watchdog = spawn("/bin/sh", ["-c", 'read -r _; kill -KILL "-$0"', String(groupId)], {
    detached: true,
    stdio: ["pipe", "ignore", "ignore"],
  });
  // The watchdog is only a fallback, so a race can run without it.
  watchdog.on("error", () => {});
  watchdog.stdin?.on("error", () => {});
  watchdog.unref();
  return watchdog;
}

/**
 * A process in its own process group. Its descendants receive the same signals, and are killed when
 * the process exits.
 */
export class ProcessGroup {
  readonly #child: ChildProcess;
  /** Descendants outside the group. They are tracked here because they cannot be found once their parent has exited. */
  readonly #detached = new Map<number, ProcessInfo>();
  #hasExited = false;

  private constructor(child: ChildProcess) {
    this.#child = child;
  }

  /** Starts a process. Rejects with a RaceError if the program does not exist or is not executable. */
  static start({
    command,
    env,
    onLine,
    onExit,
    onEnd,
  }: ProcessGroupOptions): Promise<ProcessGroup> {
    const [program = "", ...args] = command;
    return new Promise((resolve, reject) => {
      const child = spawn(program, args, {
        detached: true,
        env,
        stdio: ["ignore", "pipe", "pipe"],
      });
      child.on("error", (error) => reject(explainSpawnError(program, error)));
      if (child.pid === undefined) return;
      const group = new ProcessGroup(child);
      const watchdog = startWatchdog(child.pid);
      const pipes = [child.stdout, child.stderr];
      readLines(child.stdout, (line) => onLine(line, "stdout"));
      readLines(child.stderr, (line) => onLine(line, "stderr"));
      const drained = Promise.all(
        pipes.map((pipe) => new Promise((done) => pipe.once("close", done))),
      );
      child.once("exit", (code, signal) => {
        onExit?.();
        watchdog.kill("SIGKILL");
        group.signal("SIGKILL");
        group.#hasExited = true;
        runningGroups.delete(group);
        // The second timer lets pending reads run first, in case the event loop was blocked.
        const clock = createRealClock();
        let timer = clock.setTimer(drainTimeoutMs, () => {
          timer = clock.setTimer(1, () => pipes.map((pipe) => pipe.destroy()));
        });
        void drained.then(() => {
          timer.cancel();
          onEnd({ code, signal });
        });
      });
      runningGroups.add(group);
      resolve(group);
    });
  }

  /** The descendants outside the group that have been signalled. */
  get detached(): readonly ProcessInfo[] {
    return [...this.#detached.values()];
  }

  /** Sends a signal to the process and its descendants. Does nothing after it has exited. */
  signal(name: NodeJS.Signals): void {
    const { pid } = this.#child;
    if (pid === undefined || this.#hasExited) return;
    for (const info of findDetachedDescendants(pid)) this.#detached.set(info.pid, info);
    sendSignal(-pid, name);
    // Detached children do not get SIGTERM, because their graceful shutdown is up to the program.
    if (!["SIGKILL", "SIGSTOP", "SIGCONT"].includes(name)) return;
    for (const info of this.#detached.values()) if (stillExists(info)) sendSignal(info.pid, name);
  }
}

function sendSignal(pid: number, name: NodeJS.Signals): void {
  try {
    process.kill(pid, name);
  } catch {
    // The process has already exited.
  }
}

function explainSpawnError(program: string, error: NodeJS.ErrnoException): Error {
  if (error.code === "ENOENT") {
    return new RaceError(
      `there is no program ${program}: give its path, such as ./worker. If it is a script, check that the interpreter in its #! line exists.`,
    );
  }
  if (error.code !== "EACCES") return error;
  return new RaceError(`${program} is not executable. If it is a script, run chmod +x on it.`);
}
