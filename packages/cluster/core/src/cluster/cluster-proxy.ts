import { getsTraffic } from "@leaderlab/lnd-timing";
import { toGrpcHost } from "@leaderlab/rpc";
import type { RpcClient } from "@leaderlab/rpc/client";
import { createReporter } from "../invariants/check-invariants.ts";
import type { ClusterRuntime } from "../runtimes/cluster-runtime.ts";
import type { EtcdEndpoint } from "../runtimes/node-flags.ts";
import type { ProxySettings, RuntimeProxy } from "../runtimes/runtime-proxy.ts";
import type { InvariantChecks } from "../timeline/invariant-table.ts";
import type { Timeline } from "../timeline/timeline.ts";
import type { ClusterNode } from "./cluster-node.ts";

export interface ClusterProxyDeps {
  readonly runtime: ClusterRuntime;
  readonly timeline: Timeline;
  /** The nodes behind the proxy. */
  readonly nodes: readonly ClusterNode[];
  readonly etcd: EtcdEndpoint | undefined;
  /** The election's key prefix, including the namespace. */
  readonly prefix: string;
  readonly settings: ProxySettings;
  readonly checks: InvariantChecks;
}

/** The proxy in front of a cluster, as plain JSON. */
export interface ProxySnapshot {
  /** The node that receives traffic, or null if clients are being refused. */
  readonly leader: string | null;
  /** The reason for the current routing decision. */
  readonly why: string;
  /** Whether the proxy watches the election in etcd, in addition to polling the nodes. */
  readonly looksIntoEtcd: boolean;
  readonly grpcAddress: string | null;
  readonly restAddress: string | null;
  readonly adminAddress: string | null;
}

/**
 * A leader-aware proxy in front of a cluster's nodes. It records routing changes on the timeline,
 * and reports a violation if a request reaches a standby.
 */
export class ClusterProxy {
  readonly name = "proxy";
  readonly #proxy: RuntimeProxy;
  readonly #nodes: readonly ClusterNode[];
  readonly #unsubscribe: () => void;

  private constructor(proxy: RuntimeProxy, { nodes, timeline }: ClusterProxyDeps) {
    this.#proxy = proxy;
    this.#nodes = nodes;
    this.#unsubscribe = proxy.tracker.onChange(({ from, to, why }) => {
      timeline.append({
        kind: "proxyTurned",
        from: from?.name ?? null,
        to: to?.name ?? null,
        why,
      });
    });
  }

  /** Starts the proxy. Rejects with Node's error (such as EADDRINUSE) if it cannot listen. */
  static async start(deps: ClusterProxyDeps): Promise<ClusterProxy> {
    const { runtime, nodes, etcd, prefix, settings } = deps;
    const proxy = await runtime.startProxy({
      backends: nodes.map(({ name }) => name),
      etcd: settings.looksIntoEtcd === false ? undefined : etcd,
      prefix,
      settings,
      onProxied: checkRouting(deps),
    });
    // Without an election, nodes that start together may become active in any order.
    if (etcd === undefined)
      proxy.tracker.findFenceHolder = () => nodes.find(({ holdsFence }) => holdsFence)?.name;
    const { grpcAddress: endpoint } = proxy;
    if (endpoint !== null) deps.timeline.append({ kind: "proxyStarted", endpoint });
    return new ClusterProxy(proxy, deps);
  }

  /** The node that receives traffic, or null if there is none. */
  get leader(): string | null {
    return this.#proxy.tracker.leader?.name ?? null;
  }

  /** The gRPC address for clients, `HOST:PORT`. It is null in memory. */
  get grpcHost(): string | null {
    const { grpcAddress } = this.#proxy;
    return grpcAddress && toGrpcHost(grpcAddress);
  }

  /** The REST URL for clients, with the scheme of the nodes. It is null in memory. */
  get restUrl(): string | null {
    const [scheme] = (this.#nodes[0]?.restUrl ?? "https:").split(":");
    return this.restAddress && `${scheme}://${this.restAddress}`;
  }

  /** The nodes' TLS certificate in PEM format. The proxy passes TLS through. */
  get cert(): string {
    const node = this.#nodes.find(({ name }) => name === this.leader) ?? this.#nodes[0];
    if (node === undefined) throw new Error("the cluster has no nodes, and so no certificate");
    return node.cert;
  }

  /** The cluster's admin macaroon in hex. Throws if no node has created one yet. */
  get macaroon(): string {
    for (const node of this.#nodes) {
      try {
        return node.macaroon;
      } catch {
        // This node has not been the leader yet.
      }
    }
    throw new Error(
      "no node has an admin macaroon yet, because no leader has finished starting. Wait for one with awaitEvent, or advance a virtual clock.",
    );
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

  /**
   * Creates a gRPC client that reaches the leader through the proxy, over the link `client:proxy`.
   * It connects lazily, and the caller must close it.
   */
  connect(): RpcClient {
    return this.#proxy.connect();
  }

  async stop(): Promise<void> {
    this.#unsubscribe();
    await this.#proxy.stop();
  }
}

/**
 * Returns a callback that reports a violation when a request is routed to a running node that
 * should not get traffic.
 */
function checkRouting({ nodes, timeline, settings, checks }: ClusterProxyDeps) {
  const nodesByName = new Map(nodes.map((node) => [node.name, node]));
  const { contract = "serving" } = settings;
  const { report, onExercised } = createReporter({ timeline, checks });
  return (name: string) => {
    const state = nodesByName.get(name)?.state;
    if (state === undefined) return;
    onExercised("proxyReachesLeader");
    if (getsTraffic(state, contract)) return;
    const message = `a request through the proxy has reached ${name}, which is ${state}`;
    report({ invariant: "proxyReachesLeader", message });
  };
}
