import { isWorkSignal } from "../model/copy-event.ts";
import type { PlannedFault } from "../model/race-fault.ts";
import type { Harness } from "./harness.ts";

/** An election takes a few round trips. A program that needs longer than this may be timing out on each attempt. */
const maxElectionMs = 4000;

/**
 * Returns a predicate that tells when to remove the latency that the copies start with: shortly after the first one
 * works, or as soon as the latency seems to keep them from working. Call it regularly.
 */
export function watchStartup(
  { copies, record }: Harness,
  { lastsMs }: PlannedFault,
  startTimeoutMs: number,
): () => boolean {
  // The program must have most of its start timeout left for an election without latency.
  const patienceMs = Math.min(maxElectionMs, startTimeoutMs / 3);
  let firstRequestMs: number | undefined;
  return () => {
    const firstWork = record.events.find(isWorkSignal);
    if (firstWork !== undefined) return record.nowMs >= firstWork.atMs + lastsMs;
    if (!copies.some(({ traffic }) => traffic.bytes > 0)) return false;
    firstRequestMs ??= record.nowMs;
    // Some programs exit when a request times out.
    return (
      record.nowMs >= firstRequestMs + patienceMs || copies.every(({ failures }) => failures > 0)
    );
  };
}
