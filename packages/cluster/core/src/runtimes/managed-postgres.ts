import type { Undo } from "@leaderlab/cluster-faults";

/**
 * A Postgres whose life cycle the cluster manages. The cluster calls one method at a time, only in a
 * state in which it has an effect, and records the events.
 */
export interface ManagedPostgres {
  /** The connection string to pass as `--db.postgres.dsn`. It stays the same across restarts. */
  readonly dsn: string;
  /** Kills the server, keeping its data. Connections break without an error message. */
  kill(): Promise<void>;
  /** Performs a fast shutdown, like SIGINT, which ends every session. Resolves at the exit. */
  stop(): Promise<void>;
  /** Restarts the server. Resolves when it accepts connections. */
  start(): Promise<void>;
  /** Pauses all of the server's processes, like SIGSTOP. */
  pause(): void | Promise<void>;
  resume(): void | Promise<void>;
  /** Erases the data of the stopped server. */
  wipe(): Promise<void>;
  /**
   * Holds an ACCESS EXCLUSIVE lock on a table until it is undone or the server stops. Rejects with a
   * FaultError if the table does not exist.
   */
  lockTable(table: string): Undo | Promise<Undo>;
  /** Shuts the server down permanently, in whichever state it is. */
  close(): Promise<void>;
}
