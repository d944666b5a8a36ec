import { createRealClock } from "@leaderlab/clock/real";
import {
  type Counterparty,
  type CounterpartyNode,
  clusterName,
  createCounterparty,
  type LabNetwork,
} from "@leaderlab/lnd-sim";
import { awaitEvent } from "../timeline/await-event.ts";
import type { Cluster } from "./cluster-api.ts";
import type { ClusterNode } from "./cluster-node.ts";

/**
 * Creates the counterparty of a cluster. It treats the cluster as one node named `lnd`, and sends
 * that node's calls to the current leader. `chain` replaces the cluster's own chain for `mine` and `fund`,
 * and `addPeer` is called to start a peer when the lab has none.
 */
export function createClusterCounterparty(
  cluster: Cluster,
  chain?: LabNetwork,
  addPeer = (name: string): Promise<unknown> => cluster.finish(cluster.peers.start(name)),
): Counterparty {
  const { nodes, peers, lightning, clock } = cluster;
  const isSimulated = cluster.time.mode === "virtual";
  return createCounterparty({
    lightning,
    chain,
    clock,
    timeoutClock: isSimulated ? clock : createRealClock(),
    signal: peers.signal,
    chainHint: "start it with --peer, or pass { chain: true } to startCluster",
    network: () => nodes[0]?.network ?? "regtest",
    nodes: () => [
      ...asOneNode(cluster),
      ...peers.all.map((peer) => ({
        name: peer.name,
        key: peer,
        isPeer: true,
        isServing: peer.state === "SERVER_ACTIVE",
        get adminMacaroon() {
          return peer.adminMacaroon;
        },
        connect: () => peer.connect(),
        control: {
          stop: () => cluster.finish(peers.stopPeer(peer)),
          start: () => cluster.finish(peers.startPeer(peer)),
        },
      })),
    ],
    addPeer,
    calls: () => [...nodes, ...peers.all].flatMap(({ calls }) => calls),
    ...(isSimulated && { finish: (work) => cluster.finish(work) }),
  });
}

const isRunning = ({ isUp, isPaused }: ClusterNode) => isUp && !isPaused;
const isServing = ({ state, isPaused }: ClusterNode) => state === "SERVER_ACTIVE" && !isPaused;

/** Returns the cluster as one node, or nothing if it has no nodes. */
function asOneNode({ nodes, timeline }: Cluster): readonly CounterpartyNode[] {
  // In a split brain, the node that was elected last holds the lease.
  const [leader] = nodes.filter(isServing).sort((a, b) => b.keyRevision - a.keyRevision);
  const node = leader ?? nodes[0];
  if (node === undefined) return [];
  return [
    {
      name: clusterName,
      aliases: nodes.map(({ name }) => name),
      isPeer: false,
      isServing: leader !== undefined,
      get adminMacaroon() {
        return node.adminMacaroon;
      },
      connect: () => node.connect(),
      async waitUntilStarted(signal) {
        while (!nodes.some(isServing) && nodes.some(isRunning)) {
          const afterSeq = timeline.events.at(-1)?.seq ?? 0;
          await awaitEvent(timeline, () => true, { afterSeq, signal });
        }
      },
    },
  ];
}
