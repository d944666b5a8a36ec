import type { Clock, Random } from "@leaderlab/clock";
import { postgresTexts } from "../errors/postgres-texts.ts";
import type { Log } from "../log/log.ts";
import { isBucketKey } from "./buckets.ts";
import { DatabaseError, type KeyValue, type KeyValueStore } from "./key-value-store.ts";
import type { PostgresConnection, PostgresStatement } from "./postgres-connection.ts";
import { isConflict, toStatementError, toTransactionError } from "./postgres-failure.ts";
import type { PostgresPool } from "./postgres-pool.ts";
import { nativeSqlTable, PostgresTx } from "./postgres-tx.ts";
import { retryConflicts } from "./retry-conflicts.ts";

/** pgx checks a connection that has been unused for longer than this, and replaces a dead one. */
const pingAfterIdleMs = 1000;

type TransactionMode = "view" | "update";

/** The dependencies of the Postgres backend. */
export interface PostgresDeps {
  readonly clock: Clock;
  readonly random: Pick<Random, "nextFloat">;
  /** Cancels pending work. */
  readonly signal: AbortSignal;
  readonly log?: Log | undefined;
  /** Called after a failure that lnd logs as critical, and therefore shuts down for. */
  readonly requestShutdown?: (() => void) | undefined;
}

/** Options of a `PostgresStore`. */
export interface PostgresStoreOptions extends PostgresDeps {
  /** The timeout of each read and write. It does not cover BEGIN and COMMIT. 0 disables it. */
  readonly timeoutMs: number;
}

/**
 * A store backed by Postgres, with serializable transactions. Like lnd, it does not check
 * leadership, so two nodes can use it at once.
 *
 * lnd's bucket interface cannot return an error from a read. A failed read therefore panics, and is
 * logged as critical, which shuts the node down. Any other failure (to connect, begin, create a
 * bucket, write or commit) fails only its transaction. Only serialization conflicts are retried.
 *
 * Mirrors: lnd kvdb/sqlbase. Deviates: the tables have lnd's names, but only a key and a value
 * column, so a transaction takes fewer statements.
 */
export class PostgresStore implements KeyValueStore {
  readonly #pool: PostgresPool;
  readonly #options: PostgresStoreOptions;

  constructor(pool: PostgresPool, options: PostgresStoreOptions) {
    this.#pool = pool;
    this.#options = options;
  }

  update: KeyValueStore["update"] = (work) =>
    this.#transact("update", async (tx) => {
      const result = await work(tx);
      await tx.flush();
      return result;
    });

  view: KeyValueStore["view"] = (work) => this.#transact("view", work);

  async close(): Promise<void> {
    this.#pool.close();
  }

  #transact<T>(mode: TransactionMode, work: (tx: PostgresTx) => Promise<T>): Promise<T> {
    return retryConflicts(() => this.#transactOnce(mode, work), this.#options);
  }

  async #transactOnce<T>(mode: TransactionMode, work: (tx: PostgresTx) => Promise<T>): Promise<T> {
    const connection = await this.#begin();
    try {
      const tx = new PostgresTx((statement) => this.#run(connection, statement, mode));
      const result = await work(tx);
      await connection.run({ kind: "commit" }).catch((error) => {
        throw this.#toError(error);
      });
      this.#pool.release(connection);
      return result;
    } catch (error) {
      await connection.run({ kind: "rollback" }).then(
        () => this.#pool.release(connection),
        () => this.#pool.discard(connection),
      );
      throw error;
    }
  }

  /** Begins a transaction. Each retry discards an idle connection, so there are at most two. */
  async #begin(): Promise<PostgresConnection> {
    for (;;) {
      const { connection, idleMs } = await this.#pool.acquire().catch((error) => {
        throw toTransactionError(error);
      });
      try {
        await connection.run({ kind: "begin" });
        return connection;
      } catch (error) {
        this.#pool.discard(connection);
        if (idleMs <= pingAfterIdleMs) throw this.#toError(error);
      }
    }
  }

  /** Runs a read or a write. As in pgx, a timeout closes the connection. */
  async #run(
    connection: PostgresConnection,
    statement: PostgresStatement,
    mode: TransactionMode,
  ): Promise<readonly KeyValue[]> {
    const { clock, timeoutMs } = this.#options;
    let timeout: DatabaseError | undefined;
    const onTimeout = () => {
      timeout = new DatabaseError(postgresTexts.timeout, { code: "DEADLINE_EXCEEDED" });
      connection.close();
    };
    // Native SQL does not use the bucket interface, so it has neither the timeout nor the panics.
    const isNative = "table" in statement && statement.table === nativeSqlTable;
    const timer = timeoutMs > 0 && !isNative ? clock.setTimer(timeoutMs, onTimeout) : undefined;
    try {
      return await connection.run(statement);
    } catch (cause) {
      if (this.#pool.closeReason !== undefined) throw this.#pool.closeReason;
      const error = timeout ?? toStatementError(cause);
      if (!isNative && panicsOnFailure(statement, mode) && !isConflict(error)) {
        logFailedRead(error, this.#options.log);
        this.#options.requestShutdown?.();
      }
      throw toTransactionError(error);
    } finally {
      timer?.cancel();
    }
  }

  #toError(cause: unknown): DatabaseError {
    return this.#pool.closeReason ?? toTransactionError(toStatementError(cause));
  }
}

/** Logs a failed read, after which the node must shut down. Mirrors: lnd sqlbase.catchPanic. */
export function logFailedRead(error: Error, log: PostgresDeps["log"]): void {
  log?.("CRT", "SQLB", postgresTexts.panic(error.message));
  log?.("INF", "SQLB", "Sending request for shutdown");
}

/** Returns whether a statement is a read. An update reads a bucket's own key only to create it. */
function panicsOnFailure(statement: PostgresStatement, mode: TransactionMode): boolean {
  return mode === "view" || (statement.kind === "select" && !statement.keys.every(isBucketKey));
}
