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

// Earlier releases exported these for the HTTP API and for tests, which are in this package now.
export { findNode, nodeActions } from "./nodes/control-node.ts";
export { LabWaits } from "./nodes/lab-waits.ts";
export { openChannel, requireChain } from "./nodes/open-channel.ts";
export { listCertificateHosts } from "./options/listen-hosts.ts";
export { buildNetworkPlan } from "./options/network-plan.ts";
export { explainListenError } from "./start/listen-error.ts";
export { openStoredLab } from "./storage/stored-lab.ts";
