import type { LeaderTracker, TrackerTimings } from "@leaderlab/leader-proxy";
import type { TrafficContract } from "@leaderlab/lnd-timing";
import type { RpcClient } from "@leaderlab/rpc/client";
import type { EtcdEndpoint } from "./node-flags.ts";

/** Options of a cluster's proxy. */
export interface ProxySettings {
  /**
   * Whether the proxy watches the election in etcd, in addition to polling the nodes. Default:
   * true.
   */
  readonly looksIntoEtcd?: boolean;
  /** Selects the wallet states in which a node receives traffic. Default: `serving`. */
  readonly contract?: TrafficContract;
  readonly timings?: Partial<TrackerTimings>;
  /** The IP address of the gRPC and REST ports on sockets. Default: 127.0.0.1. */
  readonly host?: string;
  /** The proxy's gRPC port on sockets. Like the other ports, it defaults to a free one. */
  readonly grpcPort?: number;
  readonly restPort?: number;
  readonly adminPort?: number;
}

export interface RuntimeProxyOptions {
  /** The nodes' names, which are also their `cluster.id` values. */
  readonly backends: readonly string[];
  /** The etcd in which to watch the election. Undefined if the proxy only polls the nodes. */
  readonly etcd: EtcdEndpoint | undefined;
  /** The election's key prefix, including the namespace. */
  readonly prefix: string;
  readonly settings: ProxySettings;
  /** Called when a client's bytes reach this node through the proxy. */
  readonly onProxied: (node: string) => void;
}

/** A running leader proxy, on either runtime. */
export interface RuntimeProxy {
  readonly tracker: LeaderTracker;
  /**
   * The gRPC address for clients. Each address is null if the proxy does not listen on that port.
   */
  readonly grpcAddress: string | null;
  readonly restAddress: string | null;
  readonly adminAddress: string | null;
  /**
   * Creates a gRPC client that reaches the leader through the proxy, over the link `client:proxy`.
   * It connects lazily, and the caller must close it.
   */
  connect(): RpcClient;
  stop(): Promise<void>;
}
