import { checkOptions, type OptionTable } from "@leaderlab/options";
import type { PlantedBug } from "../invariants/planted-bug.ts";
import { MemoryRuntime, type MemoryRuntimeOptions } from "../runtimes/memory/memory-runtime.ts";
import type { Cluster } from "./cluster-api.ts";
import {
  type AllClusterOptions,
  clusterOptionTable,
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
type InternalOptions = Pick<MemoryRuntimeOptions, "abridgesStartup" | "tracer"> &
  Pick<RuntimeSettings, "canCreateNode">;

const optionTable: OptionTable<AllClusterOptions & InternalOptions> = {
  ...clusterOptionTable,
  abridgesStartup: true,
  tracer: true,
  canCreateNode: true,
};

/**
 * Like `startMemoryCluster`, but also lets experiments trace a run or abridge the nodes' startup,
 * and tests inject a deliberate bug.
 */
export async function startMemoryClusterWith(
  options: StartMemoryClusterOptions & InternalOptions,
  plantedBug?: PlantedBug,
): Promise<Cluster> {
  return startCheckedMemoryCluster(
    checkOptions("startMemoryCluster", options, optionTable),
    plantedBug,
  );
}

/** Like `startMemoryCluster`, for options that `checkOptions` has returned. */
export async function startCheckedMemoryCluster(
  options: AllClusterOptions & InternalOptions,
  plantedBug?: PlantedBug,
): Promise<Cluster> {
  const { runtime, clock, seed = 1, canCreateNode, ...rest } = options;
  if (clock === "real") {
    throw new RangeError(
      'startCluster: a cluster in memory has a virtual clock. For real time, call startCluster without runtime: "memory".',
    );
  }
  if (!Number.isSafeInteger(seed) || seed < 0) {
    throw new RangeError(`startCluster: the seed must be a non-negative integer, not ${seed}`);
  }
  const wrapConnection = plantedBug?.spoilConnection;
  const runtimeOptions = { ...rest, seed, ...(wrapConnection && { wrapConnection }) };
  return startClusterOn(new MemoryRuntime(runtimeOptions), rest, {
    wrapEtcd: plantedBug?.spoilEtcd,
    canCreateNode,
  });
}
