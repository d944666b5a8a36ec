import { getsTraffic } from "@leaderlab/leader-proxy";
import type { RpcClient } from "@leaderlab/rpc/client";
import type { ClusterRuntime } from "../runtimes/cluster-runtime.ts";
import type { EtcdEndpoint } from "../runtimes/node-flags.ts";
import type { ProxySettings, RuntimeProxy } from "../runtimes/runtime-proxy.ts";
import type { Timeline } from "../timeline/timeline.ts";
import type { ClusterNode } from "./cluster-node.ts";

/** What a cluster's proxy needs. */
export interface ClusterProxyParts {
  readonly runtime: ClusterRuntime;
  readonly timeline: Timeline;
  /** The nodes behind it; read when they exist. */
  readonly nodes: readonly ClusterNode[];
  readonly etcd: EtcdEndpoint | undefined;
  /** Namespace and prefix of the election's keys, concatenated. */
  readonly prefix: string;
  readonly settings: ProxySettings;
}

/** The proxy in front of a cluster, as plain JSON. */
export interface ProxySnapshot {
  /** The node that gets the traffic; null: clients are refused. */
  readonly leader: string | null;
  readonly why: string;
  /** Whether it watches the election in etcd, besides asking the nodes. */
  readonly looksIntoEtcd: boolean;
  readonly grpcAddress: string | null;
  readonly restAddress: string | null;
  readonly adminAddress: string | null;
}

/** The maximum number of violations that one proxy reports. */
const maxViolations = 100;

/**
 * A leader-aware proxy in front of a cluster's nodes: the timeline shows the node that gets the traffic, and every
 * request that reaches a follower through the proxy, which should never happen.
 */
export class ClusterProxy {
  readonly name = "proxy";
  readonly #proxy: RuntimeProxy;
  readonly #nodes: readonly ClusterNode[];
  readonly #forget: () => void;

  private constructor(proxy: RuntimeProxy, { nodes, timeline }: ClusterProxyParts) {
    this.#proxy = proxy;
    this.#nodes = nodes;
    this.#forget = proxy.tracker.onChange(({ from, to, why }) => {
      timeline.append({
        kind: "proxyTurned",
        from: from?.name ?? null,
        to: to?.name ?? null,
        why,
      });
    });
  }

  /** Rejects with Node's error (EADDRINUSE …) when a port is not available. */
  static async start(parts: ClusterProxyParts): Promise<ClusterProxy> {
    const { runtime, nodes, etcd, prefix, settings } = parts;
    const proxy = await runtime.startProxy({
      backends: nodes.map(({ name }) => name),
      etcd: settings.looksIntoEtcd === false ? undefined : etcd,
      prefix,
      settings,
      onProxied: refuseFollowers(parts),
    });
    const { grpcAddress: endpoint } = proxy;
    if (endpoint !== null) parts.timeline.append({ kind: "proxyStarted", endpoint });
    return new ClusterProxy(proxy, parts);
  }

  /** The node that gets the traffic. */
  get leader(): string | null {
    return this.#proxy.tracker.leader?.name ?? null;
  }

  get grpcAddress(): string | null {
    return this.#proxy.grpcAddress;
  }

  get restAddress(): string | null {
    return this.#proxy.restAddress;
  }

  get adminAddress(): string | null {
    return this.#proxy.adminAddress;
  }

  get snapshot(): ProxySnapshot {
    const { grpcAddress, restAddress, adminAddress, tracker } = this.#proxy;
    const { why } = tracker.leadership;
    const looksIntoEtcd = tracker.election !== undefined;
    return { leader: this.leader, why, looksIntoEtcd, grpcAddress, restAddress, adminAddress };
  }

  /** The admin macaroon of the cluster, in hexadecimal. Throws an Error while no node has one. */
  get adminMacaroon(): string {
    for (const node of this.#nodes) {
      try {
        return node.adminMacaroon;
      } catch {
        // It has not led yet.
      }
    }
    throw new Error("no node has an admin macaroon yet");
  }

  /**
   * A client of the current leader, over the link `client:proxy`. It connects at the first call; the caller closes it.
   */
  connect(): RpcClient {
    return this.#proxy.connect();
  }

  async stop(): Promise<void> {
    this.#forget();
    await this.#proxy.stop();
  }
}

/** Checks the node that a request has reached. If its process is gone it has not received it. */
function refuseFollowers({ nodes, timeline, settings }: ClusterProxyParts) {
  const byName = new Map(nodes.map((node) => [node.name, node]));
  const { contract = "serving" } = settings;
  let reported = 0;
  return (name: string) => {
    const state = byName.get(name)?.state;
    if (state === undefined || getsTraffic(state, contract) || reported >= maxViolations) return;
    reported += 1;
    const message = `a request through the proxy has reached ${name}, which is ${state}`;
    timeline.append({ kind: "violation", invariant: "proxyReachesLeader", message });
  };
}
