import { type Etcd, EtcdError } from "@leaderlab/etcd-core";
import { RpcError } from "@leaderlab/rpc";
import type { Consensus } from "./consensus.ts";

/** The log entries of a fresh member before the first request: its own configuration. */
const freshRaftIndex = 4;

/** etcd's raft term on a member that was elected once. */
export const raftTerm = 2;

/**
 * A member that is alone: it always leads, and everything happens at once. Learners can be added, listed, changed and
 * removed; none ever catches up. A second voting member is refused, because the cluster would wait for it before the
 * next write, as a real one does until that member has started.
 */
export function standaloneConsensus(core: Etcd, memberId: bigint): Consensus {
  return {
    isAlone: true,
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
    /** The only possible leader already leads. */
    moveLeader(target) {
      if (target !== memberId) throw new EtcdError("badLeaderTransferee");
    },
    addMember(member) {
      if (!member.isLearner) refuseVoter(() => core.members.requireAddable(member));
      core.members.add(member);
    },
    updateMember: (id, peerUrls) => core.members.update(id, peerUrls),
    promoteMember: (id) => core.members.promote(id),
    removeMember: (id) => core.members.remove(id),
  };
}

/** What etcd would refuse as well is refused with its text. */
function refuseVoter(require: () => void): never {
  require();
  throw new RpcError(
    "UNIMPLEMENTED",
    "leaderlab does not simulate a second voting member of an etcd that was started alone: start several (leaderlab etcd --members 3), or add a learner (isLearner, etcdctl member add --learner)",
  );
}
