import { existsSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { type Cluster, type ClusterNode, findLeader } from "@leaderlab/cluster-core";
import { findLinkCut, nextState, readNodeHealth } from "@leaderlab/cluster-core/state";
import type { BitcoindInfo } from "../../folder/lab-info.ts";
import { usesBitcoind } from "../../nodes/lab-bitcoind.ts";
import type { RunningLab } from "../../running/running-lab.ts";

/** How a lab was started, as far as that affects the way apps connect to it. */
export interface ConnectionOptions {
  /** The lab's folder, if the lab persists across restarts. */
  readonly dir?: string | undefined;
  /** The address that the nodes listen on. Default: 127.0.0.1. */
  readonly listen?: string | undefined;
  /** The names and addresses in the nodes' certificates, besides loopback. Default: none. */
  readonly hosts?: readonly string[] | undefined;
  /** The address and credentials of bitcoind's JSON-RPC, if it is served. */
  readonly bitcoind?: BitcoindInfo | null | undefined;
}

/** Returns the addresses and credentials of each node, peer and proxy. */
export function describeConnections(
  cluster: Cluster,
  options: ConnectionOptions = {},
  lab?: RunningLab,
) {
  const lacksBitcoind = (isPeer: boolean) =>
    lab?.nodes.deps.bitcoind.isDown === true && usesBitcoind(lab.settings, isPeer);
  const { dir = null, listen = "127.0.0.1", hosts = [], bitcoind = null } = options;
  const state = cluster.timeline.events.reduce(nextState, cluster.timeline.before);
  const health = readNodeHealth(state, cluster.timeline.events);
  const nodes = cluster.nodes.map((node) => ({
    ...describeNode(node, "node"),
    ...(health.get(node.name) ?? { role: "Stopped" }),
    isLeader: node === findLeader(cluster),
    lacksBitcoind: lacksBitcoind(false),
  }));
  const peers = cluster.peers.nodes.map((peer) => ({
    ...describeNode(peer, "peer"),
    lacksBitcoind: lacksBitcoind(true),
  }));
  const { proxy } = cluster;
  // The nodes behind a proxy share one certificate and one wallet.
  const leader = nodes.find(({ name }) => name === proxy?.leader) ?? nodes[0];
  // Like `.env`, it names the first node's files, so that they stay the same after a failover.
  const { tlsCertPath, cert, macaroons } = nodes.find((node) => node.macaroons.admin.hex) ?? {};
  const proxies =
    proxy && leader
      ? [
          {
            ...leader,
            ...(macaroons && { tlsCertPath, cert, macaroons }),
            name: "proxy",
            kind: "proxy",
            isCutOff: Boolean(
              findLinkCut(state, "client", "proxy") ?? findLinkCut(state, "proxy", leader.name),
            ),
            grpcHost: proxy.grpcHost,
            rpcAddress: proxy.snapshot.grpcAddress,
            restAddress: proxy.snapshot.restAddress,
            restUrl: proxy.restUrl,
          },
        ]
      : [];
  const height = cluster.lightning.graph?.chain.tip.height ?? null;
  const unixMs = cluster.clock.unixNow();
  return {
    dir,
    listen,
    hosts,
    height,
    unixMs,
    bitcoind,
    ...(lab && { env: lab.env, binPath: findBinFolder(lab) }),
    nodes: [...proxies, ...nodes, ...peers],
  };
}

function findBinFolder({ nodes }: RunningLab): string | null {
  const folder = join(dirname(nodes.deps.paths.env), "bin");
  return existsSync(join(folder, "lncli")) ? folder : null;
}

function describeNode(node: ClusterNode, kind: "node" | "peer") {
  const { name, state = null, version, network, rpcAddress, restAddress, certPath } = node;
  const macaroon = (path: string) => ({ path, hex: readIfPresent(path, "hex") });
  const folder = dirname(node.macaroonPath);
  return {
    name,
    kind,
    state,
    isPaused: node.isPaused,
    version,
    network,
    grpcHost: node.grpcHost,
    rpcAddress,
    restAddress,
    restUrl: node.restUrl,
    tlsCertPath: certPath,
    cert: readIfPresent(certPath, "utf8"),
    macaroons: {
      admin: macaroon(node.macaroonPath),
      invoice: macaroon(join(folder, "invoice.macaroon")),
      readonly: macaroon(join(folder, "readonly.macaroon")),
    },
  };
}

/** Returns null if a file is missing, as a standby's macaroons are until it has been the leader. */
function readIfPresent(path: string, encoding: BufferEncoding): string | null {
  try {
    return readFileSync(path, encoding);
  } catch {
    return null;
  }
}
