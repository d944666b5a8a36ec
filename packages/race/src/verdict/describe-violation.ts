import type { PlayedFault } from "../model/race-fault.ts";
import type { Violation } from "./violations.ts";

/** Describes a violation, as in `copy-1 and copy-3 both work`. */
export function describeMoment({ kind, copies, job }: Violation): string {
  const subject = `${formatList(copies)} ${copies.length === 2 ? "both" : "all"}`;
  if (kind === "two") return `${subject} work`;
  if (kind === "duplicate") return `${subject} run job ${JSON.stringify(job)}`;
  if (kind === "oldToken") {
    const [stale, newest] = copies;
    return `${stale} works with an older token than ${newest === stale ? "before" : newest}`;
  }
  return `no copy works, although ${formatList(copies)} can reach etcd`;
}

/**
 * Returns the fault that most likely caused a violation. Among the earlier faults, it
 * prefers the latest fault on the copy that should have stopped, and falls back to the latest fault.
 */
export function causeOf(
  { copies, fromMs }: Violation,
  faults: readonly PlayedFault[],
): PlayedFault | undefined {
  const earlierFaults = faults.filter((fault) => fault.fromMs <= fromMs);
  return earlierFaults.findLast(({ target }) => target === copies[0]) ?? earlierFaults.at(-1);
}

function formatList(names: readonly string[]): string {
  return names.length < 2 ? names.join("") : `${names.slice(0, -1).join(", ")} and ${names.at(-1)}`;
}
