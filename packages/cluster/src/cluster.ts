import { rmSync } from "node:fs";
import { type Clock, createScaledClock, createSystemRandom, type Random } from "@leaderlab/clock";
import { createRealClock } from "@leaderlab/clock/real";
import { createRunFolder } from "@leaderlab/lnd-sim/run-folder";
import { checkOptions } from "@leaderlab/options";
import { type MemoryClusterOptions, startMemoryCluster } from "./memory/start-memory-cluster.ts";
import type { EtcdEndpoint } from "./node-flags.ts";
import { clusterOptionTable } from "./option-tables.ts";
import type { Cluster } from "./running-cluster.ts";
import { SocketsRuntime } from "./sockets/sockets-runtime.ts";
import { type AnyClusterOptions, startClusterOn } from "./start-cluster.ts";
import { type PostgresOptions, startDatabase } from "./start-database.ts";

/** A cluster on real sockets of 127.0.0.1. */
export interface SocketsClusterOptions extends AnyClusterOptions {
  readonly runtime?: "sockets";
  /** @deprecated Use `runtime`. */
  readonly fabric?: "sockets";
  /** Default: real time, which `cluster.time` can stop and move. */
  readonly clock?: Clock;
  /** Default: the system's. */
  readonly random?: Random;
  /** An empty folder for the nodes' files; the caller removes it. Default: one that the cluster removes when it stops. */
  readonly folder?: string;
  /** A real etcd, or several of its members, instead of one in memory. The nodes are distributed over them. */
  readonly etcd?: readonly EtcdEndpoint[];
  /** The port of the etcd in memory; 0 for a free one. */
  readonly etcdPort?: number;
  /** The first node's ports, the others follow; 0 for free ones. */
  readonly rpcPort?: number;
  readonly restPort?: number;
  /** Keep the nodes' state in a Postgres, and use etcd only for the election. Default: etcd for both. */
  readonly postgres?: PostgresOptions;
}

export type ClusterOptions = SocketsClusterOptions | MemoryClusterOptions;

const isInMemory = (options: ClusterOptions): options is MemoryClusterOptions =>
  (options.runtime ?? options.fabric) === "memory";

/**
 * Starts etcd and the nodes, one after the other, so that the first one leads. Rejects with Node's error (EADDRINUSE …)
 * or a ListenError when a port is in use; then nothing keeps running.
 */
export async function startCluster(options: ClusterOptions = {}): Promise<Cluster> {
  checkOptions("startCluster", options, clusterOptionTable);
  if (isInMemory(options)) return startMemoryCluster(options);
  const {
    clock = createScaledClock(createRealClock()),
    random = createSystemRandom(),
    folder = createRunFolder("cluster"),
    etcd,
    postgres,
  } = options;
  const runtime = new SocketsRuntime({
    ...{ ...options, clock, random, folder },
    onClose: () => {
      if (options.folder === undefined) rmSync(folder, { recursive: true, force: true });
    },
  });
  try {
    return await startClusterOn(runtime, options, {
      etcd,
      openDatabase: postgres && ((timeline) => startDatabase(postgres, timeline)),
    });
  } catch (error) {
    await runtime.close();
    throw error;
  }
}
