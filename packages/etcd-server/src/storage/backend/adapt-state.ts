import { type EtcdState, promoteLeases } from "@leaderlab/etcd-core";
import type { RestoredState } from "./decode-buckets.ts";

/** The log of a member before the first request. */
const freshRaftIndex = 4;

/** A new cluster works at the version of its members. */
const ownVersion = "3.6.0";

/**
 * Makes a state from a file that of this member. The file may have been written by another member, of another cluster:
 * then its members are dropped, as `etcdutl snapshot restore` does, and this one is alone. Every lease gets its whole
 * TTL again.
 */
export function adaptState(
  { state, raftIndex }: RestoredState,
  {
    memberId,
    electionTimeoutMs,
  }: { readonly memberId: bigint; readonly electionTimeoutMs?: number | undefined },
): EtcdState {
  const isOwn = state.membership.members.some(({ id }) => id === memberId);
  return {
    ...state,
    leases: promoteLeases(state.leases, electionTimeoutMs),
    membership: isOwn ? state.membership : { members: [], removedIds: [] },
    clusterVersion: isOwn
      ? state.clusterVersion
      : { version: ownVersion, downgradeTarget: undefined },
    proposals: isOwn ? Math.max(0, raftIndex - freshRaftIndex) : 0,
  };
}
