import { Crc32c } from "@leaderlab/golang";
import { isTombstone } from "../common/record.ts";
import { RecordEncoder, type StoredRecord } from "./stored-record.ts";

/** A hash of the history up to a revision, used to compare the members of a cluster. */
export interface KvHash {
  readonly hash: number;
  /** The compact revision at the time of hashing, or -1 if the store was never compacted. */
  readonly compactRevision: number;
  /** The last revision that it covers. */
  readonly revision: number;
}

/** The bucket's name is hashed before its content. */
const bucketName = Uint8Array.from("key", (char) => char.charCodeAt(0));

/**
 * Hashes a history in order, as etcd does. It covers every change after the compacted revision, and
 * the earlier ones that a read at the last revision would still return. A tombstone at the
 * compacted revision itself is skipped, because older etcd versions drop it when they compact.
 *
 * Mirrors: kvHasher in etcd server/storage/mvcc/hash.go.
 */
export class KvHasher {
  readonly #crc = new Crc32c();
  readonly #encoder = new RecordEncoder();
  readonly #compactRevision: number;
  readonly #revision: number;

  constructor(compactRevision: number, revision: number) {
    this.#compactRevision = compactRevision;
    this.#revision = revision;
    this.#crc.update(bucketName);
  }

  /**
   * Adds the next record to the hash. `isNeeded` returns whether the record is still visible at the
   * hashed revision. It is called only for records at or below the compact revision.
   */
  write(stored: StoredRecord, isNeeded: (stored: StoredRecord) => boolean): void {
    const { record } = stored;
    if (record.modRevision > this.#revision) return;
    if (record.modRevision <= this.#compactRevision && !isNeeded(stored)) return;
    if (record.modRevision === this.#compactRevision && isTombstone(record)) return;
    this.#crc.update(this.#encoder.key(stored));
    this.#crc.update(this.#encoder.value(record));
  }

  get result(): KvHash {
    return {
      hash: this.#crc.value,
      compactRevision: this.#compactRevision,
      revision: this.#revision,
    };
  }
}
