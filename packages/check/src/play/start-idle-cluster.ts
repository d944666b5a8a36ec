import type { Cluster } from "@leaderlab/cluster";
import { startMemoryCluster } from "@leaderlab/cluster/memory";
import { leaderDefaults } from "@leaderlab/lnd-timing";

/** lnd's own default: a stopped standby stays in the election's queue for as long. */
export const sessionTtlSeconds = leaderDefaults.ttlSeconds;

/** Simulated lnds with lnd's own timings, of which none runs yet. The same seed gives the same run. */
export function startIdleCluster(nodes: number, seed = 1): Promise<Cluster> {
  return startMemoryCluster({
    runtime: "memory",
    seed,
    nodes,
    startsNodes: false,
    sessionTtlSeconds,
  });
}
