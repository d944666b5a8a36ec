import type { Clock, Random } from "@leaderlab/clock";
import type { OptionTable } from "@leaderlab/options";
import type { PostgresOptions } from "../database/start-database.ts";
import type { NetworkSpeed } from "../runtimes/memory/memory-network.ts";
import type { EtcdEndpoint } from "../runtimes/node-flags.ts";
import type { AnyClusterOptions } from "./start-cluster.ts";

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

/** A simulation: the same seed, options and calls give the same timeline byte for byte. */
export interface MemoryClusterOptions extends AnyClusterOptions {
  /** Without it, `startCluster` uses sockets. */
  readonly runtime?: "memory";
  /** @deprecated Use `runtime`. */
  readonly fabric?: "memory";
  /** A whole number from 0 on. */
  readonly seed: number;
  /** The speed of the network without faults. */
  readonly network?: NetworkSpeed;
}

type EveryClusterOption = Omit<SocketsClusterOptions, "runtime" | "fabric"> & MemoryClusterOptions;

/** The options of `startCluster`, on sockets and in memory. */
export const clusterOptionTable: OptionTable<EveryClusterOption> = {
  runtime: true,
  fabric: true,
  clock: true,
  random: true,
  folder: true,
  seed: true,
  network: { latencyMs: true, jitterMs: true },
  nodes: true,
  etcdMembers: true,
  sessionTtlSeconds: true,
  electionPrefix: true,
  namespace: true,
  lightning: true,
  createLightning: true,
  lndFlags: true,
  proxy: {
    looksIntoEtcd: true,
    contract: true,
    timings: { checkIntervalMs: true, checkTimeoutMs: true, longestBackoffMs: true },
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
  etcdPort: true,
  rpcPort: true,
  restPort: true,
  postgres: { dsn: true, port: true, hasElection: true },
};
