import type { Admission } from "@leaderlab/etcd-core";
import { admitWrite, type Member } from "@leaderlab/etcd-member";
import type { Consensus } from "./consensus.ts";

/** Creates the `Consensus` of a cluster member, whose writes go through raft. */
export function raftConsensus(
  member: Member,
  admission: Admission,
  nextLeaseId: () => bigint,
): Consensus {
  const { changes, leases, leadership } = member;
  return {
    isStandalone: false,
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
    get stats() {
      return member.stats;
    },
    admitRead: (request) => admission.validate(request),
    admitWrite: (request) => admitWrite(member, admission, request),
    write: (work, bytes, context) => member.propose(work, bytes, context),
    confirmRead: () => member.confirmRead(),
    renewLease: (lease, context) => leases.renew(lease, context),
    leaseTimeToLive: (lease, withKeys, context) => leases.timeToLive(lease, withKeys, context),
    nextLeaseId,
    moveLeader: (target, signal) => leadership.move(target, signal),
    addMember: (added, context) => changes.add(added, context),
    updateMember: (id, peerUrls, context) => changes.update(id, peerUrls, context),
    promoteMember: (id, context) => changes.promote(id, context),
    removeMember: (id, context) => changes.remove(id, context),
  };
}
