import type { Clock } from "@leaderlab/clock";
import {
  type Compare,
  type KeyValue as EtcdKeyValue,
  type RangeRequest,
  type RequestOp,
  untilAvailable,
} from "@leaderlab/election-core";
import { CallTimeout } from "./call-timeout.ts";
import type { StoreClient } from "./etcd-clients.ts";
import {
  DatabaseError,
  type KeyValue,
  type KeyValueStore,
  type KeyValueTx,
  type KeyValueView,
  type ScanOptions,
} from "./key-value-store.ts";

/** lnd's timeout for each call to etcd. */
const callTimeoutMs = 30_000;
/** The maximum number of attempts for a conflicting transaction. lnd itself has no limit. */
const maxAttempts = 100;

/** A read that etcd rejected, or that timed out. */
export class EtcdReadError extends DatabaseError {}

export interface EtcdStoreOptions {
  readonly client: StoreClient;
  readonly clock: Clock;
  /** The prefix of every key: lnd's namespace, including the trailing slash. */
  readonly prefix: string;
  /** Cancels pending calls. */
  readonly signal: AbortSignal;
  /** Closes the client's connection. */
  close(): Promise<void>;
}

/**
 * Creates a store backed by etcd, using lnd's software transactional memory (STM). A transaction's
 * first read pins the revision for all later reads. The commit is a single etcd transaction that
 * compares the mod revision of every key that was read or written. If that fails, it returns the read
 * set, and the next attempt starts from those values and their revision. Large transactions therefore
 * need a high enough `--max-txn-ops` in etcd.
 *
 * Mirrors: lnd kvdb/etcd stm.
 */
export function createEtcdStore(storeOptions: EtcdStoreOptions): KeyValueStore {
  const timeout = new CallTimeout({ ...storeOptions, timeoutMs: callTimeoutMs });
  const options = { ...storeOptions, timeout, prefixBytes: Buffer.from(storeOptions.prefix) };
  return {
    async update(work) {
      let prefetched: Prefetch | undefined;
      for (let attempt = 1; ; attempt++) {
        const tx = new EtcdTx(options, prefetched);
        const result = await work(tx);
        const { conflict } = await tx.commit();
        if (conflict === undefined) return result;
        prefetched = conflict;
        if (attempt === maxAttempts) {
          throw new DatabaseError(`etcd error: stm.Commit() failed - ${attempt} conflicts`);
        }
      }
    },
    async view(work) {
      for (let attempt = 1; ; attempt++) {
        try {
          return await work(new EtcdView(options));
        } catch (error) {
          const isCompacted =
            error instanceof DatabaseError && compactedPattern.test(error.message);
          if (!isCompacted || attempt === maxAttempts) throw error;
        }
      }
    },
    close: () => options.close(),
  };
}

/** The options, plus what all calls of a store share. */
interface OpenStoreOptions extends EtcdStoreOptions {
  readonly timeout: CallTimeout;
  readonly prefixBytes: Buffer;
}

/** Matches etcd's error for a compacted revision. A view that fails with it is retried. */
const compactedPattern = /required revision has been compacted/;

/** Reads etcd at the revision of the first read. */
class Snapshot {
  readonly #options: OpenStoreOptions;
  #revision: number | undefined;

  constructor(options: OpenStoreOptions, revision?: number) {
    this.#options = options;
    this.#revision = revision;
  }

  /** The pinned revision, or undefined before the first read. */
  get revision(): number | undefined {
    return this.#revision;
  }

  async range(range: RangeRequest): Promise<readonly EtcdKeyValue[]> {
    const revision = this.#revision;
    // V8 copies an object much faster if the spread comes last.
    const request = revision === undefined ? range : { revision, serializable: true, ...range };
    const result = await callEtcd(this.#options, "stm.fetch()", (signal) =>
      this.#options.client.get(request, signal),
    );
    this.#revision ??= result.revision;
    return result.kvs;
  }
}

class EtcdView implements KeyValueView {
  readonly #options: OpenStoreOptions;
  readonly #snapshot: Snapshot;

  constructor(options: OpenStoreOptions) {
    this.#options = options;
    this.#snapshot = new Snapshot(options);
  }

  async get(key: Buffer): Promise<Buffer | undefined> {
    const [found] = await this.#range({ key: addPrefix(this.#options, key) });
    return found?.value;
  }

  scan(start: Buffer, end: Buffer, { limit, isReversed = false }: ScanOptions) {
    return this.#range({
      key: addPrefix(this.#options, start),
      rangeEnd: addPrefix(this.#options, end),
      limit,
      ...(isReversed && ({ sortOrder: "descend", sortTarget: "key" } as const)),
    });
  }

  async #range(range: RangeRequest): Promise<readonly KeyValue[]> {
    const { prefixBytes } = this.#options;
    return (await this.#snapshot.range(range)).map((kv) => ({
      key: Buffer.from(kv.key).subarray(prefixBytes.length),
      value: Buffer.from(kv.value),
    }));
  }
}

function addPrefix({ prefixBytes }: OpenStoreOptions, key: Buffer): Buffer {
  return Buffer.concat([prefixBytes, key]);
}

/**
 * Makes one call to etcd. Time spent waiting for an unavailable etcd counts towards the timeout.
 * Mirrors: the error messages of lnd's kvdb/etcd.
 */
