/**
 * An obstacle is a state that blocks a call until another call changes it, such as a paused node.
 * Each is described as "PROBLEM (REMEDY)", and every message about an unavailable node takes its
 * text from here. A fault with a duration is not an obstacle, because it ends by itself.
 */

import { awaitsPassword, findLeader, isServing } from "@leaderlab/cluster-core";
import { selectsLink } from "@leaderlab/cluster-faults";
import type { ClusterView, NodeView, ServerView } from "./cluster-view.ts";

/** The connection that a wait requires: from the proxy to the node, or from the node to its database. */
type Need = "proxy" | "database";

/** Returns why no node of the cluster can lead and meet the need, or undefined if one still may. */
export function findLeaderObstacle(cluster: ClusterView, need: Need): string | undefined {
  const leader = findLeader(cluster);
  // No standby takes over from a leader that keeps its lease, even if it is of no use.
  const keepsLease =
    leader?.status === "running" &&
    !leader.isPaused &&
    listEtcdObstacles(cluster, leader).length === 0;
  const lists = (keepsLease ? [leader] : cluster.nodes).map((node) =>
    listObstacles(cluster, node, need),
  );
  return lists.some((list) => list.length === 0) ? undefined : join(lists.flat());
}

/** Returns why a node or peer cannot serve and meet the need, or undefined if it still may. */
export function findNodeObstacle(
  cluster: ClusterView,
  node: NodeView,
  need: Need,
): string | undefined {
  return join(listObstacles(cluster, node, need));
}

/** Returns why a node cannot reach its data in etcd or Postgres, or undefined if it can. */
export function findDatabaseObstacle(
  cluster: ClusterView,
  node: NodeView | undefined,
): string | undefined {
  return node && storesInEtcd(node)
    ? findEtcdObstacle(cluster, node)
    : findPostgresObstacle(cluster, node);
}

/** Returns what keeps a node from the lab's Postgres, unless that ends by itself. */
export function findPostgresObstacle(
  cluster: ClusterView,
  node: NodeView | undefined,
): string | undefined {
  return node && join(listPostgresObstacles(cluster, node));
}

/** Whether a node of the cluster can reach etcd now. Faults with a duration count too. */
export function reachesEtcd(cluster: ClusterView, node: NodeView): boolean {
  const faults = cluster.faults.map(({ id, spec }) => ({ id, spec, remainingMs: undefined }));
  return listEtcdObstacles(cluster, node, faults).length === 0;
}

/** Returns what keeps a node of the cluster from etcd, unless that ends by itself. */
export function findEtcdObstacle(cluster: ClusterView, node: NodeView): string | undefined {
  return join(listEtcdObstacles(cluster, node));
}

const storesInEtcd = ({ flags }: NodeView) => flags.includes("--db.backend=etcd");

/** Whether the nodes reach their data over links, on which faults can delay them. */
export const hasLinkedDatabase = ({ nodes, postgres }: ClusterView) =>
  postgres !== undefined || nodes.some(storesInEtcd);

/** Returns an obstacle if a node or peer is paused. */
export function findPauseObstacle(
  { faults }: ClusterView,
  { name, isPaused }: NodeView,
): string | undefined {
  return isPaused && !resumesByItself(faults, name) ? `${name} is paused (resume it)` : undefined;
}

const resumesByItself = (faults: ClusterView["faults"], name: string) =>
  faults.some(
    ({ spec, remainingMs }) =>
      spec.kind === "pause" && spec.node === name && remainingMs !== undefined,
  );

/** Lists each obstacle once. Returns undefined if there is none. */
export function join(obstacles: readonly (string | undefined)[]): string | undefined {
  return [...new Set(obstacles)].filter((each) => each !== undefined).join("; ") || undefined;
}

