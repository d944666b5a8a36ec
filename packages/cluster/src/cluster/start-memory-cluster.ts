import { checkOptions } from "@leaderlab/options";
import type { PlantedBug } from "../invariants/planted-bug.ts";
import { MemoryRuntime } from "../runtimes/memory/memory-runtime.ts";
import { clusterOptionTable, type MemoryClusterOptions } from "./cluster-options.ts";
import type { Cluster } from "./running-cluster.ts";
import { startClusterOn } from "./start-cluster.ts";

/** Starts a simulated cluster. Unlike `startCluster`, this loads nothing that needs sockets or a disk. */
export async function startMemoryCluster(options: MemoryClusterOptions): Promise<Cluster> {
  checkOptions("startMemoryCluster", options, clusterOptionTable);
  return startMemoryClusterWith(options);
}

/** Like `startMemoryCluster`, with an intentional bug; for tests only. */
export async function startMemoryClusterWith(
  options: MemoryClusterOptions,
  planted?: PlantedBug,
): Promise<Cluster> {
  const { seed } = options;
  if (!Number.isSafeInteger(seed) || seed < 0) {
    throw new RangeError(`startCluster: the seed is a whole number from 0 on, not ${seed}`);
  }
  const spoilConnection = planted?.spoilConnection;
  const spoiled = { ...options, ...(spoilConnection && { spoilConnection }) };
  const runtime = new MemoryRuntime(spoiled);
  return startClusterOn(runtime, options, { spoilEtcd: planted?.spoilEtcd });
}
