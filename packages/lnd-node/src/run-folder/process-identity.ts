import { readFileSync, readlinkSync } from "node:fs";
import { hostname } from "node:os";

/** What identifies a process, even when another one gets its id later. */
export interface ProcessIdentity {
  readonly pid: number;
  readonly host: string;
  /** The boot id of the machine; empty on systems without /proc. */
  readonly boot: string;
  /** The namespace of process ids, since containers have their own; empty as above. */
  readonly pidSpace: string;
  /** The start time, in the kernel's ticks; empty as above. */
  readonly began: string;
}

/** The identity of this process. */
export function ownIdentity(): ProcessIdentity {
  const { pid } = process;
  return { pid, host: hostname(), boot: boot(), pidSpace: pidSpace(), began: beganAt(pid) };
}

/**
 * Whether a process has certainly ended. One on another machine or in another container is unknown, so it counts as
 * running.
 */
export function hasEnded({ pid, host, boot: itsBoot, pidSpace: itsSpace, began }: ProcessIdentity) {
  if (host !== hostname()) return false;
  if (itsBoot !== boot()) return itsBoot !== "" && boot() !== "";
  if (itsSpace !== pidSpace()) return false;
  return !isThere(pid) || beganAt(pid) !== began;
}

function isThere(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch (error) {
    return (error as NodeJS.ErrnoException).code !== "ESRCH";
  }
}

const boot = () => orEmpty(() => readFileSync("/proc/sys/kernel/random/boot_id", "latin1").trim());
const pidSpace = () => orEmpty(() => readlinkSync("/proc/self/ns/pid"));

/** The 22nd field of /proc/PID/stat; the second one, a name in brackets, may contain anything. */
function beganAt(pid: number): string {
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
