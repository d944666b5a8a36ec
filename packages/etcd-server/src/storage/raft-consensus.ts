import type { Member } from "@leaderlab/etcd-member";
import type { Consensus } from "./consensus.ts";

/** A member of a cluster: changes go through raft, and only the leader counts leases. */
export function raftConsensus(member: Member, drawLeaseId: () => bigint): Consensus {
  const { changes, leases, leadership } = member;
  return {
    isAlone: false,
    position: {
      get term() {
        return member.term;
      },
      get commitIndex() {
        return member.commitIndex;
      },
      get appliedIndex() {
        return member.appliedIndex;
      },
      get leaderId() {
        return member.leader ?? 0n;
      },
      get isLearner() {
        return member.isLearner;
      },
      get leaderChanges() {
        return leadership.changes;
      },
    },
    write: (work, bytes) => member.propose(work, bytes),
    confirmRead: () => member.confirmRead(),
    renewLease: (lease) => leases.renew(lease),
    leaseTimeToLive: (lease, withKeys) => leases.timeToLive(lease, withKeys),
    drawLeaseId,
    moveLeader: (target, signal) => leadership.move(target, signal),
    addMember: (added) => changes.add(added),
    updateMember: (id, peerUrls) => changes.update(id, peerUrls),
    promoteMember: (id) => changes.promote(id),
    removeMember: (id) => changes.remove(id),
  };
}
