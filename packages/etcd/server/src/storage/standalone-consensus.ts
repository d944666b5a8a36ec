import { type Etcd, EtcdError } from "@leaderlab/etcd-core";
import { RpcError } from "@leaderlab/rpc";
import type { Consensus } from "./consensus.ts";

/** A new member's log index before the first request. These entries hold its own configuration. */
const freshRaftIndex = 4;

/** etcd's raft term on a member that was elected once. */
const raftTerm = 2;

/**
 * Creates the `Consensus` of a standalone server, which always leads and applies requests
 * synchronously. Learners can be added, updated and removed, but never catch up. Adding a second
 * voter is rejected, because all writes would then wait for a member that never starts.
 */
export function standaloneConsensus(core: Etcd, memberId: bigint): Consensus {
  return {
    isStandalone: true,
    position: {
      term: raftTerm,
      get commitIndex() {
        return freshRaftIndex + core.proposals;
      },
      get appliedIndex() {
        return freshRaftIndex + core.proposals;
      },
      leaderId: memberId,
      isLearner: false,
      leaderChanges: 1,
    },
    // A standalone store validates requests and checks its quota as it runs them.
    admitRead: () => undefined,
    admitWrite: () => undefined,
    write: (work) => work(core),
    confirmRead: () => undefined,
    renewLease: (lease) => core.leaseKeepAlive(lease),
    leaseTimeToLive: (lease, withKeys) => core.leaseTimeToLive(lease, withKeys),
    nextLeaseId: () => 0n,
    /** A transfer to this member is a no-op, and there is no other valid target. */
    moveLeader(target) {
      if (target !== memberId) throw new EtcdError("badLeaderTransferee");
    },
    addMember(member) {
      if (!member.isLearner) rejectVoter(() => core.members.requireAddable(member));
      core.members.add(member);
    },
    updateMember: (id, peerUrls) => core.members.update(id, peerUrls),
    promoteMember: (id) => core.members.promote(id),
    removeMember: (id) => core.members.remove(id),
  };
}

/** Rejects a new voter, with etcd's own error if `validate` finds one. */
function rejectVoter(validate: () => void): never {
  validate();
  throw new RpcError(
    "UNIMPLEMENTED",
    "leaderlab does not simulate a second voting member of an etcd that was started alone: start several (leaderlab etcd --members 3), or add a learner (isLearner, etcdctl member add --learner)",
  );
}
