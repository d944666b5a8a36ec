import { CompactionHashes } from "../backend/compaction-hashes.ts";
import { type KvHash, KvHasher } from "../backend/kv-hash.ts";
import type { StoredRecord } from "../backend/stored-record.ts";
import { EtcdError } from "../common/errors.ts";
import { isTombstone } from "../common/record.ts";
import type { ByteString, KeyRange } from "../common/requests.ts";
import type { KeyValue } from "../common/responses.ts";
import { StoreCounters } from "../common/store-counters.ts";
import { ChangeLog } from "./change-log.ts";
import { HistorySweep } from "./history-sweep.ts";
import { KeptRecords } from "./kept-records.ts";
import { KeyIndex, type RangeResult } from "./key-index.ts";
import type { ReadView } from "./read-view.ts";
import type { RestoredHistory } from "./restored-history.ts";
import { type LeaseAttachments, WriteTxn } from "./write-txn.ts";

/** The revision of an unused store. */
const firstRevision = 1;

/**
 * The compact revision of a store that was never compacted. It is negative because 0 is a valid
 * compact revision.
 */
const neverCompacted = -1;

const everything: KeyRange = { key: "\0", rangeEnd: "\0" };

/**
 * Stores keys with their history, indexed by key for reads and by revision for watchers. Both indexes share the same
 * immutable records, so each version costs one object.
 *
 * Example: put a, put a, delete a, put b, then compaction at 4:
 *
 *     revision 2        3        4        5             compacted at 4:
 *     by key   a: [a@2 v1] [a@3 v2] [a@4 ✝]             a: [a@4 ✝]
 *              b: [b@5 v1]                              b: [b@5 v1]
 *     by rev.  [a@2] [a@3] [a@4 ✝] [b@5]                [a@4 ✝] [b@5]
 *
 * Compaction takes effect at once and frees the memory in batches (`sweep`), because the history may contain millions
 * of records and no request may wait that long.
 *
 * Mirrors: store in etcd server/storage/mvcc/kvstore.go.
 */
export class MvccStore implements ReadView {
  readonly leases: LeaseAttachments;
  readonly counters = new StoreCounters();
  #index = new KeyIndex();
  #log = new ChangeLog(firstRevision + 1);
  #revision = firstRevision;
  #compactRevision = neverCompacted;
  #kept = new KeptRecords();
  #hashes = new CompactionHashes();
  #sweep: HistorySweep | undefined;
  /** Whether the compaction that is being swept keeps a checksum. */
  #storesHash = true;
  /** A compaction that was requested while an earlier one was still being swept. */
  #nextSweep: number | undefined;

  constructor(leases: LeaseAttachments) {
    this.leases = leases;
  }

  get index(): KeyIndex {
    return this.#index;
  }

  get log(): ChangeLog {
    return this.#log;
  }

  get revision(): number {
    return this.#revision;
  }

  get compactRevision(): number {
    return this.#compactRevision;
  }

  /** Whether compacted history is still to be freed. */
  get sweepPending(): boolean {
    return this.#sweep !== undefined;
  }

  get(key: ByteString): KeyValue | undefined {
    return this.#index.get(key);
  }

  range(range: KeyRange, revision: number, limit?: number): RangeResult {
    return this.#index.range(range, revision, limit);
  }

  count(range: KeyRange, revision: number): number {
    return this.#index.count(range, revision);
  }

  /** Begins a write transaction. It must be committed before the next transaction begins. */
  begin(): WriteTxn {
    return new WriteTxn(this);
  }

  /** Makes a transaction's writes the next revision; if there are none, the revision stays the same. */
  commit(txn: WriteTxn): void {
    if (txn.changes.length === 0) return;
    if (!Number.isSafeInteger(this.#revision + 1)) throw new Error("the revision has overflowed");
    this.#revision += 1;
    this.#log.append(txn.changes);
  }

  /**
   * Discards the versions that are only visible below `revision`. Throws `compacted` or
   * `futureRevision`.
   */
  compact(revision: number): void {
    if (revision <= this.#compactRevision) throw new EtcdError("compacted");
    if (revision > this.#revision) throw new EtcdError("futureRevision");
    if (this.#sweep === undefined) this.#sweep = this.#sweepTo(revision);
    else this.#nextSweep = revision;
    this.#compactRevision = revision;
  }

  /** Frees compacted history, at most this many records and revisions. */
  sweep(maxSteps: number): void {
    const recordsBefore = this.#index.records;
    for (let steps = 0; this.#sweep !== undefined && steps < maxSteps;) {
      steps += this.#sweep.step(maxSteps - steps);
      if (this.#sweep.isDone) this.#finish(this.#sweep);
    }
    this.counters.compactedRecords += recordsBefore - this.#index.records;
  }

  /**
   * The checksum of the history up to a revision (0: up to now). Reads the whole history. Throws `compacted` and
   * `futureRevision`.
   */
  hashKv(revision: number): KvHash {
    const stored = this.#hashes.at(revision);
    if (stored !== undefined) return stored;
    if (revision > 0 && revision < this.#compactRevision) throw new EtcdError("compacted");
    if (revision > this.#revision) throw new EtcdError("futureRevision");
    const last = revision === 0 ? this.#revision : revision;
    const needsAll = this.count(everything, last) === this.#countRecreated(last);
    const isNeeded = ({ record }: StoredRecord) =>
      needsAll || this.#index.get(record.key, last) === record;
    const hasher = new KvHasher(this.#compactRevision, last);
    for (const change of this.history()) hasher.write(change, isNeeded);
    return hasher.result;
  }

  /** Every record, in the order in which they were written. A pending compaction is finished first. */
  *history(): IterableIterator<StoredRecord> {
    this.sweep(Infinity);
    yield* this.#kept;
    for (
      let at = Math.max(this.#log.first, this.#compactRevision + 1);
      at <= this.#revision;
      at++
    ) {
      for (const [subRevision, record] of this.#log.at(at).entries()) yield { record, subRevision };
    }
  }

  /** Replaces everything by a history that was written elsewhere. */
  restore(restored: RestoredHistory): void {
    this.#index = restored.index;
    this.#log = restored.log;
    this.#kept = restored.kept;
    this.#revision = restored.revision;
    this.#compactRevision = restored.compactRevision;
    this.#hashes = new CompactionHashes();
    this.#sweep = undefined;
    this.#storesHash = true;
    this.#nextSweep = undefined;
  }

  /**
   * Counts the keys that a revision deleted and put again. If no other keys exist, etcd considers
   * the store empty at that revision, and its hash then skips nothing.
   */
  #countRecreated(revision: number): number {
    const deleted = new Set<ByteString>();
    for (const record of this.#log.at(revision)) if (isTombstone(record)) deleted.add(record.key);
    return [...deleted].filter((key) => this.#index.get(key, revision) !== undefined).length;
  }

  /** As on etcd, a compaction that was requested before the previous one finished leaves no checksum. */
  #finish(sweep: HistorySweep): void {
    this.#kept = sweep.kept;
    if (this.#storesHash) this.#hashes.store(sweep.hash);
    this.#storesHash = this.#nextSweep === undefined;
    this.#sweep = this.#nextSweep === undefined ? undefined : this.#sweepTo(this.#nextSweep);
    this.#nextSweep = undefined;
  }

  #sweepTo(revision: number): HistorySweep {
    return new HistorySweep({
      index: this.#index,
      log: this.#log,
      kept: this.#kept,
      previousRevision: this.#sweep?.revision ?? this.#compactRevision,
      revision,
    });
  }
}
