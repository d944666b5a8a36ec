/** Keys and values as bytes: the interface of all database backends. */
export interface KeyValueStore {
  /**
   * Runs `work` in one transaction and commits its puts and deletes atomically. The work may run again when another
   * client changed what it had read, so it must have no side effects. Rejects with a DatabaseError, or with whatever
   * the work threw (then nothing is committed).
   */
  update<T>(work: (tx: KeyValueTx) => Promise<T>): Promise<T>;
  /**
   * Runs `work` on the store as it is at one moment. The work may run again. Rejects with a DatabaseError, or with
   * whatever the work threw.
   */
  view<T>(work: (view: KeyValueView) => Promise<T>): Promise<T>;
  /** Closes files and connections. */
  close(): Promise<void>;
}

/** The store at one moment. */
export interface KeyValueView {
  get(key: Buffer): Promise<Buffer | undefined>;
  /** The keys from `start` up to, not including, `end`, with their values: at most `limit` of them, in order. */
  scan(start: Buffer, end: Buffer, options: ScanOptions): Promise<readonly KeyValue[]>;
}

/** The limit and direction of a scan. */
export interface ScanOptions {
  readonly limit: number;
  /** From the end to the start. */
  readonly isReversed?: boolean;
}

/** A key with its value. */
export interface KeyValue {
  readonly key: Buffer;
  readonly value: Buffer;
}

/** A transaction's view: its own writes over the store as it was at its first read. */
export interface KeyValueTx {
  get(key: Buffer): Promise<Buffer | undefined>;
  /** Reads many keys at once, so that `get` has them. Absent where one after the other is as quick. */
  prepare?(keys: readonly Buffer[]): Promise<void>;
  put(key: Buffer, value: Buffer): void;
  delete(key: Buffer): void;
}

/** An error of the database itself; the message is the backend's. Callers receive it, as in lnd. */
export class DatabaseError extends Error {
  override readonly name = "DatabaseError";
  readonly code = "UNKNOWN";
}
