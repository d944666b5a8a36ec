import type { PlayedFault } from "../model/race-fault.ts";
import { getServerNames } from "../model/server-names.ts";
import type { Violation } from "./violations.ts";

/** Describes a violation in a race on the built-in etcd, as in `copy-1 and copy-3 both work`. */
export function describeMoment(violation: Violation): string {
  return describeViolation(violation, undefined);
}

/** Describes a violation in a race that may have a backend. */
export function describeViolation(
  { kind, copies, job }: Violation,
  backend: string | undefined,
): string {
  const subject = `${formatList(copies)} ${copies.length === 2 ? "both" : "all"}`;
  if (kind === "two") return `${subject} work`;
  if (kind === "afterFreeze") return `${subject} work after ${copies[0]} wakes up`;
  if (kind === "afterLockLoss") return `${subject} work until ${copies[0]} notices`;
  if (kind === "duplicate") return `${subject} run job ${JSON.stringify(job)}`;
  if (kind === "oldToken") {
    const [stale, newest] = copies;
    return `${stale} works with an older token than ${newest === stale ? "before" : newest}`;
  }
  return `no copy works, although ${formatList(copies)} can reach ${getServerNames(backend).server}`;
}

/**
 * Returns the fault that most likely caused a violation. Among the earlier faults, it
 * prefers a recent fault on the copy that should have stopped, and falls back to the latest fault.
 */
export function causeOf(
  { copies, fromMs }: Violation,
  faults: readonly PlayedFault[],
): PlayedFault | undefined {
  const earlierFaults = faults.filter((fault) => fault.fromMs <= fromMs);
  const isSuspect = (fault: PlayedFault) =>
    fault.target === copies[0] && wasRecentlyActive(fault, fromMs);
  return earlierFaults.findLast(isSuspect) ?? earlierFaults.at(-1);
}

/** The consequences of a fault can start this long after it has been undone. */
const aftermathMs = 2000;

/** Returns true if the fault was active at this time or shortly before. */
export function wasRecentlyActive({ fromMs, toMs }: PlayedFault, atMs: number): boolean {
  return fromMs <= atMs && (toMs === undefined || toMs >= atMs - aftermathMs);
}

function formatList(names: readonly string[]): string {
  return names.length < 2 ? names.join("") : `${names.slice(0, -1).join(", ")} and ${names.at(-1)}`;
}