function listObstacles(cluster: ClusterView, node: NodeView, need: Need): readonly string[] {
  const { name, state, status, isUp } = node;
  const isPeer = !cluster.nodes.includes(node);
  const own = [
    !isUp && `${name} is ${isPeer ? "offline" : status} (start it)`,
    findPauseObstacle(cluster, node),
    node.overrides.holdIn === state && `${name} is held in ${state} (override its holdIn)`,
    awaitsPassword(node) && `${name} is locked (unlock it)`,
  ].filter((obstacle) => typeof obstacle === "string");
  // A shutdown ends by itself, even without etcd.
  if (isPeer || status === "stopping") return own;
  if (need === "proxy" && isServing(node)) return listPartitions(cluster.faults, "proxy", name);
  const isPastElection = isUp && (node.isElected || state === "SERVER_ACTIVE");
  const etcd = isPastElection && !storesInEtcd(node) ? [] : listEtcdObstacles(cluster, node);
  // Postgres comes first, because a node that is started before it exits again.
  return [...listPostgresObstacles(cluster, node), ...own, ...etcd];
}

function listPostgresObstacles(
  { postgres, nodes, faults }: ClusterView,
  node: NodeView,
): readonly string[] {
  if (postgres === undefined || !nodes.includes(node)) return [];
  const endsByItself = postgres.isPaused && resumesByItself(faults, postgres.name);
  return [
    ...(endsByItself ? [] : listServerObstacles(postgres)),
    ...listPartitions(faults, node.name, postgres.name),
  ];
}

function listEtcdObstacles(
  cluster: ClusterView,
  node: NodeView,
  faults = cluster.faults,
): readonly string[] {
  const partitions = listPartitions(faults, node.name, "etcd");
  const mayRecover = faults.some(
    ({ spec, remainingMs }) =>
      (spec.kind === "etcdDown" || (spec.kind === "pause" && spec.node.startsWith("etcd"))) &&
      remainingMs !== undefined,
  );
  if (mayRecover) return partitions;
  const members = cluster.etcd.members.filter(({ isRemoved }) => !isRemoved);
  const absent = members.flatMap(listServerObstacles);
  const hasQuorum = absent.length === 0 || absent.length * 2 < members.length;
  return [
    ...partitions,
    ...(hasQuorum ? [] : ["etcd has no quorum", ...absent]),
    ...listServerObstacles(cluster.process(node.member ?? "etcd")),
  ];
}

function listServerObstacles({ name, isRunning, isPaused }: ServerView): readonly string[] {
  if (!isRunning) return [`${name} is down (start it)`];
  return isPaused ? [`${name} is paused (resume it)`] : [];
}

/** This is narrower than `isPartition`, because programs rely on a call outwaiting a `reset`. */
function listPartitions(
  faults: ClusterView["faults"],
  from: string,
  to: string,
): readonly string[] {
  const isCut = faults.some(
    ({ spec, remainingMs }) =>
      spec.kind === "blackhole" &&
      remainingMs === undefined &&
      selectsLink(spec.link, { from, to }),
  );
  return isCut ? [`the link ${from}:${to} is partitioned (heal it)`] : [];
}

/** Describes the nodes, the servers and the faults, for a wait that timed out without a known obstacle. */
export function describeSituation(cluster: ClusterView): string {
  const { nodes, etcd, postgres, faults, timeline } = cluster;
  const lastEvent = timeline.events.findLast(({ kind }) =>
    /^(etcd|member)Stopped$|^elected$/.test(kind),
  );
  const hasEtcdRestarted =
    etcd.isRunning && lastEvent !== undefined && lastEvent.kind !== "elected";
  return [
    ...nodes.map(
      ({ name, isPaused, state, status }) =>
        `${name} is ${isPaused ? "paused" : (state ?? status)}`,
    ),
    ...(etcd.isRunning ? [] : ["etcd is down"]),
    ...(hasEtcdRestarted
      ? ["etcd was down since the last election (lnd backs off for up to 2 minutes)"]
      : []),
    ...(postgres ? listServerObstacles(postgres) : []),
    ...faults.map(({ id, spec }) => `${id} (${spec.kind}) is active`),
  ].join(", ");
}
