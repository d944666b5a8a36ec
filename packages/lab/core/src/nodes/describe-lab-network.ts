import { isServing } from "@leaderlab/cluster-core";
import {
  clusterName,
  describeNetwork,
  type NamedNode,
  type NetworkStatus,
} from "@leaderlab/lnd-sim";
import { unknownNode } from "../messages/refusals.ts";
import type { LabNodes } from "./lab-nodes.ts";

/**
 * Describes a running lab's network, with the invoices and payments of the node `name`. That may be
 * any node of the cluster, and defaults to the cluster or else the first peer.
 */
export function describeLabNetwork(
  lab: LabNodes,
  name: string | undefined,
  { omitsOldMisses = false } = {},
): NetworkStatus {
  const { cluster, deps } = lab;
  const names = new Map(lab.names);
  const nodes: NamedNode[] = lab.peers.map((peer) => ({
    name: peer.name,
    pubkey: lab.getPubkey(peer.name) ?? null,
    isPeer: true,
    isOnline: isServing(peer),
  }));
  if (cluster.nodes.length > 0) {
    // A flag can keep the cluster from telling the lab its key.
    const started = [...(deps.lightning.activity?.keys() ?? [])];
    const pubkey = lab.getPubkey(clusterName) ?? started.find((key) => !names.has(key)) ?? null;
    if (pubkey !== null) names.set(pubkey, clusterName);
    const isOnline = cluster.nodes.some(isServing);
    nodes.unshift({ name: clusterName, pubkey, isPeer: false, isOnline });
  }
  const isFirst = name === undefined || cluster.nodes.some((node) => node.name === name);
  const chosen = isFirst ? nodes[0] : nodes.find((node) => node.name === name);
  if (chosen === undefined && name !== undefined)
    throw unknownNode(
      name,
      nodes.map((node) => node.name),
    );
  const { lightning, clock } = deps;
  const nowUnixMs = clock.unixNow();
  const options = { lightning, nodes, names, chosen: chosen?.pubkey ?? "", nowUnixMs };
  return { ...describeNetwork({ ...options, omitsOldMisses }), isReal: deps.real !== undefined };
}
