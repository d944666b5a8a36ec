import type { Clock, Random } from "@leaderlab/clock";
import type { KeyValueStore } from "@leaderlab/lnd-node";
import { nodeOptionTable } from "@leaderlab/lnd-sim";
import { trafficContracts } from "@leaderlab/lnd-timing";
import {
  is,
  type OptionTable,
  outOfRange,
  type Rule,
  type WithDurations,
} from "@leaderlab/options";
import type { PostgresOptions } from "../runtimes/managed-postgres.ts";
import type { NetworkLatency } from "../runtimes/memory/memory-network.ts";
import type { EtcdEndpoint } from "../runtimes/node-flags.ts";
import type { ProxySettings } from "../runtimes/runtime-proxy.ts";
import type { CommonClusterOptions } from "./start-cluster.ts";

/** Options for a cluster that runs on real sockets on 127.0.0.1. */
export interface SocketsClusterOptions extends CommonClusterOptions {
  readonly runtime?: "sockets";
  /**
   * With "virtual", the clock is paused once the first leader serves, and then only `advance` moves
   * it. If the start is stuck for 30 s, or takes 5 min on a busy machine, it is paused with a
   * warning. Default: "real", which the cluster can pause, advance and speed up.
   */
  readonly clock?: Clock | "real" | "virtual";
  /** Seeds the randomness. On sockets, that alone does not make a run repeatable. Default: random. */
  readonly seed?: number;
  /** A source of randomness to use instead of `seed`. Default: the system's. */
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
  /** A simulation's clock is always virtual. */
  readonly clock?: "virtual";
  /** The random seed, a non-negative integer. Default: 1. */
  readonly seed: number;
  /** The network's baseline latency and jitter. */
  readonly network?: NetworkLatency;
}

/** The objects among the options that contain durations. */
type NestedOptions = "network" | "proxy" | "timings";

/** The argument of `startMemoryCluster`. */
export type StartMemoryClusterOptions = WithDurations<Partial<MemoryClusterOptions>, NestedOptions>;

/** The argument of `startCluster`. */
export type StartClusterOptions =
  WithDurations<SocketsClusterOptions, NestedOptions> | StartMemoryClusterOptions;

export type AllClusterOptions = Omit<SocketsClusterOptions, "runtime"> &
  Pick<MemoryClusterOptions, "network"> & {
    readonly runtime?: "sockets" | "memory";
  };

/** Keeps a mistyped number from exhausting the memory or the ports. */
const maxNodes = 100_000;

/** Accepts the flags of all nodes, or a function that returns those of one. */
const flags: Rule = (value, name) =>
  typeof value === "function" ? value : nodeOptionTable.lndFlags(value, name);

/** lnd takes its TTL in whole seconds. */
const wholeSeconds: Rule = (value, name) => {
  const seconds = is.seconds(value, name);
  if (Number.isInteger(seconds)) return seconds;
  throw outOfRange(name, 'a whole number of seconds, such as 30 or "30s"', value);
};

/** The options that `startCluster` accepts, for both runtimes. */
export const clusterOptionTable: OptionTable<AllClusterOptions> = {
  ...nodeOptionTable,
  lndFlags: flags,
  runtime: is.oneOf(["sockets", "memory"]),
  folder: is.string,
  network: { latencyMs: is.milliseconds, jitterMs: is.milliseconds },
  nodes: is.integer(0, maxNodes),
  etcdMembers: is.number,
  etcdFlags: is.list(is.string, '["--auth-token-ttl=3"]'),
  db: is.oneOf(["etcd", "postgres"]),
  fence: is.boolean,
  watchdog: is.boolean,
  handover: is.boolean,
  ttl: wholeSeconds,
  electionPrefix: is.string,
  namespace: is.string,
  lightning: is.objectWith("a network from createLightningNetwork()", "join"),
  createLightning: is.callback,
  chain: is.boolean,
  proxy: is.toggle({
    looksIntoEtcd: is.boolean,
    contract: is.oneOf(trafficContracts),
    timings: {
      checkIntervalMs: is.milliseconds,
      checkTimeoutMs: is.milliseconds,
      longestBackoffMs: is.milliseconds,
    },
    host: is.string,
    grpcPort: is.port,
    restPort: is.port,
    adminPort: is.port,
  } satisfies OptionTable<ProxySettings>),
  hosts: is.callback,
  startsNodes: is.boolean,
  onEtcdCore: is.callback,
  etcd: is.list({
    address: is.required(is.string),
    isTls: is.boolean,
    insecureSkipVerify: is.boolean,
    user: { name: is.required(is.string), password: is.required(is.string) },
  } satisfies OptionTable<EtcdEndpoint>),
  openDatabase: is.callback,
  etcdHost: is.string,
  etcdPort: is.port,
  rpcPort: is.port,
  restPort: is.port,
  postgres: is.toggle({
    dsn: is.string,
    port: is.port,
    hasElection: is.boolean,
    store: is.object,
  } satisfies OptionTable<PostgresOptions>),
};
