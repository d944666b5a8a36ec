import type { Cluster } from "@leaderlab/cluster";
import { startMemoryCluster } from "@leaderlab/cluster/memory";
import { leaderDefaults } from "@leaderlab/lnd-timing";

/** lnd's default session TTL. A stopped standby stays in the election queue for this long. */
export const sessionTtlSeconds = leaderDefaults.ttlSeconds;

/**
 * Creates an in-memory cluster with lnd's default timings and no node started yet. The same seed
 * gives the same run.
 */
export function startIdleCluster(nodes: number, seed = 1): Promise<Cluster> {
  return startMemoryCluster({
    runtime: "memory",
    seed,
    nodes,
    startsNodes: false,
    sessionTtlSeconds,
  });
}
