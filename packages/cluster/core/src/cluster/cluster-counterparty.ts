import { createRealClock } from "@leaderlab/clock/real";
import {
  type ChannelNetwork,
  type Counterparty,
  type CounterpartyDeps,
  type CounterpartyNode,
  clusterName,
  createCounterparty,
} from "@leaderlab/lnd-sim";
import { awaitCondition } from "./await-condition.ts";
import type { Cluster } from "./cluster-api.ts";
import type { ClusterNode } from "./cluster-node.ts";
import { findLeader, isServing, toLabNode } from "./find-leader.ts";

/**
 * Creates the counterparty of a cluster. It treats the cluster as one node named `lnd`, and sends
 * that node's calls to the current leader. `chain` replaces the cluster's own chain for `mine` and `fund`,
 * and `addPeer` is called to start a peer when the lab has none.
 */
export function createClusterCounterparty(
  cluster: Cluster,
  chain?: ChannelNetwork,
  addPeer?: CounterpartyDeps["addPeer"],
): Counterparty {
  return createCounterparty({ ...toCounterpartyDeps(cluster, chain), ...(addPeer && { addPeer }) });
}

/** Adapts a cluster to the interface that the counterparty needs. */
export function toCounterpartyDeps(cluster: Cluster, chain?: ChannelNetwork): CounterpartyDeps {
  const { nodes, peers, lightning, clock } = cluster;
  const isSimulated = cluster.time.mode === "virtual";
  return {
    lightning,
    chain,
    clock,
    timeoutClock: isSimulated ? clock : createRealClock(),
    signal: peers.signal,
    chainHint: "pass { chain: true } to startCluster, or leave out --lightning-network",
    network: () => nodes[0]?.network ?? "regtest",
    nodes: () => [
      ...asOneNode(cluster),
      ...peers.nodes.map((peer) =>
        toCounterpartyPeer(peer, {
          stop: () => cluster.finish(peers.stopPeer(peer)),
          start: () => cluster.finish(peers.startPeer(peer)),
        }),
      ),
    ],
    addPeer: (name) => cluster.finish(peers.start(name)),
    calls: () => [...nodes, ...peers.nodes].flatMap(({ calls }) => calls),
    ...(isSimulated && { finish: (work) => cluster.finish(work) }),
  };
}

/** Adapts a node with a wallet of its own to the interface that the counterparty needs. */
export function toCounterpartyPeer(
  peer: ClusterNode,
  control: NonNullable<CounterpartyNode["control"]>,
): CounterpartyNode {
  return Object.assign(toLabNode(peer), {
    key: peer,
    isPeer: true,
    isServing: isServing(peer),
    control,
  });
}

const isRunning = ({ isUp, isPaused }: ClusterNode) => isUp && !isPaused;

/** Returns the cluster as one node, or nothing if it has no nodes. */
function asOneNode(cluster: Cluster): readonly CounterpartyNode[] {
  const { nodes } = cluster;
  const leader = findLeader({ nodes });
  const node = leader ?? nodes[0];
  if (node === undefined) return [];
  return [
    {
      name: clusterName,
      aliases: nodes.map(({ name }) => name),
      isPeer: false,
      isServing: isServing(leader),
      get macaroon() {
        return node.macaroon;
      },
      connect: toLabNode(node).connect,
      waitUntilStarted: (signal) =>
        awaitCondition(
          cluster,
          () => isServing(findLeader({ nodes })) || !nodes.some(isRunning),
          signal,
        ),
    },
  ];
}
