/**
 * Simulated clusters that need no sockets, disks or threads, so they also run in a browser.
 *
 * @example
 * await using cluster = await startMemoryCluster({ seed: 7, nodes: 3 });
 * await cluster.advance("1m");
 *
 * @module
 */

export { simulate } from "@leaderlab/experiments/memory";
export { startMemoryCluster } from "@leaderlab/lnd-cluster/memory";

// The types of their arguments and results.

export type { SimulationOptions, SimulationResult } from "@leaderlab/experiments/memory";
export type { Cluster, MemoryClusterOptions } from "@leaderlab/lnd-cluster/memory";
