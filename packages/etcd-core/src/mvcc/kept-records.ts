import type { StoredRecord } from "../backend/stored-record.ts";
import type { KeyValue } from "../common/responses.ts";

/**
 * What compaction kept of the history up to the compacted revision, in the order of the changes. Each record's position
 * in its revision is stored with it, since its neighbours may be gone.
 */
export class KeptRecords {
  readonly #records: KeyValue[] = [];
  readonly #subRevisions: number[] = [];

  get length(): number {
    return this.#records.length;
  }

  push(record: KeyValue, subRevision: number): void {
    this.#records.push(record);
    this.#subRevisions.push(subRevision);
  }

  /** The record at a position, which must be below the length. */
  at(index: number): StoredRecord {
    return {
      record: this.#records[index] as KeyValue,
      subRevision: this.#subRevisions[index] as number,
    };
  }

  *[Symbol.iterator](): IterableIterator<StoredRecord> {
    for (let index = 0; index < this.#records.length; index++) yield this.at(index);
  }
}
