import { fenceSql, readEarlierFence } from "../harness/fenced-postgres.ts";
import { startRealPostgres } from "../harness/real-postgres.ts";
import { DelayingRelay, measureRoundTrip } from "./delaying-relay.ts";
import type { Environment } from "./environment.ts";
import { createFencedDatabase } from "./fenced-database.ts";
import { restoreDatabase } from "./used-node/snapshot.ts";

export type ClusterDatabase = Awaited<ReturnType<typeof startClusterDatabase>>;

/** Starts a Postgres with a fenced database, which is empty or has the tables of the setup's snapshot. */
export async function startClusterDatabase({ folder, defer, setup }: Environment) {
  const { snapshot, tables, earlierLnd, latencyMs = 0 } = setup;
  const server = defer(await startRealPostgres(folder));
  // A cluster that is about to be upgraded has the fence of leaderlab 1.0.0.
  const fence = earlierLnd ? readEarlierFence(2) : fenceSql;
  const { admin, nodes } = await createFencedDatabase(server.dsn, "lnd", fence);
  if (snapshot) await restoreDatabase(nodes[0] ?? "", snapshot, tables);
  const relay = latencyMs > 0 ? defer(await DelayingRelay.start(admin)) : undefined;
  const reroute = (dsn: string) => relay?.reroute(dsn) ?? dsn;
  return {
    server,
    /** The superuser's DSN. */
    admin,
    /** Each node's DSN. */
    nodes: nodes.map(reroute),
    /** Turns on the setup's latency, and returns the round trip that results, in milliseconds. */
    addLatency(): Promise<number> {
      if (relay) relay.delayMs = latencyMs;
      return measureRoundTrip(reroute(admin));
    },
  };
}
