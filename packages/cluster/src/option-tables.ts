import type { OptionTable } from "@leaderlab/options";
import type { SocketsClusterOptions } from "./cluster.ts";
import type { MemoryClusterOptions } from "./memory/start-memory-cluster.ts";
import type { PeerOptions } from "./peer.ts";
import type { SimulationOptions } from "./simulation/simulate.ts";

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

/** The options of `startPeer`. */
export const peerOptionTable: OptionTable<PeerOptions> = {
  flags: true,
  name: true,
  clock: true,
  random: true,
  folder: true,
  lightning: true,
  rpcPort: true,
  restPort: true,
};

/** The options of `simulate`. */
export const simulationOptionTable: OptionTable<SimulationOptions> = {
  seed: true,
  nodes: true,
  ttlSeconds: true,
  durationMs: true,
  hasProxy: true,
  etcdMembers: true,
};
