import { awaitsPassword, isServing } from "@leaderlab/cluster-core";
import type { ChannelOrder } from "@leaderlab/lnd-sim";
import { OptionError } from "../messages/lab-error.ts";
import { namesCluster } from "../nodes/availability.ts";
import type { ClusterView } from "../nodes/cluster-view.ts";
import { controlProcess } from "../nodes/control-node.ts";
import type { LabLifecycle } from "../nodes/lab-lifecycle.ts";

/**
 * Completes the start of a locked lab, in which only the first node has run so far. If that node
 * created the wallet, it is unlocked, and only a restart locks it. The others then queue behind it.
 */
export async function lockCluster(lifecycle: LabLifecycle): Promise<void> {
  for (const node of lifecycle.cluster.nodes) {
    if (node.isUp && !isServing(node)) continue;
    await controlProcess(lifecycle, node, "restart", { awaitsElection: true });
  }
}

/** Throws an OptionError if the cluster is locked, and is an end of one of these channels. */
export function requireUnlocked(cluster: ClusterView, channels: readonly ChannelOrder[]): void {
  const locked = cluster.nodes.find(awaitsPassword);
  const ends = channels.flatMap(({ from, to }) => [from, to]);
  if (locked === undefined || !ends.some((name) => namesCluster(cluster, name))) return;
  throw new OptionError(
    (spell) =>
      `${locked.name} is locked, so the lab cannot open a new channel for it. Start once without ${spell("locked")}, or open the channel after unlocking.`,
  );
}
