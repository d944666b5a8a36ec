import type { Clock, Random } from "@leaderlab/clock";
import type { KeyValueStore } from "@leaderlab/lnd-sim";
import type { OptionTable } from "@leaderlab/options";
import type { PostgresOptions } from "../database/start-database.ts";
import type { NetworkLatency } from "../runtimes/memory/memory-network.ts";
import type { EtcdEndpoint } from "../runtimes/node-flags.ts";
import type { CommonClusterOptions } from "./start-cluster.ts";

/** Options for a cluster that runs on real sockets on 127.0.0.1. */
export interface SocketsClusterOptions extends CommonClusterOptions {
  readonly runtime?: "sockets";
  /** @deprecated Use `runtime`. */
  readonly fabric?: "sockets";
  /**
   * The cluster's clock. Default: real time, which `cluster.time` can pause, advance and speed up.
   */
  readonly clock?: Clock;
  /** The source of randomness. Default: the system's. */
  readonly random?: Random;
  /**
   * An empty folder for the nodes' files, which the caller must remove. Default: a temporary folder
   * that is removed on stop.
   */
  readonly folder?: string;
  /**
   * Endpoints of an external etcd to use instead of the built-in one. Nodes are assigned to them
   * round-robin.
   */
  readonly etcd?: readonly EtcdEndpoint[];
  /** The built-in etcd's port. Default: 0, which picks a free port. */
  readonly etcdPort?: number;
  /**
   * The first node's gRPC port. The other nodes use consecutive ports. `restPort` works the same
   * way. Default: 0, which picks free ports.
   */
  readonly rpcPort?: number;
  readonly restPort?: number;
  /**
   * Stores the nodes' state in Postgres and uses etcd only for the election. By default, etcd also
   * stores the state.
   */
  readonly postgres?: PostgresOptions;
  /**
   * Opens a database that the nodes share, each time one of them needs it. etcd is then used only
   * for the election. A cluster of fewer than two nodes has neither an election nor an etcd.
   */
  readonly openDatabase?: () => KeyValueStore;
  /** The IP address that the built-in etcd listens on. Default: 127.0.0.1. */
  readonly etcdHost?: string;
}

/**
 * Options for a simulated cluster. The same seed, options and calls produce a byte-identical
 * timeline.
 */
export interface MemoryClusterOptions extends CommonClusterOptions {
  /** Must be "memory" when passed to `startCluster`, which otherwise uses sockets. */
  readonly runtime?: "memory";
  /** @deprecated Use `runtime`. */
  readonly fabric?: "memory";
  /** The random seed, a non-negative integer. */
  readonly seed: number;
  /** The network's baseline latency and jitter. */
  readonly network?: NetworkLatency;
}

type AllClusterOptions = Omit<SocketsClusterOptions, "runtime" | "fabric"> & MemoryClusterOptions;

/** The option names that `startCluster` accepts, for both runtimes. */
export const clusterOptionTable: OptionTable<AllClusterOptions> = {
  runtime: true,
  fabric: true,
  clock: true,
  random: true,
  folder: true,
  seed: true,
  network: { latencyMs: true, jitterMs: true },
  nodes: true,
  etcdMembers: true,
  etcdFlags: true,
  database: true,
  sessionTtlSeconds: true,
  electionPrefix: true,
  namespace: true,
  lightning: true,
  createLightning: true,
  chain: true,
  history: { maxMessages: true, maxBytes: true },
  lndFlags: true,
  proxy: {
    looksIntoEtcd: true,
    contract: true,
    timings: { checkIntervalMs: true, checkTimeoutMs: true, longestBackoffMs: true },
    host: true,
    grpcPort: true,
    restPort: true,
    adminPort: true,
  },
  hosts: true,
  startsNodes: true,
  onEtcdCore: true,
  etcd: {
    address: true,
    isTls: true,
    insecureSkipVerify: true,
    user: { name: true, password: true },
  },
  openDatabase: true,
  etcdHost: true,
  etcdPort: true,
  rpcPort: true,
  restPort: true,
  postgres: { dsn: true, port: true, hasElection: true },
};
