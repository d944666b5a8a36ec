import type { ManagedEtcd } from "../runtimes/cluster-runtime.ts";
import type { Cluster } from "./cluster-api.ts";
import type { ServerProcess } from "./cluster-process.ts";
import { findLeader, isServing } from "./find-leader.ts";

/** lnd's default interval between two leader checks. */
const leaderCheckMs = 60_000;

/**
 * Returns a predicate for whether keep-alives and health checks are safe to skip. The cluster must
 * have been stable for one TTL and one leader check, which proves that both succeed.
 */
export function watchStability(
  cluster: Cluster,
  etcd: ManagedEtcd | undefined,
  postgres: ServerProcess | undefined,
): () => boolean {
  const { clock, timeline, sessionTtlSeconds } = cluster;
  let calmSinceMs: number | undefined;
  // Anything may have happened since the last advance.
  timeline.onEvent(({ kind }) => {
    if (!irrelevantEvents.test(kind)) calmSinceMs = undefined;
  });
  return () => {
    const isPostgresDown = postgres !== undefined && (!postgres.isRunning || postgres.isPaused);
    if (etcd === undefined || isPostgresDown || !isCalm(cluster, etcd)) calmSinceMs = undefined;
    else calmSinceMs ??= clock.now();
    return clock.now() - (calmSinceMs ?? Infinity) >= sessionTtlSeconds * 1000 + leaderCheckMs;
  };
}

/** The events of the clock and the ledger, which do not affect the election. */
const irrelevantEvents = /^(time|stoodStill|blocksMined|channel|payment)/;

/** Whether no fault or election is under way, and every lease belongs to a running node. */
function isCalm(cluster: Cluster, etcd: ManagedEtcd): boolean {
  const { faults, proxy } = cluster;
  if (faults.length > 0 || !isEtcdHealthy(cluster)) return false;
  const running = cluster.nodes.filter(({ isUp }) => isUp);
  if (running.some(({ status, isPaused }) => status !== "running" || isPaused)) return false;
  const leader = findLeader(cluster);
  if (running.length > 0 && leader === undefined) return false;
  if (proxy && isServing(leader) && proxy.leader !== leader?.name) return false;
  const leases = etcd.store?.leases() ?? [];
  const holders = running.filter(({ leaseId }) => leaseId !== undefined);
  return (
    leases.length === holders.length &&
    leases.every(({ id, keys }) => keys.length > 0 && holders.some(({ leaseId }) => leaseId === id))
  );
}

function isEtcdHealthy(cluster: Cluster): boolean {
  const { isRunning, isPaused } = cluster.process("etcd") as ServerProcess;
  const members = cluster.etcd.members.filter((member) => member.isRunning);
  const leader = members.find(({ name, leader }) => name === leader);
  const hasLeader = members.every((member) => member.leader === leader?.name);
  return isRunning && !isPaused && hasLeader;
}
