import { limitSize, type RaftEntry } from "../protocol/entry.ts";
import type { Snapshot } from "../protocol/snapshot.ts";
import type { RaftLog } from "./raft-log.ts";

/**
 * The index and term of a log's last entry, which determine whether one log is more up to date than
 * another.
 */
export interface LastEntry {
  readonly index: number;
  readonly term: number;
}

/**
 * A running member's view of the log: the saved entries, followed by those that the next batch will
 * save.
 */
export class WorkingLog<Data, State> {
  readonly #saved: RaftLog<Data, State>;
  /**
   * The unsaved entries, starting at `#firstUnsaved`. They supersede saved entries from that index
   * on.
   */
  #unsaved: RaftEntry<Data>[] = [];
  #firstUnsaved: number;
  /** An unsaved snapshot from the leader. It supersedes the whole saved log. */
  #pendingSnapshot: Snapshot<State> | undefined;
  commit: number;
  /** The last entry handed to the application. */
  applied: number;

  constructor(saved: RaftLog<Data, State>, applied: number) {
    const { commit } = saved.hardState;
    if (applied < saved.firstIndex - 1 || applied > commit) {
      throw new RangeError(
        `applied is ${applied}, but the log has entries from ${saved.firstIndex} to ${commit}`,
      );
    }
    this.#saved = saved;
    this.#firstUnsaved = saved.lastIndex + 1;
    this.commit = commit;
    this.applied = applied;
  }

  get snapshot(): Snapshot<State> {
    return this.#pendingSnapshot ?? this.#saved.snapshot;
  }

  get hasPendingSnapshot(): boolean {
    return this.#pendingSnapshot !== undefined;
  }

  get hasUnsaved(): boolean {
    return this.#unsaved.length > 0 || this.#pendingSnapshot !== undefined;
  }

  get firstIndex(): number {
    return this.#pendingSnapshot === undefined
      ? this.#saved.firstIndex
      : this.#pendingSnapshot.index + 1;
  }

  get lastIndex(): number {
    return this.#firstUnsaved + this.#unsaved.length - 1;
  }

  get end(): LastEntry {
    const index = this.lastIndex;
    return { index, term: this.term(index) ?? 0 };
  }

  /** Returns an entry's term, or undefined if it was compacted or does not exist yet. */
  term(index: number): number | undefined {
    if (index >= this.#firstUnsaved) return this.#unsaved[index - this.#firstUnsaved]?.term;
    if (this.#pendingSnapshot === undefined) return this.#saved.term(index);
    return index === this.#pendingSnapshot.index ? this.#pendingSnapshot.term : undefined;
  }

  /** Entries from `from` to `to`, as many as fit into one message. They must exist. */
  slice(from: number, to: number, maxBytes: number): { entries: RaftEntry<Data>[]; bytes: number } {
    return limitSize(this.#between(from, to), maxBytes);
  }

  /** Returns whether a log ending in this entry is at least as up to date as this one. */
  isUpToDate({ index, term }: LastEntry): boolean {
    const end = this.end;
    return term > end.term || (term === end.term && index >= end.index);
  }

  /** Whether a configuration change is committed but not yet applied. */
  get hasUnappliedChange(): boolean {
    for (const entry of this.#between(this.applied + 1, this.commit)) {
      if (entry.change !== undefined) return true;
    }
    return false;
  }

  /** Appends entries, first truncating the log if they start at an existing index. */
  append(entries: readonly RaftEntry<Data>[]): void {
    const first = entries[0];
    if (first === undefined) return;
    if (first.index <= this.commit) throw new Error(`entry ${first.index} is committed already`);
    if (first.index < this.#firstUnsaved) {
      this.#unsaved = [];
      this.#firstUnsaved = first.index;
    }
    this.#unsaved.length = first.index - this.#firstUnsaved;
    for (const entry of entries) this.#unsaved.push(entry);
  }

  /**
   * Appends a leader's entries after `previous` and returns the last matching index, or undefined
   * if the logs differ at `previous`.
   */
  merge(previous: LastEntry, entries: readonly RaftEntry<Data>[]): number | undefined {
    if (this.term(previous.index) !== previous.term) return undefined;
    const firstConflict = entries.findIndex(({ index, term }) => this.term(index) !== term);
    if (firstConflict >= 0)
      this.append(firstConflict === 0 ? entries : entries.slice(firstConflict));
    return previous.index + entries.length;
  }

  /**
   * Finds the last index at which this log may match one that has `term` at `index`. Terms never
   * decrease, so entries with a higher term cannot match. The returned term is 0 if unknown.
   * Mirrors: findConflictByTerm.
   */
  lastPossibleMatch(index: number, term: number): LastEntry {
    for (let guess = index; guess > 0; guess--) {
      const ours = this.term(guess);
      if (ours === undefined || ours <= term) return { index: guess, term: ours ?? 0 };
    }
    return { index: 0, term: 0 };
  }

  commitTo(index: number): void {
    if (index <= this.commit) return;
    if (index > this.lastIndex) {
      throw new Error(
        `tocommit(${index}) is out of range [lastIndex(${this.lastIndex})]. Was the raft log corrupted, truncated, or lost?`,
      );
    }
    this.commit = index;
  }

  /** Replaces the whole log. */
  restore(snapshot: Snapshot<State>): void {
    this.#pendingSnapshot = snapshot;
    this.#unsaved = [];
    this.#firstUnsaved = snapshot.index + 1;
    this.commit = snapshot.index;
  }

  /** The next committed entries to apply, as many as fit into one message. */
  takeCommitted(maxBytes: number): readonly RaftEntry<Data>[] {
    if (this.#pendingSnapshot !== undefined || this.applied >= this.commit) return [];
    const { entries } = this.slice(this.applied + 1, this.commit, maxBytes);
    this.applied += entries.length;
    return entries;
  }

  /** Saves everything that is new, and returns it. */
  save(): { entries: readonly RaftEntry<Data>[]; snapshot: Snapshot<State> | undefined } {
    const snapshot = this.#pendingSnapshot;
    const entries = this.#unsaved;
    if (snapshot !== undefined) {
      this.#saved.saveSnapshot(snapshot);
      this.applied = snapshot.index;
    }
    this.#saved.saveEntries(entries);
    this.#pendingSnapshot = undefined;
    this.#unsaved = [];
    this.#firstUnsaved += entries.length;
    return { entries, snapshot };
  }

  *#between(from: number, to: number): Iterable<RaftEntry<Data>> {
    for (let index = from; index <= to; index++) {
      const entry =
        index < this.#firstUnsaved
          ? this.#saved.entry(index)
          : this.#unsaved[index - this.#firstUnsaved];
      if (entry === undefined) throw new Error(`entry ${index} is not in the log`);
      yield entry;
    }
  }
}
