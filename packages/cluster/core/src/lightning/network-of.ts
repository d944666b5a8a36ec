import type { Ledger } from "@leaderlab/ledger";
import { type CallableNode, clusterName, LabNetwork } from "@leaderlab/lnd-sim";
import type { Cluster } from "../cluster/cluster-api.ts";
import { findLeader, isServing, toLabNode } from "../cluster/find-leader.ts";

/** Creates the Lightning network (chain and channels) of a cluster and its peers. */
export function networkOf(
  ledger: Ledger,
  cluster: Cluster,
  peers: readonly CallableNode[],
): LabNetwork {
  return new LabNetwork(ledger, () => listCallableNodes(cluster, peers));
}

/** Lists the leader, if it serves, and then the peers. */
export function listCallableNodes(
  cluster: Cluster,
  peers: readonly CallableNode[],
): readonly CallableNode[] {
  const leader = findLeader(cluster);
  const own = leader && isServing(leader) ? [toLabNode(leader, clusterName)] : [];
  return [...own, ...peers.map((peer) => toLabNode(peer))];
}
