import type { Timer } from "@leaderlab/clock";
import { NodeStateError } from "../cluster/cluster-node.ts";
import type { Cluster } from "../cluster/running-cluster.ts";
import type { ActiveFault } from "../faults/active-fault.ts";
import { FaultError } from "../faults/fault-kind.ts";
import type { FaultSpec } from "../faults/fault-table.ts";
import { leaderName, type ScheduledFault } from "./scheduled-fault.ts";

/** How soon a supervisor restarts a node that has exited. */
const superviseAfterMs = 5000;

/**
 * Runs a schedule on a cluster's clock, starting now. Actions that are impossible when they are due, such as killing a
 * node that is already down, are skipped.
 */
export function playSchedule(cluster: Cluster, schedule: readonly ScheduledFault[]): void {
  for (const span of schedule) {
    cluster.clock.setTimer(span.atMs, () => void play(cluster, span).catch(ignoreRefusal));
  }
}

/** Restarts each node that has exited on its own, like a supervisor. The returned function ends that. */
export function supervise(cluster: Cluster): () => void {
  const timers = new Map<string, Timer>();
  const stop = cluster.timeline.onEvent((event) => {
    if (event.kind !== "exited") return;
    const node = cluster.node(event.node);
    if (node.status !== "exited") return;
    const restart = () => {
      if (node.status === "exited") void node.start().catch(ignoreRefusal);
    };
    timers.get(node.name)?.cancel();
    timers.set(node.name, cluster.clock.setTimer(superviseAfterMs, restart));
  });
  return () => {
    stop();
    for (const timer of timers.values()) timer.cancel();
  };
}

async function play(cluster: Cluster, span: ScheduledFault): Promise<void> {
  const { clock } = cluster;
  if ("fault" in span) {
    const spec = meant(span.fault, cluster);
    if (spec === undefined) return;
    const fault: ActiveFault = await cluster.inject(spec);
    await clock.sleep(span.lastsMs);
    await fault.undo();
    if (spec.kind === "dropWatchEvents") await breakStreams(cluster, spec.link);
    return;
  }
  const name = "kill" in span ? span.kill : span.stop;
  const node = name === leaderName ? leaderOf(cluster) : cluster.node(name);
  if (node === undefined) return;
  if ("kill" in span) await node.kill();
  else void node.stop().catch(ignoreRefusal);
  await clock.sleep(span.lastsMs);
  if (node.status !== "running" && node.status !== "stopping") await node.start();
}

/**
 * An event that is lost in an open stream is lost forever, which no etcd and no network does: after some time the
 * streams are ended, and watchers ask for what they have missed.
 */
async function breakStreams(cluster: Cluster, link: string): Promise<void> {
  const fault = await cluster.inject({ kind: "reset", link });
  await fault.undo();
}

function leaderOf({ nodes }: Cluster) {
  return nodes.find((node) => node.state === "SERVER_ACTIVE" && node.status === "running");
}

/** The fault with the leader's name filled in; undefined when there is no leader. */
function meant(fault: FaultSpec, cluster: Cluster): FaultSpec | undefined {
  const text = JSON.stringify(fault);
  if (!text.includes(leaderName)) return fault;
  const leader = leaderOf(cluster);
  if (leader === undefined) return undefined;
  return JSON.parse(text.replaceAll(leaderName, leader.name)) as FaultSpec;
}

/** A refusal depends on the moment; anything else is a bug. */
function ignoreRefusal(error: unknown): void {
  if (error instanceof NodeStateError || error instanceof FaultError) return;
  throw error;
}
