import type { KeyValue, LeaseId } from "@leaderlab/etcd-core";

/** An election key that currently exists. */
export interface KeyRecord {
  readonly key: string;
  /** The `--cluster.id` of its holder. */
  readonly value: string;
  readonly lease: LeaseId;
  readonly createRevision: number;
}

/** A put or delete of an election key. */
export interface KeyChange {
  readonly type: "put" | "delete";
  readonly key: string;
  readonly revision: number;
  readonly atMs: number;
}

/**
 * The number of changes to retain. A watcher that resumes from an older revision is not checked.
 */
const maxChanges = 4000;

/** Tracks the election keys, oldest first, and their recent changes. */
export class KeyLog {
  readonly #keys = new Map<string, KeyRecord>();
  #oldest: KeyRecord | undefined;
  /** Whether the cached `#oldest` is still valid. */
  #isOldestCached = false;
  readonly #listeners: ((change: KeyChange) => void)[] = [];
  #changes: KeyChange[] = [];
  /** The oldest revision for which the change history is complete. */
  #fromRevision = 0;

  /** Replaces the keys and discards the change history. */
  reset(kvs: readonly KeyValue[], revision: number): void {
    this.resume(kvs);
    this.#changes = [];
    this.#fromRevision = revision + 1;
  }

  /** Replaces the keys but keeps the change history, which must be consistent with them. */
  resume(kvs: readonly KeyValue[]): void {
    this.#isOldestCached = false;
    this.#keys.clear();
    for (const kv of kvs.toSorted((a, b) => a.createRevision - b.createRevision)) this.#set(kv);
  }

  append({ type, kv, atMs }: Pick<KeyChange, "type" | "atMs"> & { readonly kv: KeyValue }): void {
    this.#isOldestCached = false;
    if (type === "delete") this.#keys.delete(kv.key);
    else this.#set(kv);
    const change = { type, key: kv.key, revision: kv.modRevision, atMs };
    this.#changes.push(change);
    if (this.#changes.length > 2 * maxChanges) {
      this.#changes = this.#changes.slice(-maxChanges);
      this.#fromRevision = (this.#changes[0]?.revision ?? 0) + 1;
    }
    for (const listener of this.#listeners) listener(change);
  }

  /** Registers a listener for future changes. */
  onChange(listener: (change: KeyChange) => void): void {
    this.#listeners.push(listener);
  }

  get(key: string): KeyRecord | undefined {
    return this.#keys.get(key);
  }

  /** The first key in the queue. Keys without a lease are not part of the election. */
  get oldest(): KeyRecord | undefined {
    if (!this.#isOldestCached) this.#oldest = this.#findOldest();
    this.#isOldestCached = true;
    return this.#oldest;
  }

  /** Whether the oldest key has no lease. Such a key never expires, so it blocks the election. */
  get isBlocked(): boolean {
    const [first] = this.#keys.values();
    return first?.lease === 0n;
  }

  #findOldest(): KeyRecord | undefined {
    for (const record of this.#keys.values()) if (record.lease !== 0n) return record;
    return undefined;
  }

  /** Returns the changes since `revision`, or undefined if some of them have been discarded. */
  since(revision: number): readonly KeyChange[] | undefined {
    if (revision < this.#fromRevision) return undefined;
    let [from, to] = [0, this.#changes.length];
    while (from < to) {
      const middle = (from + to) >> 1;
      if ((this.#changes[middle] as KeyChange).revision < revision) from = middle + 1;
      else to = middle;
    }
    return this.#changes.slice(from);
  }

  #set({ key, value, lease, createRevision }: KeyValue): void {
    const existing = this.#keys.get(key);
    if (existing?.createRevision !== createRevision) this.#keys.delete(key);
    this.#keys.set(key, { key, value, lease, createRevision });
  }
}
