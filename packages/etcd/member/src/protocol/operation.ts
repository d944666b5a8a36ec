import type { Etcd, EtcdState } from "@leaderlab/etcd-core";
import { createRaftLog, type RaftLog } from "@leaderlab/raft";

/**
 * The payload of a log entry. Every member runs `work` on its own store, so its effect must depend
 * only on the replicated state: not on the time, on randomness or on the member.
 */
export interface Operation {
  readonly work: (core: Etcd) => unknown;
}

/** The state in a raft snapshot. It is undefined in the log, and exported only when it is sent. */
export type SnapshotState = EtcdState | undefined;

/** The state of a member that survives a crash. */
export interface MemberDisk {
  readonly log: RaftLog<Operation, SnapshotState>;
  /** Index of the last entry that was applied to the store. */
  appliedIndex: number;
  appliedTerm: number;
  /** The store's content when the last process exited. Undefined before the first start. */
  state: EtcdState | undefined;
}

/**
 * Returns the initial disk of a member that bootstraps a new cluster with these voters. `state` is
 * the snapshot that the cluster is restored from, if any.
 */
export function foundingDisk(voters: readonly bigint[], state?: EtcdState): MemberDisk {
  // etcd bootstraps its log with one committed configuration change per voter. A restored state
  // takes one more index, so that an empty disk never matches it and is sent a snapshot instead.
  const index = voters.length + (state === undefined ? 0 : 1);
  const log = createRaftLog<Operation, SnapshotState>({ voters, index, term: 1 });
  return { log, appliedIndex: index, appliedTerm: 1, state };
}

/** Returns the empty disk of a member that joins an existing cluster and awaits a snapshot. */
export function joiningDisk(): MemberDisk {
  const log = createRaftLog<Operation, SnapshotState>({ voters: [], index: 0, term: 0 });
  return { log, appliedIndex: 0, appliedTerm: 0, state: undefined };
}
