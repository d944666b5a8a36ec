import type { MemberId, MembershipChange, RaftEntry } from "../protocol/entry.ts";
import { RaftError } from "../protocol/errors.ts";
import type { RaftMembership, Snapshot } from "../protocol/snapshot.ts";

/** What a member must remember to keep its promises. */
export interface HardState {
  readonly term: number;
  /** Whom it voted for in this term. */
  readonly vote: MemberId | undefined;
  readonly commit: number;
}

export interface RaftLogOptions {
  readonly voters: readonly MemberId[];
  readonly learners?: readonly MemberId[];
  /** The entry that the log begins after: a new cluster's members begin after the same one. */
  readonly index?: number;
  readonly term?: number;
}

/**
 * A log that begins after an entry that all members have. One that joins a cluster begins with no voters, at index
 * 0 and term 0.
 */
export function createRaftLog<Data, State>({
  voters,
  learners = [],
  index = 1,
  term = 1,
}: RaftLogOptions): RaftLog<Data, State> {
  const membership = { voters: byId(voters), learners: byId(learners) };
  return new RaftLog<Data, State>({ ...membership, index, term, state: undefined, bytes: 0 });
}

/**
 * The log that etcd's first members begin with: committed entries of term 1 add them all. A member that joins later
 * gets these entries like all others. Nothing is applied yet. `bytes` is the size of each change.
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

/** What a member keeps when its process dies: hard state, entries, the last snapshot, and who the members are. */
export class RaftLog<Data, State> {
  #hardState: HardState;
  #snapshot: Snapshot<State>;
  /** The last entry that was cut off: its term is still needed, to compare logs. */
  #cut: { readonly index: number; readonly term: number };
  #entries: RaftEntry<Data>[] = [];
  /** The members after each applied change since the snapshot, the oldest first. */
  #memberships: { readonly index: number; readonly membership: RaftMembership }[] = [];

  constructor(snapshot: Snapshot<State>) {
    this.#snapshot = snapshot;
    this.#cut = snapshot;
    this.#hardState = { term: snapshot.term, vote: undefined, commit: snapshot.index };
  }

  get hardState(): HardState {
    return this.#hardState;
  }

  get snapshot(): Snapshot<State> {
    return this.#snapshot;
  }

  get firstIndex(): number {
    return this.#cut.index + 1;
  }

  get lastIndex(): number {
    return this.#cut.index + this.#entries.length;
  }

  /** The term of an entry; undefined if it was cut off, or does not exist yet. */
  term(index: number): number | undefined {
    return index === this.#cut.index ? this.#cut.term : this.entry(index)?.term;
  }

  entry(index: number): RaftEntry<Data> | undefined {
    return this.#entries[index - this.firstIndex];
  }

  /** The members after the entry at `index` was applied. */
  membershipAt(index: number): RaftMembership {
    return this.#memberships.findLast((each) => each.index <= index)?.membership ?? this.#snapshot;
  }

  /** Forgets the entries up to `index`. A member that lacks one of them gets the snapshot, so create one before. */
  compact(index: number): void {
    if (index <= this.#cut.index) throw new RaftError("compacted");
    const term = this.term(index);
    if (term === undefined) throw new RaftError("unavailable");
    this.#entries.splice(0, index - this.#cut.index);
    this.#cut = { index, term };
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

  /** Raft saves its hard state with each batch. */
  saveHardState(hardState: HardState): void {
    this.#hardState = hardState;
  }

  /** Raft saves new entries. They replace those with the same index, and all after them. */
  saveEntries(entries: readonly RaftEntry<Data>[]): void {
    const first = entries[0];
    if (first === undefined) return;
    this.#entries.length = first.index - this.firstIndex;
    for (const entry of entries) this.#entries.push(entry);
  }

  /** Raft saves a leader's snapshot. It replaces the whole log. */
  saveSnapshot(snapshot: Snapshot<State>): void {
    this.#snapshot = snapshot;
    this.#cut = { index: snapshot.index, term: snapshot.term };
    this.#entries = [];
    this.#memberships = [];
  }

  /** Raft saves who the members are after the change at `index`. */
  saveMembership(index: number, membership: RaftMembership): void {
    this.#memberships = this.#memberships.filter((each) => each.index < index);
    this.#memberships.push({ index, membership });
  }
}

function byId(ids: readonly MemberId[]): MemberId[] {
  return ids.toSorted((a, b) => (a < b ? -1 : a > b ? 1 : 0));
}
