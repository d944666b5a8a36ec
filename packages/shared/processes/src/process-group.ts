import { type ChildProcess, spawn } from "node:child_process";
import type { Readable } from "node:stream";
import { createSystemRandom } from "@leaderlab/clock";
import { createRealClock } from "@leaderlab/clock/real";
import { LineSplitter } from "@leaderlab/files/streams";
import { requirePosix } from "@leaderlab/files/system";
import { explainSpawnError } from "./explain-spawn-error.ts";
import {
  findDetachedDescendants,
  type ProcessInfo,
  readCpuWaitMs,
  readProcess,
  stillExists,
} from "./process-tree.ts";

/** How a process ended: with an exit code, or by a signal. */
export interface ExitStatus {
  readonly code: number | null;
  readonly signal: NodeJS.Signals | null;
}

/** Options of `ProcessGroup.start`. */
export interface ProcessGroupOptions {
  readonly command: readonly string[];
  readonly env: Readonly<Record<string, string | undefined>>;
  /** The working directory. Default: that of this process. */
  readonly cwd?: string | undefined;
  /** The account to run as, which only root can choose. Default: the current one. */
  readonly user?: { readonly uid: number; readonly gid: number } | undefined;
  /** Called for each line of output. A line over 64 KiB loses its middle. */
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

/** What a watchdog cleans up, besides the processes on the last line that it was sent. */
interface Leftovers {
  readonly groupId?: number;
  /** Each process that has this environment variable is killed. */
  readonly variable?: string;
  readonly folder?: string;
}

/** Waits for its input to close, and then cleans up. Its arguments are the fields of `Leftovers`. */
const watchdogScript = `while read -r line; do pids=$line; done; for pid in $3 $pids; do kill -KILL "$pid"; done
[ -z "$2" ] || rm -rf -- "$2" || { sleep 1; rm -rf -- "$2"; }
[ -n "$1" ] || exit
for file in $(grep -lz "^$1=" /proc/[0-9]*/environ); do pid=\${file#/proc/}; kill -KILL "\${pid%/*}"; done`;

/** Starts a watchdog that cleans up when this process dies without doing so, such as from SIGKILL. */
export function startWatchdog({ groupId, variable = "", folder = "" }: Leftovers): ChildProcess {
  const group = groupId === undefined ? "" : `-${groupId}`;
  const watchdog = spawn("/bin/sh", ["-c", watchdogScript, "sh", variable, folder, group], {
    detached: true,
    // Don't inherit a parent group's marker variable, or that group's cleanup would kill the watchdog first.
    env: { PATH: process.env["PATH"] },
    stdio: ["pipe", "ignore", "ignore"],
  });
  // The watchdog is only a fallback, so the program can run without it.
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
  readonly #marker: { readonly variable: string; readonly startTime: string };
  readonly #watchdog: ChildProcess;
  #hasExited = false;
  #cpuWaitMs = 0;

  private constructor(child: ChildProcess, variable: string) {
    this.#child = child;
    this.#watchdog = startWatchdog({ groupId: child.pid ?? 0, variable });
    this.#marker = { variable, startTime: readProcess(child.pid ?? 0)?.startTime ?? "0" };
  }

  /** Starts a process. Rejects with a SpawnError if the program does not exist or is not executable. */
  static start({
    command,
    env,
    cwd,
    user,
    onLine,
    onExit,
    onEnd,
  }: ProcessGroupOptions): Promise<ProcessGroup> {
    const [program = "", ...args] = command;
    // The name is unique, so that a group inside another group keeps both markers.
    const variable = `LEADERLAB_GROUP_${Buffer.from(createSystemRandom().nextBytes(8)).toString("hex")}`;
    return new Promise((resolve, reject) => {
      requirePosix("running your program under leaderlab");
      const child = spawn(program, args, {
        ...user,
        cwd,
        detached: true,
        env: { ...env, [variable]: "1" },
        stdio: ["ignore", "pipe", "pipe"],
      });
      child.on("error", (error) => reject(explainSpawnError(program, error, env["PATH"])));
      if (child.pid === undefined) return;
      const group = new ProcessGroup(child, variable);
      const pipes = [child.stdout, child.stderr];
      readLines(child.stdout, (line) => onLine(line, "stdout"));
      readLines(child.stderr, (line) => onLine(line, "stderr"));
      const drained = Promise.all(
        pipes.map((pipe) => new Promise((done) => pipe.once("close", done))),
      );
      child.once("exit", (code, signal) => {
        onExit?.();
        group.#watchdog.kill("SIGKILL");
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

  get pid(): number {
    return this.#child.pid ?? 0;
  }

  /** The descendants outside the group that have been signalled. */
  get detached(): readonly ProcessInfo[] {
    return [...this.#detached.values()];
  }

  /** Returns how long the process has waited for a processor since the previous call, in milliseconds. */
  takeCpuWaitMs(): number {
    const previousMs = this.#cpuWaitMs;
    this.#cpuWaitMs = Math.max(previousMs, readCpuWaitMs(this.#child.pid ?? 0));
    return this.#cpuWaitMs - previousMs;
  }

  /** Sends a signal to the process and its descendants. Does nothing after it has exited. */
  signal(name: NodeJS.Signals): void {
    const { pid } = this.#child;
    if (pid === undefined || this.#hasExited) return;
    // The search can take a while, so a freeze comes first. Any other signal could end the parents that it follows.
    const isPause = name === "SIGSTOP" || name === "SIGCONT";
    if (isPause) sendSignal(-pid, name);
    if (name !== "SIGCONT")
      for (const info of findDetachedDescendants(pid, this.#marker))
        this.#detached.set(info.pid, info);
    if (!isPause) sendSignal(-pid, name);
    // Detached children do not get SIGTERM, because their graceful shutdown is up to the program.
    if (!["SIGKILL", "SIGSTOP", "SIGCONT"].includes(name)) return;
    const pids = this.detached.filter(stillExists).map((info) => info.pid);
    // A paused child cannot notice that its parent has died, and Postgres's children overwrite the marker.
    if (isPause) this.#watchdog.stdin?.write(`${name === "SIGSTOP" ? pids.join(" ") : ""}\n`);
    for (const detachedPid of pids) sendSignal(detachedPid, name);
  }
}

function sendSignal(pid: number, name: NodeJS.Signals): void {
  try {
    process.kill(pid, name);
  } catch {
    // The process has already exited.
  }
}

/** An overlong line keeps its end, because a work marker often follows output that has no newline, such as progress dots. */
function readLines(stream: Readable, onLine: (line: string) => void): void {
  const lines = new LineSplitter(onLine, undefined, { keepEnd: true, splitOnCarriageReturn: true });
  stream.on("data", (chunk: Buffer) => lines.push(chunk));
  // A broken pipe ends the output like any other close.
  stream.on("error", () => {});
  stream.on("close", () => lines.end());
}
