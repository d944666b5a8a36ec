import type { Cluster, ClusterNode } from "@leaderlab/cluster";
import { clusterName } from "@leaderlab/lnd-sim";
import { conflict } from "./conflict.ts";

/** What can be done to the process of a node or peer. Each is a command, a route and a method. */
export const nodeActions = ["kill", "stop", "start", "restart", "pause", "resume"] as const;
export type NodeAction = (typeof nodeActions)[number];

/** Finds a node or peer. `lnd` is the leader, and throws a NodeStateError while there is none. */
export function findNode(cluster: Cluster, name: string): ClusterNode | undefined {
  const { nodes, peers } = cluster;
  if (name === clusterName && nodes.length > 0) return cluster.node(name);
  return [...nodes, ...peers.nodes].find((node) => node.name === name);
}

/** Applies an action to a node or peer. Rejects with a NodeStateError if its state forbids that. */
export async function controlNode(
  cluster: Cluster,
  node: ClusterNode,
  action: NodeAction,
): Promise<void> {
  const { peers } = cluster;
  if (peers.signal.aborted) throw conflict(`cannot ${action} ${node.name}: the lab was stopped`);
  if (findNode(cluster, node.name) !== node)
    throw conflict(`${node.name} was removed from the lab`);
  if (!peers.nodes.includes(node) || action === "pause" || action === "resume") {
    await node[action]();
    return;
  }
  // Scripts rely on a peer accepting a repeated stop or start, and on its serving after a start.
  if (action !== "start" && node.isUp)
    await cluster.finish<unknown>(action === "kill" ? node.kill() : node.stop());
  if (action === "start" || action === "restart") await cluster.finish(peers.startPeer(node));
}
