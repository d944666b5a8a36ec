import type { MemberId } from "./entry.ts";

/** The voters and learners, each sorted by id. */
export interface RaftMembership {
  readonly voters: readonly MemberId[];
  readonly learners: readonly MemberId[];
}

/** The application's state after an entry. It replaces the log up to there. */
export interface Snapshot<State> extends RaftMembership {
  /** The last entry that it contains. */
  readonly index: number;
  readonly term: number;
  /** Undefined in the snapshot that a cluster begins with: nothing was applied yet. */
  readonly state: State | undefined;
  readonly bytes: number;
}
