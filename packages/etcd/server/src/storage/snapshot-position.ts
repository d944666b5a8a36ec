import type { SnapshotPosition } from "./backend/encode-buckets.ts";
import type { Store } from "./store.ts";

/** Returns the raft index and term that a snapshot of this store records. */
export function snapshotPosition({
  consensus: { position },
}: Pick<Store, "consensus">): SnapshotPosition {
  return { raftIndex: position.appliedIndex, raftTerm: position.term };
}
