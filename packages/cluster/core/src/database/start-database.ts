import { type DatabaseChoice, withoutPassword } from "../runtimes/node-flags.ts";
import {
  type EmbeddedPostgres,
  startEmbeddedPostgres,
} from "../runtimes/sockets/embedded-postgres.ts";
import type { Timeline } from "../timeline/timeline.ts";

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
}

/** The database that the nodes use. */
export interface StartedDatabase {
  readonly database: DatabaseChoice;
  /** The embedded server, if one was started. */
  readonly postgres: EmbeddedPostgres | undefined;
}

/**
 * Starts the embedded Postgres, unless a DSN is given. Rejects with Node's error if its port is in
 * use.
 */
export async function startDatabase(
  options: PostgresOptions,
  timeline: Timeline,
): Promise<StartedDatabase> {
  const { dsn: externalDsn, port, hasElection = true } = options;
  const postgres = externalDsn === undefined ? await startEmbeddedPostgres(port) : undefined;
  const dsn = externalDsn ?? postgres?.dsn ?? "";
  timeline.append({ kind: "postgresStarted", dsn: withoutPassword(dsn) });
  return { database: { backend: "postgres", dsn, hasElection }, postgres };
}
