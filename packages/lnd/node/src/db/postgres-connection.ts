import type { KeyValue, ScanOptions } from "./key-value-store.ts";
import type { PostgresDsn } from "./postgres-dsn.ts";

/**
 * The statements that a node sends to Postgres. They are data rather than SQL, so that a simulated
 * server can run them too.
 */
export type PostgresStatement =
  | { readonly kind: "begin" | "commit" | "rollback" }
  | ({ readonly table: string } & TableOperation);

type TableOperation =
  /** Creates the table if it is missing. Waits for other sessions' locks even if it exists. */
  | { readonly kind: "create" }
  | { readonly kind: "select" | "delete"; readonly keys: readonly Buffer[] }
  | ({ readonly kind: "scan"; readonly start: Buffer; readonly end: Buffer } & ScanOptions)
  | { readonly kind: "upsert"; readonly rows: readonly KeyValue[] };

/** Runs a statement and returns its rows. */
export type RunStatement = (statement: PostgresStatement) => Promise<readonly KeyValue[]>;

/** One session with a real or a simulated Postgres. */
export interface PostgresConnection {
  /**
   * Runs statements in order. Rejects with a `PostgresError`. Once the connection is lost, every
   * statement rejects with the error that ended it.
   */
  readonly run: RunStatement;
  /** Drops the connection without waiting for the server. Pending statements reject. */
  close(): void;
}

/** Opens a connection. Rejects with a `PostgresError`, also when the signal aborts first. */
export type ConnectPostgres = (
  dsn: PostgresDsn,
  signal: AbortSignal,
) => Promise<PostgresConnection>;

/** An error from the server, which has a severity, or from the connection to it. */
export interface PostgresError extends Error {
  /** SQLSTATE, or Node's code for a socket error. */
  readonly code?: string;
  readonly severity?: string;
  readonly address?: string;
}
