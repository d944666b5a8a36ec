import { getSessionTtl, type Lane, type NodeMisconfiguration } from "@leaderlab/check-model";
import type { Cluster, ClusterNode } from "@leaderlab/cluster-core";
import { startMemoryClusterWith } from "@leaderlab/cluster-core/memory";
import { predictionFlags } from "@leaderlab/lnd-timing";
import { RunRecord } from "./kubernetes/run-record.ts";

/** A node to simulate, with the mistakes in its configuration. */
export interface MisconfiguredNode extends NodeMisconfiguration {
  readonly name: string;
  readonly timings: readonly string[];
}

export interface MisconfigurationResult {
  /** What went wrong, as a clause. Undefined if one node served at a time, before and after a failover. */
  readonly problem: string | undefined;
  readonly lanes: readonly Lane[];
}

/** Long enough for a node to start, campaign and open its wallet. */
const startMs = 20_000;

/**
 * Starts the nodes in order, kills the leader, and reports the first thing that goes wrong. The first
 * node creates the wallet.
 */
export async function simulateMisconfiguration(
  nodes: readonly MisconfiguredNode[],
): Promise<MisconfigurationResult> {
  await using cluster = await startMemoryClusterWith({
    abridgesStartup: true,
    runtime: "memory",
    seed: 1,
    nodes: nodes.length,
    startsNodes: false,
    ttl: getSessionTtl(),
    lndFlags: (index) => [...predictionFlags, ...toFlags(nodes[index], index)],
    hosts: (index) => ({
      ...(nodes[index]?.password === "none" && { hasPasswordFile: false }),
      ...(nodes[index]?.password === "wrong" && { unlockPassword: "another password" }),
    }),
  });
  const getName = (node: ClusterNode) => nodes[cluster.nodes.indexOf(node)]?.name ?? node.name;
  const record = recordStates(cluster, getName);
  const fromMs = cluster.clock.now();
  for (const [index, node] of cluster.nodes.entries()) {
    if (nodes[index]?.isPartitioned)
      await cluster.fault({ kind: "partition", link: `${node.name}:etcd` });
    void node.start().catch(() => {});
    await cluster.advance(startMs);
  }
  const ttlMs = 1000 * Math.max(...nodes.map(({ timings }) => getSessionTtl(timings)));
  const problem = await failOver(cluster, getName, ttlMs);
  return {
    problem,
    lanes: record
      .lanes(fromMs, cluster.clock.now())
      .filter(({ name }) => nodes.some((node) => node.name === name)),
  };
}

/**
 * Returns a node's flags. The lab keeps every database in etcd, so a node with a separate database
 * gets the namespace `/own`. The prefixes are chosen so that all nodes campaign under
 * `/own/leader/`.
 */
function toFlags(node: MisconfiguredNode | undefined, index: number): readonly string[] {
  const { timings = [], flags = [], hasOwnDatabase } = node ?? {};
  const etcdFlags =
    hasOwnDatabase && index > 0
      ? ["--db.etcd.namespace=/own", "--cluster.etcd-election-prefix=/leader/"]
      : ["--cluster.etcd-election-prefix=/own/leader/"];
  return [...timings, ...etcdFlags, ...flags];
}

function recordStates(cluster: Cluster, getName: (node: ClusterNode) => string): RunRecord {
  const record = new RunRecord();
  cluster.timeline.onEvent(() => {
    for (const node of cluster.nodes) {
      const atMs = cluster.clock.now();
      const state = node.state ?? "down";
      const isReady = isServing(node);
      record.note(getName(node), { atMs, state, isReady, shouldGetTraffic: isReady });
    }
  });
  return record;
}

const isServing = ({ state }: ClusterNode) => state === "SERVER_ACTIVE";

async function failOver(
  cluster: Cluster,
  getName: (node: ClusterNode) => string,
  ttlMs: number,
): Promise<string | undefined> {
  const describe = (node: ClusterNode) =>
    node.state === undefined || !node.isUp
      ? `${getName(node)} exited`
      : `${getName(node)} stayed ${node.state}`;
  const serving = cluster.nodes.filter(isServing);
  const [leader] = serving;
  if (serving.length > 1) return `${serving.map(getName).join(" and ")} served at the same time`;
  if (leader === undefined) return `no node ever served: ${cluster.nodes.map(describe).join(", ")}`;
  // The lab creates a wallet for a node that finds none, so this event reveals a missing wallet.
  const withoutWallet = new Set<string>();
  cluster.timeline.onEvent(
    (event) => event.kind === "walletCreated" && withoutWallet.add(event.node),
  );
  await leader.kill();
  await cluster.advance(ttlMs + startMs);
  const standbys = cluster.nodes.filter((node) => node !== leader);
  const successorWithoutWallet = standbys.find(({ name }) => withoutWallet.has(name));
  if (successorWithoutWallet !== undefined)
    return `after ${getName(leader)} was killed, ${getName(successorWithoutWallet)} took over and found no wallet`;
  return standbys.some(isServing)
    ? undefined
    : `after ${getName(leader)} was killed, no node served: ${standbys.map(describe).join(", ")}`;
}
