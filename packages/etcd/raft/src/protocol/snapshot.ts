import type { MemberId } from "./entry.ts";

/** The voters and learners, each sorted by id. */
export interface RaftMembership {
  readonly voters: readonly MemberId[];
  readonly learners: readonly MemberId[];
}

/**
 * The application's state after applying the entry at `index`. It replaces the log up to that
 * entry.
 */
export interface Snapshot<State> extends RaftMembership {
  /** The last entry that it contains. */
  readonly index: number;
  readonly term: number;
  /** The application's state. Undefined in a new cluster's initial snapshot. */
  readonly state: State | undefined;
  readonly bytes: number;
}
