import type { DatabaseName } from "./buckets.ts";
import type { KeyValue, KeyValueTx, KeyValueView, ScanOptions } from "./key-value-store.ts";
import type { RunStatement } from "./postgres-connection.ts";

/** The key prefix of the data that lnd keeps in tables of its own with `--db.use-native-sql`. */
export const nativeSqlPrefix = "nativesql";
export const nativeSqlTable = tableName(nativeSqlPrefix);

const databases: readonly (DatabaseName | typeof nativeSqlPrefix)[] = [
  "channeldb",
  "macaroondb",
  nativeSqlPrefix,
  "walletdb",
];

/** One table for each of lnd's databases, with lnd's names, and one for all of native SQL. */
export const postgresTables: readonly string[] = databases.map(tableName);

interface Write {
  readonly key: Buffer;
  readonly value: Buffer | undefined;
}

/** A read that is waiting to be sent in the next batch. */
interface PendingRead {
  readonly key: Buffer;
  readonly resolve: (value: Buffer | undefined) => void;
  readonly reject: (error: unknown) => void;
}

/**
 * A transaction over the tables. Reads issued in the same tick are batched into one statement, and
 * writes are sent at the end with one statement per table. A wallet of 1,200 records thus takes
 * only a few round trips.
 */
export class PostgresTx implements KeyValueTx, KeyValueView {
  readonly #run: RunStatement;
  /** Pending writes by latin1 key, with undefined for a deletion. */
  readonly #writes = new Map<string, Buffer | undefined>();
  #pendingReads: PendingRead[] = [];

  constructor(run: RunStatement) {
    this.#run = run;
  }

  async get(key: Buffer): Promise<Buffer | undefined> {
    const name = key.toString("latin1");
    if (this.#writes.has(name)) return this.#writes.get(name);
    return new Promise((resolve, reject) => {
      this.#pendingReads.push({ key, resolve, reject });
      if (this.#pendingReads.length === 1) queueMicrotask(() => void this.#read());
    });
  }

  /**
   * Scans a key range, ignoring this transaction's own writes. That is safe, because only read-only
   * views scan.
   */
  async scan(start: Buffer, end: Buffer, options: ScanOptions): Promise<readonly KeyValue[]> {
    const table = findTable(start);
    return table === undefined ? [] : this.#run({ ...options, kind: "scan", table, start, end });
  }

  put(key: Buffer, value: Buffer): void {
    this.#writes.set(key.toString("latin1"), value);
  }

  delete(key: Buffer): void {
    this.#writes.set(key.toString("latin1"), undefined);
  }

  /** Sends all puts and deletes. */
  async flush(): Promise<void> {
    const writes = [...this.#writes].map(
      ([name, value]): Write => ({ key: Buffer.from(name, "latin1"), value }),
    );
    for (const [table, items] of groupByTable(writes)) {
      const keys = items.filter(({ value }) => value === undefined).map(({ key }) => key);
      const rows = items.filter((write): write is KeyValue => write.value !== undefined);
      if (keys.length > 0) await this.#run({ kind: "delete", table, keys });
      if (rows.length > 0) await this.#run({ kind: "upsert", table, rows });
    }
  }

  /** Sends the current batch of reads. Never rejects; a failure rejects each read instead. */
  async #read(): Promise<void> {
    const pendingReads = this.#pendingReads;
    this.#pendingReads = [];
    try {
      const found = new Map<string, Buffer>();
      for (const [table, items] of groupByTable(pendingReads)) {
        const rows = await this.#run({ kind: "select", table, keys: items.map(({ key }) => key) });
        for (const { key, value } of rows) found.set(key.toString("latin1"), value);
      }
      for (const { key, resolve } of pendingReads) resolve(found.get(key.toString("latin1")));
    } catch (error) {
      for (const { reject } of pendingReads) reject(error);
    }
  }
}

/** Returns the table that holds a key, or undefined if the key is in none of lnd's databases. */
export function findTable(key: Buffer): string | undefined {
  const [table] = groupByTable([{ key }]).keys();
  return table;
}

function tableName(database: string): string {
  return `${database}_kv`;
}

/**
 * Groups keys by table. Tables are sorted by name, so that all transactions take their locks in the
 * same order.
 */
function groupByTable<T extends { readonly key: Buffer }>(
  items: readonly T[],
): ReadonlyMap<string, readonly T[]> {
  const tables = new Map<string, T[]>();
  for (const database of databases) {
    const name = Buffer.from(database);
    const matching = items.filter(({ key }) => key.subarray(0, name.length).equals(name));
    if (matching.length > 0) tables.set(tableName(database), matching);
  }
  return tables;
}
