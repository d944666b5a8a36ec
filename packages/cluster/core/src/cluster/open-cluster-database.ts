import { FaultError } from "@leaderlab/cluster-faults";
import type { StartedDatabase } from "../database/start-database.ts";
import type { ClusterRuntime } from "../runtimes/cluster-runtime.ts";
import type { ManagedPostgres } from "../runtimes/managed-postgres.ts";
import { withoutPassword } from "../runtimes/node-flags.ts";
import type { Timeline } from "../timeline/timeline.ts";

/** The nodes' database and, if steps can signal it, its server. */
export type ClusterDatabase = StartedDatabase & { readonly managedPostgres?: ManagedPostgres };

/** Starts the runtime's Postgres if that is the chosen database. etcd is already running. */
export async function openClusterDatabase(
  runtime: ClusterRuntime,
  backend: "etcd" | "postgres",
  timeline: Timeline,
): Promise<ClusterDatabase> {
  if (backend === "etcd") return { database: { backend }, postgres: undefined };
  const managedPostgres = await runtime.startPostgres?.();
  if (managedPostgres === undefined) throw new FaultError("this runtime has no Postgres");
  const { dsn } = managedPostgres;
  timeline.append({ kind: "postgresStarted", dsn: withoutPassword(dsn) });
  return {
    database: { backend, dsn, hasElection: true },
    postgres: { dsn, stop: () => managedPostgres.close() },
    managedPostgres,
  };
}
