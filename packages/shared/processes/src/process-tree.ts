import { readdirSync, readFileSync } from "node:fs";
import { type Clock, poll } from "@leaderlab/clock";

const reapTimeoutMs = 3000;
const pollIntervalMs = 20;

/** A process in /proc. Process IDs are reused, so the start time is part of its identity. */
export interface ProcessInfo {
  readonly pid: number;
  readonly parentPid: number;
  readonly groupId: number;
  readonly startTime: string;
}

/**
 * Returns the descendants of a process group's leader that have left the group, for example with `setsid`. A daemon
 * whose parent has exited is found by `marker`, an environment variable that it has inherited. This needs /proc, so it
 * returns nothing on macOS.
 */
export function findDetachedDescendants(
  groupId: number,
  marker?: { readonly variable: string; readonly startTime: string },
): readonly ProcessInfo[] {
  const processes = listIds("/proc").flatMap((pid) => readProcess(pid) ?? []);
  const isMarked = ({ pid, startTime }: ProcessInfo) =>
    marker !== undefined &&
    Number(startTime) >= Number(marker.startTime) &&
    readProcFile(pid, "environ").includes(`${marker.variable}=`);
  const tree = new Set(processes.filter((info) => info.groupId === groupId || isMarked(info)));
  // A Set's iterator also visits the members that are added along the way.
  for (const parent of tree) {
    for (const info of processes) if (info.parentPid === parent.pid) tree.add(info);
  }
  return [...tree].filter((info) => info.groupId !== groupId);
}

/** Returns true if the process ID still belongs to the same process. */
export function stillExists({ pid, startTime }: ProcessInfo): boolean {
  return readProcess(pid)?.startTime === startTime;
}

/** Waits up to 3 s for killed processes to disappear. Orphans remain as zombies until init reaps them. */
export async function waitUntilGone(
  processes: readonly ProcessInfo[],
  clock: Clock,
): Promise<void> {
  const areGone = () => !processes.some(stillExists);
  await poll(clock, areGone, { timeoutMs: reapTimeoutMs, intervalMs: pollIntervalMs });
}

/** Returns how long a process's main thread has waited for a processor in total, in milliseconds. It is 0 without /proc. */
export function readCpuWaitMs(pid: number): number {
  return parseCpuWaitMs(readProcFile(pid, "schedstat"));
}

/** Returns the same total for each of a process's threads, by thread ID. It is empty without /proc. */
export function readThreadCpuWaitsMs(pid: number): ReadonlyMap<number, number> {
  const threads = listIds(`/proc/${pid}/task`);
  return new Map(
    threads.map((id) => [id, parseCpuWaitMs(readProcFile(pid, `task/${id}/schedstat`))]),
  );
}

function parseCpuWaitMs(schedstat: string): number {
  return Number(schedstat.split(" ")[1] ?? 0) / 1e6;
}

function readProcFile(pid: number, name: string): string {
  try {
    return readFileSync(`/proc/${pid}/${name}`, "latin1");
  } catch {
    return "";
  }
}

function listIds(folder: string): readonly number[] {
  try {
    return readdirSync(folder).map(Number).filter(Number.isInteger);
  } catch {
    return [];
  }
}

/** Returns undefined if there is no such process. */
export function readProcess(pid: number): ProcessInfo | undefined {
  try {
    // The fields follow the command name, which is in parentheses and may contain anything. See proc_pid_stat(5).
    const fields = readFileSync(`/proc/${pid}/stat`, "latin1")
      .replace(/^.*\) /s, "")
      .split(" ");
    const [, parentPid, groupId] = fields;
    return {
      pid,
      parentPid: Number(parentPid),
      groupId: Number(groupId),
      startTime: fields[19] ?? "",
    };
  } catch {
    return undefined;
  }
}
