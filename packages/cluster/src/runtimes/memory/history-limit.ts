import type { Clock } from "@leaderlab/clock";
import type { Etcd } from "@leaderlab/etcd-core";
import type { HistoryUse } from "../cluster-runtime.ts";

/**
 * Returns a function that compacts the revisions that no client can still resume from. (A node only
 * watches revisions after its own key's.) Call it whenever etcd stops; otherwise restarts and
 * election queries get slower as the history grows.
 */
export function createHistoryLimit(
  clock: Clock,
  { keyRevisions, cutOffMs }: HistoryUse,
): (core: Etcd) => void {
  /** The oldest revision still needed at each earlier shutdown, oldest first. */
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
