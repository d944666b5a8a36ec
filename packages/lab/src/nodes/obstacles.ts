/**
 * An obstacle is a state that blocks a call until another call changes it, such as a paused node.
 * Each function returns a message with the problem and its remedy. A fault with a duration is not
 * an obstacle, because it ends by itself.
 */

import {
  type Cluster,
  type ClusterNode,
  findLeader,
  isServing,
  type ServerProcess,
  selectsLink,
} from "@leaderlab/lnd-cluster";

/** Returns why no node can become a reachable leader, or undefined if one still may. */
export function findLeaderObstacle(cluster: Cluster): string | undefined {
  const obstacles = cluster.nodes.map((node) => findStartObstacle(cluster, node));
  return obstacles.includes(undefined) ? undefined : [...new Set(obstacles)].join("; ");
}

/** Returns why a cluster's node cannot start serving, or undefined if it still may. */
export function findStartObstacle(cluster: Cluster, node: ClusterNode): string | undefined {
  const { name, state, status } = node;
  if (!node.isUp) return `${name} is ${status} (start it)`;
  if (node.isPaused) return findPauseObstacle(cluster, node);
  if (node.overrides.holdIn === state) return `${name} is held in ${state} (override its holdIn)`;
  if (isServing(node)) return findPartition(cluster, "proxy", name);
  return node.isElected ? findDatabaseObstacle(cluster, node) : findEtcdObstacle(cluster, node);
}

/**
 * Returns why `node` (default: the leader) cannot reach its etcd database, or undefined if it can.
 */
export function findDatabaseObstacle(
  cluster: Cluster,
  node = findLeader(cluster),
): string | undefined {
  return node && storesInEtcd(node) ? findEtcdObstacle(cluster, node) : undefined;
}

/** Whether a node keeps its data in etcd. */
export const storesInEtcd = ({ flags }: ClusterNode) => flags.includes("--db.backend=etcd");

/** Returns an obstacle if a process is paused. */
export function findPauseObstacle(
  { faults }: Cluster,
  { name, isPaused }: ClusterNode,
): string | undefined {
  const resumesByItself = faults.some(
    ({ spec, remainingMs }) =>
      spec.kind === "pause" && spec.node === name && remainingMs !== undefined,
  );
  return isPaused && !resumesByItself ? `${name} is paused (resume or kill it)` : undefined;
}

function findEtcdObstacle(cluster: Cluster, node: ClusterNode): string | undefined {
  const { etcd, faults } = cluster;
  const partition = findPartition(cluster, node.name, "etcd");
  if (partition !== undefined) return partition;
  const mayRecover = faults.some(
    ({ spec, remainingMs }) =>
      (spec.kind === "etcdDown" || (spec.kind === "pause" && spec.node.startsWith("etcd"))) &&
      remainingMs !== undefined,
  );
  if (mayRecover) return undefined;
  const server = cluster.process(node.member ?? "etcd") as ServerProcess;
  if (!server.isRunning || !etcd.isRunning) return `${server.name} is down (start it)`;
  if (server.isPaused) return `${server.name} is paused (resume it)`;
  const members = etcd.members.filter(({ isRemoved }) => !isRemoved);
  const absent = members.filter(({ isRunning, isPaused }) => !isRunning || isPaused);
  if (absent.length === 0 || absent.length * 2 < members.length) return undefined;
  return `etcd has no quorum (start or resume ${absent.map(({ name }) => name).join(", ")})`;
}

/** This is narrower than `isPartition`, because programs rely on a call outwaiting a `reset`. */
function findPartition({ faults }: Cluster, from: string, to: string): string | undefined {
  const isCut = faults.some(
    ({ spec, remainingMs }) =>
      spec.kind === "blackhole" &&
      remainingMs === undefined &&
      selectsLink(spec.link, { from, to }),
  );
  return isCut ? `the link ${from}:${to} is partitioned (heal it)` : undefined;
}

/** Describes the nodes, etcd and the faults, for a wait that timed out without a known obstacle. */
export function describeSituation({ nodes, etcd, faults, timeline }: Cluster): string {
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
    ...faults.map(({ id, spec }) => `${id} (${spec.kind}) is active`),
  ].join(", ");
}
