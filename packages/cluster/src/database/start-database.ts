import { type DatabaseChoice, withoutPassword } from "../runtimes/node-flags.ts";
import type { Timeline } from "../timeline/timeline.ts";
import { type EmbeddedPostgres, startEmbeddedPostgres } from "./embedded-postgres.ts";

/** The Postgres to use. */
export interface PostgresOptions {
  /** A real one; default: one in memory. */
  readonly dsn?: string;
  /** The port of the one in memory; 0 for a free one. */
  readonly port?: number;
  /** Default true. Without an election every node runs at once, which lnd does not prevent either. */
  readonly hasElection?: boolean;
}

/** The database of the nodes. */
export interface StartedDatabase {
  readonly database: DatabaseChoice;
  /** The one in memory, if there is one. */
  readonly postgres: EmbeddedPostgres | undefined;
}

/** Starts the Postgres in memory, unless there is a real one. Rejects with Node's error when its port is in use. */
export async function startDatabase(
  options: PostgresOptions,
  timeline: Timeline,
): Promise<StartedDatabase> {
  const { dsn: given, port, hasElection = true } = options;
  const postgres = given === undefined ? await startEmbeddedPostgres(port) : undefined;
  const dsn = given ?? postgres?.dsn ?? "";
  timeline.append({ kind: "postgresStarted", dsn: withoutPassword(dsn) });
  return { database: { backend: "postgres", dsn, hasElection }, postgres };
}
