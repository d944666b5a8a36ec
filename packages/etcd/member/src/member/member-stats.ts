/** Counters since the member's process started, for etcd's Prometheus metrics. */
export interface MemberStats extends Readonly<Counters> {
  /** Proposals handed to raft that have not been applied here yet. */
  readonly proposalsPending: number;
  /** Traffic by peer id, for every other member of the cluster. */
  readonly peers: ReadonlyMap<bigint, PeerStats>;
}

/** Raft traffic between a member and one peer. Sizes are estimates, since nothing is encoded. */
export interface PeerStats {
  readonly isActive: boolean;
  readonly sentBytes: number;
  readonly receivedBytes: number;
  readonly sendFailures: number;
}

/** The counters that a member's components increment. */
export class Counters {
  /** Proposals that raft dropped, that timed out, or that their client canceled. */
  proposalsFailed = 0;
  /** Expired leases that this member revoked as leader. */
  leasesExpired = 0;
  /** ReadIndex rounds that failed because the leader changed. */
  readIndexesFailed = 0;
  /** ReadIndex rounds that timed out. */
  slowReadIndexes = 0;
  /** Learners that this member promoted as leader. */
  learnerPromotions = 0;
  /** Snapshots received from a leader. */
  snapshotsApplied = 0;
}
