import { type ClusterNode, isServing } from "@leaderlab/cluster-core";

/** Whether a node serves and is not shutting down. lnd reports SERVER_ACTIVE until it exits. */
export function takesCalls(
  node: Pick<ClusterNode, "state" | "isPaused" | "status"> | undefined,
): boolean {
  return isServing(node) && node?.status !== "stopping";
}
