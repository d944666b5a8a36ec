import type { Clock } from "@leaderlab/clock";
import type { Etcd } from "@leaderlab/etcd-core";
import type { HistoryRetention } from "../cluster-runtime.ts";

/**
 * Returns a function that compacts the revisions that no client can still resume from. (A node only
 * watches revisions after its own key's.) Call it whenever etcd stops; otherwise restarts and
 * election queries get slower as the history grows.
 */
export function createHistoryLimit(
  clock: Clock,
  { keyRevisions, retentionMs }: HistoryRetention,
): (core: Etcd) => void {
  /** The oldest revision still needed at each earlier shutdown, oldest first. */
  let checkpoints: { readonly atMs: number; readonly revision: number }[] = [];
  return (core) => {
    const nowMs = clock.now();
    // A wipe starts the revisions over.
    checkpoints = checkpoints.filter(({ revision }) => revision <= core.revision);
    const expiredCheckpoint = checkpoints.findLast(({ atMs }) => atMs <= nowMs - retentionMs);
    checkpoints = checkpoints.filter(
      ({ atMs }) => expiredCheckpoint === undefined || atMs > expiredCheckpoint.atMs,
    );
    checkpoints.push({ atMs: nowMs, revision: Math.min(core.revision, ...keyRevisions()) });
    const compactRevision = (expiredCheckpoint?.revision ?? 0) - 1;
    if (compactRevision > Math.max(0, core.compactRevision)) core.compact(compactRevision);
  };
}
