import { createTombstone } from "../common/record.ts";
import { type ByteString, type KeyRange, type LeaseId, noLease } from "../common/requests.ts";
import type { KeyValue } from "../common/responses.ts";
import type { StoreCounters } from "../common/store-counters.ts";
import type { KeyIndex, RangeResult } from "./key-index.ts";
import type { ReadView } from "./read-view.ts";

/** Keeps track of which keys are attached to which lease. */
export interface LeaseAttachments {
  attach(lease: LeaseId, key: ByteString): void;
  detach(lease: LeaseId, key: ByteString): void;
}

/** The part of the store that a write transaction uses. */
export interface WritableStore {
  readonly revision: number;
  readonly compactRevision: number;
  readonly index: KeyIndex;
  readonly leases: LeaseAttachments;
  readonly counters: StoreCounters;
}

/**
 * A write transaction. Every key change goes through this class, including lease expiries. All
 * writes of a transaction share one revision, and it reads its own writes. There is no rollback,
 * because the caller validates everything first.
 */
export class WriteTxn implements ReadView {
  readonly compactRevision: number;
  readonly counters: StoreCounters;
  /** The writes so far, in order. */
  readonly changes: KeyValue[] = [];
  readonly #beginRevision: number;
  readonly #index: KeyIndex;
  readonly #leases: LeaseAttachments;

  constructor(store: WritableStore) {
    this.compactRevision = store.compactRevision;
    this.counters = store.counters;
    this.#beginRevision = store.revision;
    this.#index = store.index;
    this.#leases = store.leases;
  }

  /** The store's revision until the first write, and the next revision after that. */
  get revision(): number {
    return this.changes.length === 0 ? this.#beginRevision : this.#beginRevision + 1;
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

  /** Writes a key. The lease must exist, or be 0n. */
  put(key: ByteString, value: ByteString, lease: LeaseId): void {
    const previous = this.#index.get(key);
    const revision = this.#beginRevision + 1;
    this.#append({
      // All versions share one copy of the key.
      key: previous?.key ?? key,
      value,
      createRevision: previous?.createRevision ?? revision,
      modRevision: revision,
      version: (previous?.version ?? 0) + 1,
      // Every parsed 0n is a separate allocation, so all records share one.
      lease: lease === noLease ? noLease : lease,
    });
    const previousLease = previous?.lease ?? noLease;
    if (previousLease === lease) return;
    if (previousLease !== noLease) this.#leases.detach(previousLease, key);
    if (lease !== noLease) this.#leases.attach(lease, key);
  }

  /** Deletes a key; false when it does not exist. */
  delete(key: ByteString): boolean {
    const previous = this.#index.get(key);
    if (previous === undefined) return false;
    this.#append(createTombstone(previous.key, this.#beginRevision + 1));
    if (previous.lease !== noLease) this.#leases.detach(previous.lease, key);
    return true;
  }

  #append(record: KeyValue): void {
    this.#index.append(record);
    this.changes.push(record);
  }
}
