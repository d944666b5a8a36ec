import { type EtcdState, promoteLeases } from "@leaderlab/etcd-core";
import type { RestoredState } from "./decode-buckets.ts";

/** The raft index of a new single-member cluster before its first request. */
const freshRaftIndex = 4;

/** The cluster version of a newly bootstrapped cluster. */
const bootstrapVersion = "3.6.0";

/**
 * Adapts a restored state to this member, and resets every lease to its full TTL. If the file comes
 * from another cluster, its membership is dropped, as `etcdutl snapshot restore` does.
 */
export function adaptState(
  { state, raftIndex }: RestoredState,
  {
    memberId,
    electionTimeoutMs,
  }: { readonly memberId: bigint; readonly electionTimeoutMs?: number | undefined },
): EtcdState {
  const isSameCluster =
    !hasSeveralVoters(state) && state.membership.members.some(({ id }) => id === memberId);
  return {
    ...state,
    leases: promoteLeases(state.leases, electionTimeoutMs),
    membership: isSameCluster ? state.membership : { members: [], removedIds: [] },
    clusterVersion: isSameCluster
      ? state.clusterVersion
      : { version: bootstrapVersion, downgradeTarget: undefined },
    proposals: isSameCluster ? Math.max(0, raftIndex - freshRaftIndex) : 0,
  };
}

/** Returns whether the state comes from a cluster that a standalone server cannot continue. */
export function hasSeveralVoters({ membership }: Pick<EtcdState, "membership">): boolean {
  return membership.members.filter(({ isLearner }) => !isLearner).length > 1;
}
