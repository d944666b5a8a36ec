import { sha256 } from "#crypto";
import type { KeyValueStore, KeyValueTx, ScanOptions } from "./key-value-store.ts";

/** lnd's databases: each is a tree of buckets with its own name. */
export type DatabaseName = "walletdb" | "macaroondb" | "channeldb";

/** The path from a database's root to a bucket, at least one name long. */
export type BucketPath = readonly [DatabaseName, string, ...string[]];

/** A transaction over buckets of named values. */
export interface BucketTx {
  get(path: BucketPath, name: string): Promise<Buffer | undefined>;
  /** Reads many values of a bucket: each counts as read by this transaction. */
  readAll(path: BucketPath, names: readonly string[]): Promise<void>;
  /** Puts a value and creates missing buckets in its path. */
  put(path: BucketPath, name: string, value: Buffer): Promise<void>;
  delete(path: BucketPath, name: string): void;
}

/**
 * Runs work in one transaction over buckets; see KeyValueStore.update.
 *
 * A bucket tree over flat keys, in lnd's layout: a key is the database's name, the 32-byte id of the containing bucket,
 * the item's own name and one byte, 0x00 for a value and 0xff for a bucket. The value of a bucket is its id, the
 * SHA-256 of its key without the database's name; the id of the root is the SHA-256 of "@". For example
 *
 *     macaroondb · c3641f85… · macrootkeys · ff   =  78313977…   the bucket
 *     macaroondb · 78313977… · 0 · 00             =  …           a value in it
 *
 * Mirrors: lnd kvdb/etcd bucket.go, as seen in its keys.
 */
export function updateBuckets<T>(
  store: KeyValueStore,
  work: (tx: BucketTx) => Promise<T>,
): Promise<T> {
  return store.update((flat) => work(bucketsOver(flat)));
}

/** A value in a bucket and its name, one character per byte. */
export interface NamedValue {
  readonly name: string;
  readonly value: Buffer;
}

/** Buckets at one moment; see KeyValueStore.view. */
export interface BucketView {
  get(path: BucketPath, name: string): Promise<Buffer | undefined>;
  /** Values of a bucket in the order of their names, in a half-open range of names. */
  scan(
    path: BucketPath,
    range: { readonly from: string; readonly to: string } & ScanOptions,
  ): Promise<readonly NamedValue[]>;
}

/** Reads buckets as they are at one moment. */
export function viewBuckets<T>(
  store: KeyValueStore,
  work: (view: BucketView) => Promise<T>,
): Promise<T> {
  return store.view((flat) =>
    work({
      get: (path, name) => flat.get(keyOf(path, name)),
      async scan(path, { from, to, ...options }) {
        const start = bucketStart(path);
        const found = await flat.scan(
          Buffer.concat([start, nameBytes(from)]),
          Buffer.concat([start, nameBytes(to)]),
          options,
        );
        return found
          .filter(({ key }) => key.at(-1) === valueMark[0])
          .map(({ key, value }) => ({
            name: key.subarray(start.length, -1).toString("latin1"),
            value,
          }));
      },
    }),
  );
}

const valueMark = Buffer.from([0x00]);
const bucketMark = Buffer.from([0xff]);
const rootId = sha256(Buffer.from("@"));

/** How many buckets' prefixes are kept; each takes a hash for every step of its path. */
const maxKept = 256;
const starts = new Map<string, Buffer>();

/** The common prefix of the keys of a bucket's values. */
function bucketStart(path: BucketPath): Buffer {
  const name = pathName(path);
  const known = starts.get(name);
  if (known !== undefined) return known;
  const [database, ...buckets] = path;
  const id = buckets.reduce((parent, bucket) => sha256(bucketKey(parent, bucket)), rootId);
  const start = Buffer.concat([Buffer.from(database), id]);
  const oldest = starts.keys().next().value;
  if (starts.size >= maxKept && oldest !== undefined) starts.delete(oldest);
  starts.set(name, start);
  return start;
}

/** The path as one text. A bucket's name may contain any character. */
function pathName(path: BucketPath): string {
  return path.map((name) => `${name.length} ${name}`).join("/");
}

function keyOf(path: BucketPath, name: string): Buffer {
  return Buffer.concat([bucketStart(path), nameBytes(name), valueMark]);
}

function bucketsOver(flat: KeyValueTx): BucketTx {
  const made = new Set<string>();
  const makeBuckets = async (path: BucketPath): Promise<void> => {
    const name = pathName(path);
    if (made.has(name)) return;
    made.add(name);
    const [database, ...buckets] = path;
    let parent = rootId;
    for (const bucket of buckets) {
      const key = bucketKey(parent, bucket);
      const id = sha256(key);
      const stored = Buffer.concat([Buffer.from(database), key]);
      if ((await flat.get(stored)) === undefined) flat.put(stored, id);
      parent = id;
    }
  };
  return {
    get: (path, name) => flat.get(keyOf(path, name)),
    async readAll(path, names) {
      const keys = names.map((name) => keyOf(path, name));
      await flat.prepare?.(keys);
      for (const key of keys) await flat.get(key);
    },
    async put(path, name, value) {
      await makeBuckets(path);
      flat.put(keyOf(path, name), value);
    },
    delete: (path, name) => flat.delete(keyOf(path, name)),
  };
}

function bucketKey(parent: Buffer, name: string): Buffer {
  return Buffer.concat([parent, nameBytes(name), bucketMark]);
}

/** Names are byte strings: one character per byte, so that binary names work. */
function nameBytes(name: string): Buffer {
  return Buffer.from(name, "latin1");
}
