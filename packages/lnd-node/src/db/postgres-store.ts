import type { Clock, Random } from "@leaderlab/clock";
import { withDeadline } from "@leaderlab/election";
import type pg from "pg";
import { LndError } from "../errors/index.ts";
import { postgresTexts } from "../errors/postgres-texts.ts";
import { DatabaseError, type KeyValueStore } from "./key-value-store.ts";
import { type PostgresDsn, parsePostgresDsn } from "./postgres-dsn.ts";
import { formatConnectError, formatStatementError, isQueryTimeout } from "./postgres-failure.ts";
import { createPostgresPool, type PostgresPool } from "./postgres-pool.ts";
import { getTlsOptions } from "./postgres-tls.ts";
import { PostgresTx, postgresTables } from "./postgres-tx.ts";
import { retryConflicts } from "./retry-conflicts.ts";

/** How long to wait for a connection. */
const connectTimeoutMs = 30_000;
/**
 * The driver's timeouts fire this much later than the store's. They exist only to drop connections
 * to an unresponsive server, so they must not preempt the store's more specific errors.
 */
const driverGraceMs = 1000;
/** The longest delay that Node's timers support. */
const maxTimerMs = 2 ** 31 - 1;
/** The pool size with `--db.postgres.maxconnections=0`, which means unlimited in lnd. */
const maxConnections = 100;
/** The advisory lock that guards table creation. The value is arbitrary. */
const tablesLock = 0x6c6e_646b;

export interface PostgresStoreOptions {
  readonly dsn: string;
  /** The statement timeout. 0 disables it. */
  readonly timeoutMs: number;
  /** The pool size. 0 means unlimited. */
  readonly maxConnections: number;
  readonly clock: Clock;
  readonly random: Pick<Random, "nextFloat">;
  /** Cancels pending work. */
  readonly signal: AbortSignal;
}

/**
 * Opens a store backed by Postgres, with a table for each of lnd's databases and serializable
 * transactions. Like lnd, it does not check leadership, so two nodes can use it at once. Rejects
 * with a `DatabaseError` if the database cannot be reached.
 *
 * Mirrors: lnd kvdb/postgres. Deviates: the tables have lnd's names, but only a key and a value
 * column.
 */
export async function openPostgresStore(options: PostgresStoreOptions): Promise<KeyValueStore> {
  const dsn = parsePostgresDsn(options.dsn);
  const pool = createPostgresPool({
    ...dsn,
    ssl: getTlsOptions(dsn),
    max: options.maxConnections > 0 ? options.maxConnections : maxConnections,
    connectionTimeoutMillis: connectTimeoutMs + driverGraceMs,
    ...(options.timeoutMs > 0 && {
      statement_timeout: options.timeoutMs,
      query_timeout: Math.min(options.timeoutMs + driverGraceMs, maxTimerMs),
    }),
  });
  const store = new PostgresStore(pool, dsn, options);
  try {
    await store.createTables();
    return store;
  } catch (error) {
    await store.close();
    throw error;
  }
}

class PostgresStore implements KeyValueStore {
  readonly #pool: PostgresPool;
  readonly #dsn: PostgresDsn;
  readonly #options: PostgresStoreOptions;
  /** The clients that are in a transaction. */
  readonly #activeClients = new Set<pg.PoolClient>();
  #closed: Promise<void> | undefined;

  constructor(pool: PostgresPool, dsn: PostgresDsn, options: PostgresStoreOptions) {
    this.#pool = pool;
    this.#dsn = dsn;
    this.#options = options;
    options.signal.addEventListener("abort", () => this.#dropActiveClients(), { once: true });
  }

  async createTables(): Promise<void> {
    await this.#transact(async (client) => {
      // Without the lock, two nodes that start together would both try to create a table.
      await client.query("SELECT pg_advisory_xact_lock($1)", [tablesLock]);
      for (const table of postgresTables) {
        await client.query(
          `CREATE TABLE IF NOT EXISTS ${table} (key bytea PRIMARY KEY, value bytea NOT NULL)`,
        );
      }
    });
  }

  update: KeyValueStore["update"] = (work) =>
    this.#transact(async (client) => {
      const tx = new PostgresTx(client);
      const result = await work(tx);
      await tx.flush();
      return result;
    });

  view: KeyValueStore["view"] = (work) => this.#transact((client) => work(new PostgresTx(client)));

  close(): Promise<void> {
    this.#closed ??= this.#pool.close();
    return this.#closed;
  }

  async #transact<T>(work: (client: pg.PoolClient) => Promise<T>): Promise<T> {
    try {
      return await retryConflicts(() => this.#transactOnce(work), this.#options);
    } catch (error) {
      throw asDatabaseError(error);
    }
  }

  async #transactOnce<T>(work: (client: pg.PoolClient) => Promise<T>): Promise<T> {
    const client = await this.#connect();
    this.#activeClients.add(client);
    let isBroken = false;
    try {
      await client.query("BEGIN ISOLATION LEVEL SERIALIZABLE");
      const result = await work(client);
      await client.query("COMMIT");
      return result;
    } catch (error) {
      isBroken = isQueryTimeout(error) || !(await tryRollback(client));
      throw isBroken ? this.#connectionError(error) : error;
    } finally {
      if (this.#activeClients.delete(client)) client.release(isBroken);
    }
  }

  /** Converts the error of a transaction whose connection was lost, which has no SQLSTATE. */
  #connectionError(error: unknown): unknown {
    const { signal } = this.#options;
    if (signal.aborted) return new DatabaseError((signal.reason as Error).message);
    if (error instanceof LndError || error instanceof DatabaseError) return error;
    if (isQueryTimeout(error)) return new DatabaseError(postgresTexts.deadlineExceeded);
    return new DatabaseError(formatStatementError(error), { cause: error });
  }

  /**
   * Closes the connections of open transactions, so that an unresponsive server cannot block a
   * shutdown.
   */
  #dropActiveClients(): void {
    for (const client of this.#activeClients) client.release(true);
    this.#activeClients.clear();
  }

  async #connect(): Promise<pg.PoolClient> {
    const { clock, signal: stopSignal } = this.#options;
    if (this.#closed !== undefined) throw new DatabaseError(postgresTexts.closed);
    const connecting = this.#pool.connect();
    try {
      return await withDeadline(
        clock,
        connectTimeoutMs,
        (signal) => Promise.race([connecting, rejectOnAbort(signal)]),
        stopSignal,
      );
    } catch (error) {
      connecting.then(
        (client) => client.release(true),
        () => {},
      );
      if (stopSignal.aborted) throw new DatabaseError((stopSignal.reason as Error).message);
      throw new DatabaseError(formatConnectError(error, this.#dsn), { cause: error });
    }
  }
}

/** Rolls back, and returns whether the connection can be reused. */
async function tryRollback(client: pg.PoolClient): Promise<boolean> {
  try {
    await client.query("ROLLBACK");
    return true;
  } catch {
    return false;
  }
}

function asDatabaseError(error: unknown): unknown {
  // Errors thrown by the caller's own code pass through unchanged.
  if (error instanceof LndError || error instanceof DatabaseError) return error;
  const isDriverError = error instanceof Error && "code" in error;
  return isDriverError ? new DatabaseError(formatStatementError(error), { cause: error }) : error;
}

function rejectOnAbort(signal: AbortSignal): Promise<never> {
  return new Promise((_resolve, reject) => {
    const fail = () => reject(signal.reason as Error);
    if (signal.aborted) fail();
    else signal.addEventListener("abort", fail, { once: true });
  });
}
