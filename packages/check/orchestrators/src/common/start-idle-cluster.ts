import type { ClusterPlan } from "@leaderlab/check-model";
import type { Cluster } from "@leaderlab/cluster-core";
import { startMemoryClusterWith } from "@leaderlab/cluster-core/memory";
import { leaderDefaults, predictionFlags } from "@leaderlab/lnd-timing";

/**
 * Creates an in-memory cluster whose nodes are not started yet. They have lnd's default timings
 * unless `lndFlags` overrides them. The same seed gives the same run.
 */
export function startIdleCluster(
  nodes: number,
  seed = 1,
  lndFlags: (index: number) => readonly string[] = () => [],
  { etcdLatencyMs = 0, guard }: Pick<ClusterPlan, "etcdLatencyMs" | "guard"> = {},
): Promise<Cluster> {
  return startMemoryClusterWith({
    runtime: "memory",
    ...guard,
    seed,
    nodes,
    startsNodes: false,
    // With a distant etcd, a start takes long enough for faults to interrupt it.
    abridgesStartup: etcdLatencyMs === 0,
    ttl: leaderDefaults.ttlSeconds,
    lndFlags: (index) => [...predictionFlags, ...lndFlags(index)],
  });
}
