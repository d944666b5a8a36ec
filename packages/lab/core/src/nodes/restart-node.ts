import type { ClusterNode } from "@leaderlab/cluster-core";
import type { LabLifecycle } from "./lab-lifecycle.ts";
import { findLeaderObstacle } from "./obstacles.ts";

/** The grace period before a stopping node is killed, as when it is cut off from etcd. */
const stopTimeoutMs = 5000;

/**
 * Restarts a node of a cluster with other lnd flags, and waits until it or another node is serving,
 * or none can. Rejects if it exits.
 */
export async function restartNode(
  { cluster, waits }: LabLifecycle,
  node: ClusterNode,
  flags: readonly string[],
): Promise<void> {
  const { clock, timeline, nodes } = cluster;
  const description = `restart ${node.name}`;
  // A concurrent call may start the node as soon as it has exited.
  node.reconfigure(flags);
  const deadline = node.isPaused ? Promise.resolve() : clock.sleep(stopTimeoutMs);
  await waits.finish(description, node.end(deadline));
  if (!node.isUp) await waits.finish(description, node.start());
  await waits.forStart(node);
  const isServing = () => nodes.some(({ state }) => state === "SERVER_ACTIVE");
  await waits.poll(
    () => !node.isUp || isServing() || findLeaderObstacle(cluster, "proxy") !== undefined,
  );
  if (node.status !== "exited") return;
  const exit = timeline.events.findLast(
    (event) => event.kind === "exited" && event.node === node.name,
  );
  throw new Error(`${node.name} exited: ${exit?.kind === "exited" && exit.message}`);
}
