import { readFileSync, readlinkSync } from "node:fs";
import { hostname } from "node:os";

/** Identifies a process, even if its pid is reused later. */
export interface ProcessIdentity {
  readonly pid: number;
  readonly host: string;
  /** The machine's boot id. Empty on systems without /proc. */
  readonly boot: string;
  /** The pid namespace, which differs between containers. Empty on systems without /proc. */
  readonly pidSpace: string;
  /** The start time in clock ticks since boot. Empty on systems without /proc. */
  readonly began: string;
}

/** Returns the identity of the current process. */
export function currentProcessIdentity(): ProcessIdentity {
  const { pid } = process;
  return {
    pid,
    host: hostname(),
    boot: readBootId(),
    pidSpace: readPidNamespace(),
    began: readStartTime(pid),
  };
}

/**
 * Returns whether a process has definitely exited. A process on another machine or in another
 * container counts as running.
 */
export function hasExited({
  pid,
  host,
  boot: ownerBoot,
  pidSpace: ownerPidSpace,
  began,
}: ProcessIdentity) {
  if (host !== hostname()) return false;
  if (ownerBoot !== readBootId()) return ownerBoot !== "" && readBootId() !== "";
  if (ownerPidSpace !== readPidNamespace()) return false;
  return !isRunning(pid) || readStartTime(pid) !== began;
}

/** Whether a process with this ID exists. */
export function isRunning(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch (error) {
    return (error as NodeJS.ErrnoException).code !== "ESRCH";
  }
}

const readBootId = () =>
  orEmpty(() => readFileSync("/proc/sys/kernel/random/boot_id", "latin1").trim());
const readPidNamespace = () => orEmpty(() => readlinkSync("/proc/self/ns/pid"));

/**
 * Reads the 22nd field of /proc/PID/stat. The second field, a name in parentheses, may contain
 * spaces.
 */
function readStartTime(pid: number): string {
  return orEmpty(() => {
    const stat = readFileSync(`/proc/${pid}/stat`, "latin1");
    return stat.slice(stat.lastIndexOf(")") + 2).split(" ")[19] ?? "";
  });
}

function orEmpty(read: () => string): string {
  try {
    return read();
  } catch {
    return "";
  }
}
