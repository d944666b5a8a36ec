import type { LeaderTracker, TrackerTimings, TrafficContract } from "@leaderlab/leader-proxy";
import type { RpcClient } from "@leaderlab/rpc/client";
import type { EtcdEndpoint } from "./node-flags.ts";

/** Options of a cluster's proxy. */
export interface ProxySettings {
  /** Whether it watches the election in etcd, besides asking the nodes. Default true. */
  readonly looksIntoEtcd?: boolean;
  /** Which states get traffic. Default `serving`. */
  readonly contract?: TrafficContract;
  readonly timings?: Partial<TrackerTimings>;
  /** On sockets: its ports; 0 or absent for free ones. */
  readonly grpcPort?: number;
  readonly restPort?: number;
  readonly adminPort?: number;
}

/** What a runtime needs to start a proxy. */
export interface RuntimeProxyOptions {
  /** The nodes' names, which are their `cluster.id`s too. */
  readonly backends: readonly string[];
  /** Undefined: it does not watch the election. */
  readonly etcd: EtcdEndpoint | undefined;
  /** Namespace and prefix of the election's keys, concatenated. */
  readonly prefix: string;
  readonly settings: ProxySettings;
  /** Called when a client's bytes reach this node through the proxy. */
  readonly onProxied: (node: string) => void;
}

/** A proxy on a runtime. */
export interface RuntimeProxy {
  readonly tracker: LeaderTracker;
  /** The address for clients; null if there is no such port. */
  readonly grpcAddress: string | null;
  readonly restAddress: string | null;
  readonly adminAddress: string | null;
  /**
   * A client of the current leader, over the link `client:proxy`. It connects at the first call; the caller closes it.
   */
  connect(): RpcClient;
  stop(): Promise<void>;
}
