import { dirname } from "node:path";
import type { Peer } from "@leaderlab/cluster";
import { clusterName } from "@leaderlab/lnd-sim";
import { infoFormat, type LabInfo, type NodeInfo } from "../lab-folder/lab-info.ts";
import type { StartedLab } from "./start-lab.ts";

type Addresses = Pick<Peer, "name" | "rpcAddress" | "restAddress" | "tlsCertPath" | "macaroonPath">;

/** Collects the content of `lab.json`. */
export async function describeLab(
  { cluster, peers, network }: StartedLab,
  { apiUrl, listen, bitcoind = null }: Pick<LabInfo, "apiUrl" | "listen" | "bitcoind">,
): Promise<LabInfo> {
  const { nodes, proxy, etcdEndpoints } = cluster.snapshot();
  const pubkeys = await network?.readPubkeys();
  const describe = (node: Addresses, role: NodeInfo["role"]): NodeInfo => ({
    name: node.name,
    role,
    pubkey: pubkeys?.get(role === "node" ? clusterName : node.name) ?? null,
    grpcHost: node.rpcAddress,
    restUrl: `https://${node.restAddress}`,
    lndDir: dirname(node.tlsCertPath),
    certPath: node.tlsCertPath,
    macaroonPath: node.macaroonPath,
  });
  return {
    format: infoFormat,
    version: 1,
    pid: process.pid,
    network: "regtest",
    apiUrl,
    listen,
    nodes: [
      ...nodes.map((node) => describe(node, "node")),
      ...peers.map((peer) => describe(peer, "peer")),
    ],
    proxy: proxy && { grpcHost: proxy.grpcAddress ?? "", restUrl: `https://${proxy.restAddress}` },
    etcdEndpoints,
    bitcoind,
  };
}
