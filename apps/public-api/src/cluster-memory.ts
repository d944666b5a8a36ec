/**
 * Simulated clusters that need no sockets, disks or threads, so they also run in a browser.
 *
 * @example
 * await using cluster = await startMemoryCluster({ seed: 7, nodes: 3 });
 * await cluster.advance("1m");
 *
 * @module
 */

export { startMemoryCluster } from "@leaderlab/cluster-core/memory";
export { simulate } from "@leaderlab/experiments/memory";

// The types of their arguments and results.

export type { Cluster, MemoryClusterOptions } from "@leaderlab/cluster-core/memory";
export type { SimulationOptions, SimulationResult } from "@leaderlab/experiments/memory";
