import { pageShareBytes } from "../backend/backend-size.ts";
import { isSingleKey, upperBound } from "../common/key-range.ts";
import { isTombstone, recordBytes } from "../common/record.ts";
import type { ByteString, KeyRange } from "../common/requests.ts";
import type { KeyValue } from "../common/responses.ts";
import { KeyTree } from "./key-tree.ts";
import { compactVersions, type KeyVersions, versionAt } from "./key-versions.ts";

/**
 * A key's records. Most keys are written once, and storing that record without a list saves an
 * eighth of the memory.
 */
type Records = KeyValue | KeyVersions;

function isList(records: Records | undefined): records is KeyVersions {
  return Array.isArray(records);
}

function recordAt(records: Records, revision?: number): KeyValue | undefined {
  if (isList(records)) return versionAt(records, revision);
  const isAfterRevision = revision !== undefined && records.modRevision > revision;
  return isAfterRevision || isTombstone(records) ? undefined : records;
}

/** The result of reading a range. */
export interface RangeResult {
  /** Ascending by key; limited as requested. */
  readonly kvs: readonly KeyValue[];
  /** How many keys the range contains, regardless of the limit. */
  readonly count: number;
}

/**
 * Indexes every key with all of its uncompacted versions.
 *
 * Mirrors: treeIndex in etcd server/storage/mvcc/index.go. etcd's index points into bbolt, whereas
 * this index holds the records themselves.
 */
export class KeyIndex {
  readonly #keys = new KeyTree<Records>();
  #liveKeys = 0;
  #records = 0;
  #bytes = 0;
  #pageBytes = 0;

  /** The number of existing keys. */
  get liveKeys(): number {
    return this.#liveKeys;
  }

  /** The number of records, including deletions. */
  get records(): number {
    return this.#records;
  }

  /** The total size of the keys and values of all records. */
  get bytes(): number {
    return this.#bytes;
  }

  /** How many bytes of pages the records would take in etcd's file. */
  get pageBytes(): number {
    return this.#pageBytes;
  }

  /** A key's record at a revision, by default the newest; undefined when the key did not exist then. */
  get(key: ByteString, revision?: number): KeyValue | undefined {
    const records = this.#keys.get(key);
    return records && recordAt(records, revision);
  }

  /** The oldest remaining record of a key; undefined when it has no records. */
  oldest(key: ByteString): KeyValue | undefined {
    const records = this.#keys.get(key);
    return isList(records) ? records[0] : records;
  }

  /** The records of a range at a revision; a limit of 0 or less means no limit. Costs as much as the whole range. */
  range(range: KeyRange, revision: number, limit = 0): RangeResult {
    const kvs: KeyValue[] = [];
    let count = 0;
    this.#visit(range, revision, (record) => {
      count += 1;
      if (limit <= 0 || count <= limit) kvs.push(record);
    });
    return { kvs, count };
  }

  /** How many keys a range contains at a revision. */
  count(range: KeyRange, revision: number): number {
    let count = 0;
    this.#visit(range, revision, () => {
      count += 1;
    });
    return count;
  }

  /** The newest records of all existing keys. */
  *live(): IterableIterator<KeyValue> {
    const found: KeyValue[] = [];
    this.#keys.visit("", undefined, (records) => {
      const record = recordAt(records);
      if (record !== undefined) found.push(record);
      return true;
    });
    yield* found;
  }

  /** Adds the newest record of a key. */
  append(record: KeyValue): void {
    const records = this.#keys.get(record.key);
    const wasLive = records !== undefined && recordAt(records) !== undefined;
    if (records === undefined) this.#keys.insert(record.key, record);
    else if (isList(records)) records.push(record);
    else this.#keys.replace(record.key, [records, record]);
    this.#liveKeys += Number(!isTombstone(record)) - Number(wasLive);
    this.#records += 1;
    this.#bytes += recordBytes(record);
    this.#pageBytes += pageShareBytes(record);
  }

  /** Drops the key's versions that are not visible at or after `revision`. */
  compact(key: ByteString, revision: number): void {
    const records = this.#keys.get(key);
    if (records === undefined) return;
    const versions = isList(records) ? records : [records];
    for (const record of compactVersions(versions, revision)) {
      this.#records -= 1;
      this.#bytes -= recordBytes(record);
      this.#pageBytes -= pageShareBytes(record);
    }
    const [first] = versions;
    if (first === undefined) this.#keys.delete(key);
    else if (isList(records) && versions.length === 1) this.#keys.replace(key, first);
  }

  #visit(range: KeyRange, revision: number, visitor: (record: KeyValue) => void): void {
    if (isSingleKey(range)) {
      const record = this.get(range.key, revision);
      if (record !== undefined) visitor(record);
      return;
    }
    this.#keys.visit(range.key, upperBound(range), (records) => {
      const record = recordAt(records, revision);
      if (record !== undefined) visitor(record);
      return true;
    });
  }
}