async function callEtcd<T>(
  { clock, timeout }: OpenStoreOptions,
  step: "stm.fetch()" | "stm.Commit()",
  call: (signal: AbortSignal) => Promise<T>,
): Promise<T> {
  const repeatable = step === "stm.fetch()";
  try {
    return await timeout.run((signal) =>
      untilAvailable({ clock, signal, repeatable }, () => call(signal)),
    );
  } catch (error) {
    const text = error instanceof Error ? error.message : String(error);
    const ErrorClass = repeatable ? EtcdReadError : DatabaseError;
    throw new ErrorClass(`etcd error: ${step} failed - ${text}`, { cause: error });
  }
}

interface ReadEntry {
  /** The key in etcd, with the prefix. */
  readonly key: Buffer;
  readonly value: Buffer | undefined;
  /** 0 for a missing key. */
  readonly modRevision: number;
}

/** The current values of a transaction's read set, by key without the prefix. */
interface Prefetch {
  readonly revision: number;
  readonly reads: ReadonlyMap<string, ReadEntry>;
}

interface WriteEntry {
  /** The key in etcd, with the prefix. */
  readonly key: Buffer;
  /** The new value, or undefined to delete the key. */
  readonly value: Buffer | undefined;
}

class EtcdTx implements KeyValueTx {
  readonly #options: OpenStoreOptions;
  readonly #reads = new Map<string, ReadEntry>();
  readonly #writes = new Map<string, WriteEntry>();
  readonly #snapshot: Snapshot;
  readonly #prefetched: Prefetch | undefined;

  constructor(options: OpenStoreOptions, prefetched: Prefetch | undefined) {
    this.#options = options;
    this.#snapshot = new Snapshot(options, prefetched?.revision);
    this.#prefetched = prefetched;
  }

  async get(key: Buffer): Promise<Buffer | undefined> {
    const name = key.toString("latin1");
    const pendingWrite = this.#writes.get(name);
    if (pendingWrite !== undefined) return pendingWrite.value;
    const entry =
      this.#reads.get(name) ?? this.#prefetched?.reads.get(name) ?? (await this.#fetch(key));
    this.#reads.set(name, entry);
    return entry.value;
  }

  /** Prefetches keys with one range request, which may also return other keys between them. */
  async prepare(keys: readonly Buffer[]): Promise<void> {
    const sorted = keys.toSorted(Buffer.compare);
    const [first, last] = [sorted[0], sorted.at(-1)];
    if (first === undefined || last === undefined) return;
    const kvs = await this.#snapshot.range({
      key: addPrefix(this.#options, first),
      rangeEnd: Buffer.concat([addPrefix(this.#options, last), Buffer.alloc(1)]),
    });
    const found = new Map(kvs.map((kv) => [Buffer.from(kv.key).toString("latin1"), kv]));
    for (const key of keys) {
      const etcdKey = addPrefix(this.#options, key);
      const entry = toReadEntry(etcdKey, found.get(etcdKey.toString("latin1")));
      this.#reads.set(key.toString("latin1"), entry);
    }
  }

  put(key: Buffer, value: Buffer): void {
    this.#writes.set(key.toString("latin1"), { key: addPrefix(this.#options, key), value });
  }

  delete(key: Buffer): void {
    this.#writes.set(key.toString("latin1"), {
      key: addPrefix(this.#options, key),
      value: undefined,
    });
  }

  /** Commits. The result has a `conflict` if a key has changed since the transaction's revision. */
  async commit(): Promise<{ readonly conflict?: Prefetch }> {
    const revisionBound = (this.#snapshot.revision ?? Number.MAX_SAFE_INTEGER - 1) + 1;
    const compare: Compare[] = [
      ...[...this.#reads.values()].map(
        (read): Compare => ({
          key: read.key,
          target: "mod",
          result: "equal",
          operand: read.modRevision,
        }),
      ),
      ...[...this.#writes.values()].map(
        (write): Compare => ({
          key: write.key,
          target: "mod",
          result: "less",
          operand: revisionBound,
        }),
      ),
    ];
    if (compare.length === 0) return {};
    const success = [...this.#writes.values()].map(toWriteOp);
    const failure = [...this.#reads.values()].map(
      ({ key }): RequestOp => ({ kind: "range", request: { key } }),
    );
    const result = await callEtcd(this.#options, "stm.Commit()", (signal) =>
      this.#options.client.txn({ compare, success, failure }, signal),
    );
    if (result.succeeded) return {};
    const reads = [...this.#reads].map(([name, { key }], index) => {
      const op = result.responses[index];
      return [
        name,
        toReadEntry(key, op?.kind === "range" ? op.response.kvs[0] : undefined),
      ] as const;
    });
    return { conflict: { revision: result.revision, reads: new Map(reads) } };
  }

  async #fetch(key: Buffer): Promise<ReadEntry> {
    const etcdKey = addPrefix(this.#options, key);
    const [kv] = await this.#snapshot.range({ key: etcdKey });
    return toReadEntry(etcdKey, kv);
  }
}

function toReadEntry(key: Buffer, kv: EtcdKeyValue | undefined): ReadEntry {
  return { key, value: kv && Buffer.from(kv.value), modRevision: kv?.modRevision ?? 0 };
}

function toWriteOp({ key, value }: WriteEntry): RequestOp {
  if (value === undefined) return { kind: "deleteRange", request: { key } };
  return { kind: "put", request: { key, value } };
}
