import type { MemberId, MembershipChange, RaftEntry } from "../protocol/entry.ts";
import { RaftError } from "../protocol/errors.ts";
import type { RaftMembership, Snapshot } from "../protocol/snapshot.ts";

/** The state that a member must persist before it responds. */
export interface HardState {
  readonly term: number;
  /** The candidate that it voted for in this term. */
  readonly vote: MemberId | undefined;
  readonly commit: number;
}

export interface RaftLogOptions {
  readonly voters: readonly MemberId[];
  readonly learners?: readonly MemberId[];
  /** The index after which the log starts. It must be the same on all founding members. */
  readonly index?: number;
  readonly term?: number;
}

/**
 * Creates a log that starts after an entry that all members share. A joining member starts with no
 * voters, at index 0 and term 0.
 */
export function createRaftLog<Data, State>({
  voters,
  learners = [],
  index = 1,
  term = 1,
}: RaftLogOptions): RaftLog<Data, State> {
  const membership = { voters: sortIds(voters), learners: sortIds(learners) };
  return new RaftLog<Data, State>({ ...membership, index, term, state: undefined, bytes: 0 });
}

/**
 * Creates a log as etcd bootstraps it, with one committed entry of term 1 per founding member.
 * Nothing is applied yet. `bytes` is the size of each change.
 */
export function bootstrapRaftLog<Data, State>(
  changes: readonly MembershipChange[],
  bytes = 0,
): RaftLog<Data, State> {
  const voters = changes.map(({ memberId }) => memberId);
  const log = createRaftLog<Data, State>({ voters, index: 0, term: 0 });
  log.saveEntries(changes.map((change, at) => ({ term: 1, index: at + 1, bytes, change })));
  log.saveHardState({ term: 1, vote: undefined, commit: changes.length });
  return log;
}

/** A member's stable storage: hard state, entries, the latest snapshot and the configuration. */
export class RaftLog<Data, State> {
  #hardState: HardState;
  #snapshot: Snapshot<State>;
  /** The last compacted entry, whose term is still needed to compare logs. */
  #compacted: { readonly index: number; readonly term: number };
  #entries: RaftEntry<Data>[] = [];
  /** The members after each applied change since the snapshot, the oldest first. */
  #memberships: { readonly index: number; readonly membership: RaftMembership }[] = [];

  constructor(snapshot: Snapshot<State>) {
    this.#snapshot = snapshot;
    this.#compacted = snapshot;
    this.#hardState = { term: snapshot.term, vote: undefined, commit: snapshot.index };
  }

  get hardState(): HardState {
    return this.#hardState;
  }

  get snapshot(): Snapshot<State> {
    return this.#snapshot;
  }

  get firstIndex(): number {
    return this.#compacted.index + 1;
  }

  get lastIndex(): number {
    return this.#compacted.index + this.#entries.length;
  }

  /** Returns an entry's term, or undefined if it was compacted or does not exist yet. */
  term(index: number): number | undefined {
    return index === this.#compacted.index ? this.#compacted.term : this.entry(index)?.term;
  }

  entry(index: number): RaftEntry<Data> | undefined {
    return this.#entries[index - this.firstIndex];
  }

  /** The members after the entry at `index` was applied. */
  membershipAt(index: number): RaftMembership {
    return this.#memberships.findLast((each) => each.index <= index)?.membership ?? this.#snapshot;
  }

  /**
   * Discards the entries up to `index`. Create a snapshot first, for members that still need them.
   */
  compact(index: number): void {
    if (index <= this.#compacted.index) throw new RaftError("compacted");
    const term = this.term(index);
    if (term === undefined) throw new RaftError("unavailable");
    this.#entries.splice(0, index - this.#compacted.index);
    this.#compacted = { index, term };
  }

  /** Keeps the application's state after the entry at `index`, which must have been applied. */
  createSnapshot(index: number, state: State, bytes: number): Snapshot<State> {
    if (index <= this.#snapshot.index) throw new RaftError("snapshotOutOfDate");
    const term = this.term(index);
    if (term === undefined) throw new RaftError("unavailable");
    const { voters, learners } = this.membershipAt(index);
    this.#snapshot = { index, term, voters, learners, state, bytes };
    this.#memberships = this.#memberships.filter((each) => each.index > index);
    return this.#snapshot;
  }

  /** Called by raft with each batch. */
  saveHardState(hardState: HardState): void {
    this.#hardState = hardState;
  }

  /** Called by raft to append entries. They replace any entries from the same index on. */
  saveEntries(entries: readonly RaftEntry<Data>[]): void {
    const first = entries[0];
    if (first === undefined) return;
    this.#entries.length = first.index - this.firstIndex;
    for (const entry of entries) this.#entries.push(entry);
  }

  /** Called by raft to replace the whole log with a leader's snapshot. */
  saveSnapshot(snapshot: Snapshot<State>): void {
    this.#snapshot = snapshot;
    this.#compacted = { index: snapshot.index, term: snapshot.term };
    this.#entries = [];
    this.#memberships = [];
  }

  /** Called by raft to record the configuration after the change at `index`. */
  saveMembership(index: number, membership: RaftMembership): void {
    this.#memberships = this.#memberships.filter((each) => each.index < index);
    this.#memberships.push({ index, membership });
  }
}

function sortIds(ids: readonly MemberId[]): MemberId[] {
  return ids.toSorted((a, b) => (a < b ? -1 : a > b ? 1 : 0));
}
