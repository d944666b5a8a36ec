import { isTombstone } from "../common/record.ts";
import type { KeyValue } from "../common/responses.ts";

/** The records of one revision, in the order of the operations. A single record, the usual case, has no list. */
type Changes = KeyValue | readonly KeyValue[];

/**
 * The history indexed by revision. It serves watchers that start at a past revision.
 *
 * Index i holds the records of revision first + i, since every revision has at least one record. Example: put a at
 * 2, a transaction that puts b and deletes a at 3:
 *
 *                             first = 2   [ a@2 ] [ [b@3, a@3 ✝] ]
 *     the oldest is dropped:  first = 3   [ [b@3, a@3 ✝] ]
 */
export class ChangeLog {
  #first: number;
  #entries: (Changes | undefined)[] = [];
  /**
   * The index of the first live entry. Dropped entries are trimmed from the array only
   * occasionally, because trimming is O(n).
   */
  #head = 0;

  /** `first` is the revision of the first `append`. */
  constructor(first: number) {
    this.#first = first;
  }

  /** The oldest revision in the log, or the next one when it is empty. */
  get first(): number {
    return this.#first;
  }

  /** How many revisions are in the log. */
  get length(): number {
    return this.#entries.length - this.#head;
  }

  /** Adds the next revision's changes. */
  append(changes: readonly KeyValue[]): void {
    // Copy the list to release the spare capacity that it gained while growing.
    this.#entries.push(changes.length === 1 ? changes[0] : changes.slice());
  }

  /** The changes of a revision; empty for one that is not in the log. */
  at(revision: number): readonly KeyValue[] {
    const changes = revision < this.#first ? undefined : this.#entries[this.#indexFor(revision)];
    if (changes === undefined) return [];
    return isList(changes) ? changes : [changes];
  }

  /** Drops the oldest revision. */
  dropFirst(): void {
    this.#entries[this.#head] = undefined;
    this.#head += 1;
    this.#first += 1;
    if (this.#head * 2 > this.#entries.length) {
      this.#entries = this.#entries.slice(this.#head);
      this.#head = 0;
    }
  }

  /**
   * Drops each put in a revision whose key was deleted later in the same transaction, as a
   * compaction at exactly this revision does. A delete followed by a put is kept. Deviates: etcd
   * 3.6 loses such a put, and panics on the next read of its key.
   */
  dropSuperseded(revision: number): void {
    const changes = this.at(revision);
    if (changes.length < 2) return;
    const deleted = new Set<string>();
    const kept: KeyValue[] = [];
    for (const record of changes.toReversed()) {
      if (isTombstone(record)) deleted.add(record.key);
      else if (deleted.has(record.key)) continue;
      kept.push(record);
    }
    this.#entries[this.#indexFor(revision)] = kept.length === 1 ? kept[0] : kept.reverse();
  }

  #indexFor(revision: number): number {
    return this.#head + revision - this.#first;
  }
}

function isList(changes: Changes): changes is readonly KeyValue[] {
  return Array.isArray(changes);
}
