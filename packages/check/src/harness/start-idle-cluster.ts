import type { Cluster } from "@leaderlab/lnd-cluster";
import { startMemoryClusterWith } from "@leaderlab/lnd-cluster/memory";
import { leaderDefaults, predictionFlags } from "@leaderlab/lnd-timing";

/**
 * Creates an in-memory cluster with no node started yet. `lndFlags` returns a node's flags, without
 * which it has lnd's default timings. The same seed gives the same run.
 */
export function startIdleCluster(
  nodes: number,
  seed = 1,
  lndFlags: (index: number) => readonly string[] = () => [],
  etcdLatencyMs = 0,
): Promise<Cluster> {
  const ttl = leaderDefaults.ttlSeconds;
  return startMemoryClusterWith({
    runtime: "memory",
    seed,
    nodes,
    startsNodes: false,
    // With a distant etcd, a start takes long enough for faults to interrupt it.
    abridgesStartup: etcdLatencyMs === 0,
    ttl,
    lndFlags: (index) => [...predictionFlags, ...lndFlags(index)],
  });
}
