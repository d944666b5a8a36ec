import type { Undo } from "@leaderlab/cluster-faults";
import type { KeyValueStore } from "@leaderlab/lnd-node";

/** Selects the Postgres that stores the nodes' state. */
export interface PostgresOptions {
  /** The DSN of an external server. Default: an embedded, in-memory server. */
  readonly dsn?: string;
  /** The embedded server's port. Default: 0, which picks a free port. */
  readonly port?: number;
  /**
   * Whether the nodes elect a leader. Without an election, all nodes run at once on the same
   * database, as real lnd nodes would. Default: true.
   */
  readonly hasElection?: boolean;
  /**
   * Replaces the embedded server with a simulated one that keeps its rows here. A cluster of fewer
   * than two nodes then has neither an election nor an etcd.
   * @internal
   */
  readonly store?: KeyValueStore;
}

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
