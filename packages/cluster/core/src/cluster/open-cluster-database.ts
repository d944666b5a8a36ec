import { FaultError } from "@leaderlab/cluster-faults";
import type { ClusterRuntime } from "../runtimes/cluster-runtime.ts";
import type { ManagedPostgres } from "../runtimes/managed-postgres.ts";
import { type DatabaseChoice, withoutPassword } from "../runtimes/node-flags.ts";
import type { Timeline } from "../timeline/timeline.ts";

/** The database that a cluster asks for. Without a DSN, Postgres is the runtime's own. */
export interface DatabaseRequest {
  readonly backend: DatabaseChoice["backend"];
  readonly dsn?: string;
  /** Default: true. */
  readonly hasElection?: boolean;
}

/** The nodes' database and, if the cluster has started one, its Postgres. */
export interface ClusterDatabase {
  readonly database: DatabaseChoice;
  readonly postgres: ManagedPostgres | undefined;
}

/** Starts the runtime's Postgres if that is the chosen database. etcd is already running. */
export async function openClusterDatabase(
  runtime: Pick<ClusterRuntime, "startPostgres">,
  { backend, dsn: externalDsn, hasElection = true }: DatabaseRequest,
  timeline: Timeline,
): Promise<ClusterDatabase> {
  if (backend !== "postgres") return { database: { backend, hasElection }, postgres: undefined };
  const postgres = externalDsn === undefined ? await runtime.startPostgres?.() : undefined;
  const dsn = externalDsn ?? postgres?.dsn;
  if (dsn === undefined) throw new FaultError("this runtime has no Postgres");
  timeline.append({ kind: "postgresStarted", dsn: withoutPassword(dsn) });
  return { database: { backend, dsn, hasElection }, postgres };
}
