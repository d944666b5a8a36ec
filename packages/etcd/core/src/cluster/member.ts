/** A member of the cluster, as in the member list. */
export interface Member {
  /** An unsigned 64-bit integer. */
  readonly id: bigint;
  /** The member's name. Empty if the member was added but has not started yet. */
  readonly name: string;
  readonly peerUrls: readonly string[];
  readonly clientUrls: readonly string[];
  /** A learner replicates the log but does not vote. */
  readonly isLearner: boolean;
}

/** The members of the cluster, as plain values. */
export interface MembershipState {
  readonly members: readonly Member[];
  /** Ids that are never used again. */
  readonly removedIds: readonly bigint[];
}
