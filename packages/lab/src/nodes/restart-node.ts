import { withTimeout } from "@leaderlab/clock";
import { awaitEvent, type Cluster, type ClusterNode, type TimelineEvent } from "@leaderlab/cluster";

/** The grace period before a stopping node is killed, as when it is cut off from etcd. */
const stopTimeoutMs = 5000;
const startTimeoutMs = 30_000;

/**
 * Restarts a node of a cluster with other lnd flags, and waits until it or another node is serving.
 * Rejects if it exits, or if that takes too long.
 */
export async function restartNode(
  cluster: Cluster,
  node: ClusterNode,
  flags: readonly string[],
): Promise<void> {
  const { clock, timeline, nodes, sessionTtlSeconds } = cluster;
  await node.end(clock.sleep(stopTimeoutMs));
  node.reconfigure(flags);
  const afterSeq = timeline.events.at(-1)?.seq ?? 0;
  const isFinal = (event: TimelineEvent) => {
    if (event.kind === "exited") return event.node === node.name;
    const isServing = nodes.some(({ state }) => state === "SERVER_ACTIVE");
    return isServing && (event.kind === "state" || event.kind === "campaigning");
  };
  await node.start();
  const event = await withTimeout(clock, sessionTtlSeconds * 1000 + startTimeoutMs, (signal) =>
    awaitEvent(timeline, isFinal, { afterSeq, signal }),
  );
  if (event.kind === "exited") throw new Error(`${node.name} exited: ${event.message}`);
}
