import { createRealClock } from "@leaderlab/clock/real";
import type { Cluster, ClusterNode } from "@leaderlab/lnd-cluster";
import { controlProcess, type NodeAction } from "./nodes/control-node.ts";
import { LabLifecycle } from "./nodes/lab-lifecycle.ts";

/** @deprecated Use `controlProcess`. */
export function controlNode(
  cluster: Cluster,
  node: ClusterNode,
  action: NodeAction,
): Promise<void> {
  return controlProcess(new LabLifecycle(cluster, createRealClock()), node, action);
}
