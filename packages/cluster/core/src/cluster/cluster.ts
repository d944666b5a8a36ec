import {
  createScaledClock,
  createSeededRandom,
  createSystemRandom,
  requireRealNextTick,
} from "@leaderlab/clock";
import { createRealClock } from "@leaderlab/clock/real";
import { createMemoryStore } from "@leaderlab/lnd-node";
import { createRunFolder, removeRunFolder } from "@leaderlab/lnd-node/run-folder";
import { checkOptions } from "@leaderlab/options";
import { SocketsRuntime } from "../runtimes/sockets/sockets-runtime.ts";
import type { Cluster } from "./cluster-api.ts";
import {
  type AllClusterOptions,
  clusterOptionTable,
  type MemoryClusterOptions,
  type SocketsClusterOptions,
  type StartClusterOptions,
} from "./cluster-options.ts";
import { pauseWhenServing } from "./pause-when-serving.ts";
import { type RuntimeSettings, startClusterOn } from "./start-cluster.ts";
import { startCheckedMemoryCluster } from "./start-memory-cluster.ts";

export type ClusterOptions = SocketsClusterOptions | MemoryClusterOptions;

/**
 * Starts etcd and then the nodes, in order, so that `lnd-1` becomes the leader. If a port is in
 * use, rejects with Node's error (such as EADDRINUSE) or a ListenError, and leaves nothing running.
 *
 * @example
 * await using cluster = await startCluster({ nodes: 3, clock: "virtual" });
 * await cluster.link("lnd-1", "etcd").partition();
 * await cluster.advance("1m");
 */
export async function startCluster(given: StartClusterOptions = {}): Promise<Cluster> {
  const checked = checkOptions("startCluster", given, clusterOptionTable);
  const options = { ...checked, history: checked.history ?? {} };
  return options.runtime === "memory"
    ? startCheckedMemoryCluster(options)
    : startSocketsCluster(withFencedDatabase(options));
}

/** Gives a fenced cluster a database in this process, unless it names one. That needs no PGlite. */
function withFencedDatabase(options: AllClusterOptions): AllClusterOptions {
  const { fence, db, postgres, openDatabase } = options;
  if (!fence || (db ?? postgres ?? openDatabase) !== undefined) return options;
  const store = createMemoryStore();
  return { ...options, openDatabase: () => store };
}

async function startSocketsCluster(options: AllClusterOptions): Promise<Cluster> {
  requireRealNextTick();
  if (options.clock === "virtual" && options.etcd !== undefined) {
    throw new TypeError(
      'startCluster: the leases of an external etcd run in real time. Remove etcd or clock: "virtual".',
    );
  }
  if (options.postgres !== undefined && options.openDatabase !== undefined) {
    throw new TypeError("startCluster: pass either postgres or openDatabase, not both");
  }
  if (options.db !== undefined && (options.postgres ?? options.openDatabase) !== undefined) {
    throw new TypeError("startCluster: db cannot be combined with postgres or openDatabase");
  }
  const {
    clock = "real",
    seed,
    random = seed === undefined ? createSystemRandom() : createSeededRandom(seed),
    folder = createRunFolder("cluster"),
  } = options;
  const runtime = new SocketsRuntime({
    ...options,
    clock: typeof clock === "string" ? createScaledClock(createRealClock()) : clock,
    autoFinish: clock === "virtual",
    random,
    folder,
    onClose: () => {
      if (options.folder === undefined) removeRunFolder(folder);
    },
  });
  try {
    const cluster = await startClusterOn(runtime, options, chooseDatabase(options));
    if (clock === "virtual") await pauseWhenServing(cluster);
    return cluster;
  } catch (error) {
    await runtime.close();
    throw error;
  }
}

function chooseDatabase(options: AllClusterOptions): RuntimeSettings {
  const { etcd, postgres, nodes } = options;
  if ((options.openDatabase ?? postgres?.store) === undefined)
    return { etcd, database: postgres && { ...postgres, backend: "postgres" } };
  const hasElection = nodes === undefined || nodes > 1;
  return {
    etcd: hasElection ? etcd : [],
    database: { backend: postgres ? "postgres" : "bolt", hasElection },
  };
}
