/** The texts of raft's errors that its users can cause. */
const errorTexts = {
  proposalDropped: "raft proposal dropped",
  removedAllVoters: "removed all voters",
  compacted: "requested index is unavailable due to compaction",
  unavailable: "requested entry at index is unavailable",
  snapshotOutOfDate: "requested index is older than the existing snapshot",
} as const;

/** An error that raft returns to its caller. */
export class RaftError extends Error {
  readonly reason: keyof typeof errorTexts;

  constructor(reason: keyof typeof errorTexts) {
    super(errorTexts[reason]);
    this.name = "RaftError";
    this.reason = reason;
  }
}
