import { isTombstone } from "../common/record.ts";
import type { KeyValue } from "../common/responses.ts";

/** The records of one revision, in the order of the operations. A single record, the usual case, has no list. */
type Changes = KeyValue | readonly KeyValue[];

/**
 * History by revision: which records each revision made. Watchers that start in the past are served from it.
 *
 * An array whose position i belongs to revision first + i, as each revision made at least one record. Example: put a at
 * 2, a transaction that puts b and deletes a at 3:
 *
 *                             first = 2   [ a@2 ] [ [b@3, a@3 ✝] ]
 *     the oldest is dropped:  first = 3   [ [b@3, a@3 ✝] ]
 */
export class ChangeLog {
  #first: number;
  #entries: (Changes | undefined)[] = [];
  /**
   * Entries before this position are already dropped; the array itself is trimmed only occasionally, as that costs its
   * length.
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
    // A copy is exactly as long as needed; a list that grew by pushes is not.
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
   * Drops the records of a revision that the revision itself replaced: a put whose key the same transaction deleted
   * later. That is what compaction at exactly this revision leaves of it. A deletion before a put stays, and so does
   * the put. Deviates: etcd 3.6 loses that put, and panics at the next read of its key.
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
