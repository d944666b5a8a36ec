/** The interface that all database backends implement. Keys and values are bytes. */
export interface KeyValueStore {
  /**
   * Runs `work` in one transaction and commits its writes atomically. `work` is retried if another
   * client changes what it read, so it must have no side effects. Rejects with a `DatabaseError`,
   * or with whatever `work` threw, in which case nothing is committed.
   */
  update<T>(work: (tx: KeyValueTx) => Promise<T>): Promise<T>;
  /**
   * Runs `work` on a read-only snapshot. `work` may be retried. Rejects with a `DatabaseError`, or
   * with whatever `work` threw.
   */
  view<T>(work: (view: KeyValueView) => Promise<T>): Promise<T>;
  /** Closes files and connections. */
  close(): Promise<void>;
}

/** A read-only snapshot of a store. */
export interface KeyValueView {
  get(key: Buffer): Promise<Buffer | undefined>;
  /**
   * Returns up to `limit` entries with keys from `start` (inclusive) to `end` (exclusive), in
   * order.
   */
  scan(start: Buffer, end: Buffer, options: ScanOptions): Promise<readonly KeyValue[]>;
}

/** The limit and direction of a scan. */
export interface ScanOptions {
  readonly limit: number;
  /** Whether to scan in descending order. Default false. */
  readonly isReversed?: boolean;
}

/** A key with its value. */
export interface KeyValue {
  readonly key: Buffer;
  readonly value: Buffer;
}

/** A transaction. Reads see its own writes on top of the snapshot taken at its first read. */
export interface KeyValueTx {
  get(key: Buffer): Promise<Buffer | undefined>;
  /**
   * Prefetches several keys for later `get` calls. Backends that would not benefit omit this
   * method.
   */
  prepare?(keys: readonly Buffer[]): Promise<void>;
  put(key: Buffer, value: Buffer): void;
  delete(key: Buffer): void;
}

/** An error from the database backend. As in lnd, its message is passed on to RPC clients. */
export class DatabaseError extends Error {
  override readonly name = "DatabaseError";
  readonly code: "UNKNOWN" | "DEADLINE_EXCEEDED";

  constructor(message?: string, options?: ErrorOptions & { code?: DatabaseError["code"] }) {
    super(message, options);
    this.code = options?.code ?? "UNKNOWN";
  }
}
