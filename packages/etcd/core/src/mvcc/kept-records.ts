import type { StoredRecord } from "../backend/stored-record.ts";
import type { KeyValue } from "../common/responses.ts";

/**
 * The records at or below the compact revision that survived compaction, in write order. Each
 * record's sub-revision is stored explicitly, because other records of its revision may be gone.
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
