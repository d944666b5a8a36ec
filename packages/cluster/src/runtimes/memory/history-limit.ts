import type { Clock } from "@leaderlab/clock";
import type { Etcd } from "@leaderlab/etcd-core";
import type { HistoryUse } from "../cluster-runtime.ts";

/**
 * Compacts etcd's history up to where no client continues any more: a node watches from revisions after that of its own
 * key. To be called whenever etcd's process has ended: otherwise every restart would copy and check all changes since
 * the beginning, and every look at the election would pass all keys that there ever were.
 */
export function createHistoryLimit(
  clock: Clock,
  { keyRevisions, cutOffMs }: HistoryUse,
): (core: Etcd) => void {
  /** What was needed at the end of earlier processes, the oldest first. */
  let marks: { readonly atMs: number; readonly revision: number }[] = [];
  return (core) => {
    const nowMs = clock.now();
    const old = marks.findLast(({ atMs }) => atMs <= nowMs - cutOffMs);
    marks = marks.filter(({ atMs }) => old === undefined || atMs > old.atMs);
    marks.push({ atMs: nowMs, revision: Math.min(core.revision, ...keyRevisions()) });
    const unneeded = (old?.revision ?? 0) - 1;
    if (unneeded > Math.max(0, core.compactRevision)) core.compact(unneeded);
  };
}
