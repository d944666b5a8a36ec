import type { Timer } from "@leaderlab/clock";
import { type Cluster, type ClusterNode, NodeStateError } from "@leaderlab/cluster-core/memory";
import { type ActiveFault, FaultError, type FaultSpec } from "@leaderlab/cluster-faults";
import { ListenError } from "@leaderlab/lnd-node";
import { leaderPlaceholder, type ScheduledFault } from "./scheduled-fault.ts";

/** The delay before the supervisor restarts a node that has exited. */
const defaultRestartDelayMs = 5000;

/**
 * A schedule entry that was applied to the cluster. It had an effect only if `hits` is above zero.
 */
type AppliedEntry = Pick<ActiveFault, "hits">;

/**
 * Runs a schedule on the cluster's clock, starting now. Entries that are impossible when they come
 * due, such as killing a node that is already down, are skipped. Returns a function that counts the
 * entries that have had an effect.
 */
export function runSchedule(cluster: Cluster, schedule: readonly ScheduledFault[]): () => number {
  const appliedEntries: AppliedEntry[] = [];
  for (const entry of schedule) {
    cluster.clock.setTimer(
      entry.atMs,
      () => void runEntry(cluster, entry, appliedEntries).catch(ignoreStateError),
    );
  }
  return () => appliedEntries.filter(({ hits = 0 }) => hits > 0).length;
}

/**
 * Restarts nodes that exit on their own or are killed by their watchdog, like a process supervisor.
 * Returns a function that stops supervising.
 */
export function supervise(cluster: Cluster, restartDelayMs = defaultRestartDelayMs): () => void {
  const timers = new Map<string, Timer>();
  let isSupervising = true;
  const scheduleRestart = (node: ClusterNode) => {
    const { status } = node;
    const restart = () => {
      if (node.status !== status) return;
      void node.start().catch((error) => {
        // Another program may hold the node's port for a while.
        if (error instanceof ListenError && isSupervising) scheduleRestart(node);
        else ignoreStateError(error);
      });
    };
    timers.get(node.name)?.cancel();
    timers.set(node.name, cluster.clock.setTimer(restartDelayMs, restart));
  };
  const stop = cluster.timeline.onEvent((event) => {
    if (event.kind !== "exited" && event.kind !== "killed") return;
    const node = cluster.node(event.node);
    if (node.needsRestart) scheduleRestart(node);
  });
  return () => {
    isSupervising = false;
    stop();
    for (const timer of timers.values()) timer.cancel();
  };
}

async function runEntry(
  cluster: Cluster,
  entry: ScheduledFault,
  appliedEntries: AppliedEntry[],
): Promise<void> {
  const { clock } = cluster;
  if ("fault" in entry) {
    const spec = resolveLeader(entry.fault, cluster);
    if (spec === undefined) return;
    const fault: ActiveFault = await cluster.fault(spec);
    appliedEntries.push(fault);
    await clock.sleep(entry.lastsMs);
    await fault.undo();
    if (spec.kind === "dropWatchEvents") await resetConnections(cluster, spec.link);
    return;
  }
  const name = "kill" in entry ? entry.kill : entry.stop;
  const node = name === leaderPlaceholder ? findFirstServing(cluster) : cluster.node(name);
  if (node === undefined) return;
  if ("kill" in entry ? node.isUp : node.status === "running") appliedEntries.push({ hits: 1 });
  if ("kill" in entry) await node.kill();
  else void node.stop().catch(ignoreStateError);
  await clock.sleep(entry.lastsMs);
  if (node.status !== "running" && node.status !== "stopping") await node.start();
}

/**
 * Resets the link's connections so that watchers resume and catch up. Otherwise a dropped watch
 * event would be lost forever, which cannot happen with a real etcd and network.
 */
async function resetConnections(cluster: Cluster, link: string): Promise<void> {
  const fault = await cluster.fault({ kind: "reset", link });
  await fault.undo();
}

/**
 * Returns the node that `@leader` means. It is not `findLeader`, because every recorded seed would
 * then play another run.
 */
function findFirstServing({ nodes }: Cluster) {
  return nodes.find((node) => node.state === "SERVER_ACTIVE" && node.status === "running");
}

/** Substitutes the current leader's name for `@leader`. Returns undefined if there is no leader. */
function resolveLeader(fault: FaultSpec, cluster: Cluster): FaultSpec | undefined {
  const text = JSON.stringify(fault);
  if (!text.includes(leaderPlaceholder)) return fault;
  const leader = findFirstServing(cluster);
  if (leader === undefined) return undefined;
  return JSON.parse(text.replaceAll(leaderPlaceholder, leader.name)) as FaultSpec;
}

/** Ignores errors that mean an action is not possible at this moment. Anything else is a bug. */
function ignoreStateError(error: unknown): void {
  if (error instanceof NodeStateError || error instanceof FaultError) return;
  if (error instanceof ListenError) return;
  throw error;
}
