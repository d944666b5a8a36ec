import { checkOptions } from "@leaderlab/options";
import type { PlantedBug } from "../invariants/planted-bug.ts";
import { MemoryRuntime, type MemoryRuntimeOptions } from "../runtimes/memory/memory-runtime.ts";
import type { Cluster } from "./cluster-api.ts";
import {
  type AllClusterOptions,
  clusterOptionTable,
  type MemoryClusterOptions,
  type StartMemoryClusterOptions,
} from "./cluster-options.ts";
import { type RuntimeSettings, startClusterOn } from "./start-cluster.ts";

/**
 * Starts a simulated cluster. Unlike `startCluster`, it loads no module that needs sockets or a
 * disk, so it also runs in a browser.
 */
export async function startMemoryCluster(
  options: StartMemoryClusterOptions = {},
): Promise<Cluster> {
  return startCheckedMemoryCluster(checkOptions("startMemoryCluster", options, clusterOptionTable));
}

/** The settings of a simulated cluster that only leaderlab itself chooses. */
type InternalOptions = Pick<MemoryRuntimeOptions, "abridgesStartup" | "tracer">;

/** Like `startMemoryCluster`, for a scenario's run, which may be traced or abridged. */
export async function startScenarioCluster(
  options: StartMemoryClusterOptions,
  internalOptions: InternalOptions,
): Promise<Cluster> {
  const checked = checkOptions("startMemoryCluster", options, clusterOptionTable);
  return startCheckedMemoryCluster({ ...checked, ...internalOptions });
}

/** Like `startMemoryCluster`, for options that `checkOptions` has returned. */
export function startCheckedMemoryCluster(
  options: AllClusterOptions & InternalOptions,
): Promise<Cluster> {
  const { runtime, fabric, clock, seed = 1, ...rest } = options;
  if (clock === "real") {
    throw new RangeError(
      'startCluster: a cluster in memory has a virtual clock. For real time, call startCluster without runtime: "memory".',
    );
  }
  return startMemoryClusterWith({ ...rest, seed });
}

/**
 * Like `startMemoryCluster`, but also lets simulations abridge the nodes' startup, and tests inject a
 * deliberate bug.
 */
export async function startMemoryClusterWith(
  options: MemoryClusterOptions & InternalOptions & Pick<RuntimeSettings, "canCreateNode">,
  plantedBug?: PlantedBug,
): Promise<Cluster> {
  const { seed, canCreateNode } = options;
  if (!Number.isSafeInteger(seed) || seed < 0) {
    throw new RangeError(`startCluster: the seed must be a non-negative integer, not ${seed}`);
  }
  const wrapConnection = plantedBug?.spoilConnection;
  const runtimeOptions = { ...options, ...(wrapConnection && { wrapConnection }) };
  const runtime = new MemoryRuntime(runtimeOptions);
  return startClusterOn(runtime, options, { wrapEtcd: plantedBug?.spoilEtcd, canCreateNode });
}
