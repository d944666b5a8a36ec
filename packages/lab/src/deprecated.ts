import { createRealClock } from "@leaderlab/clock/real";
import type { Cluster, ClusterNode } from "@leaderlab/lnd-cluster";
import { controlProcess, type NodeAction } from "./nodes/control-node.ts";
import { LabLifecycle } from "./nodes/lab-lifecycle.ts";
import type { LabOptions } from "./options/lab-options.ts";
import { startLab } from "./start-lab.ts";

/** @deprecated Use `controlProcess`. */
export function controlNode(
  cluster: Cluster,
  node: ClusterNode,
  action: NodeAction,
): Promise<void> {
  return controlProcess(new LabLifecycle(cluster, createRealClock()), node, action);
}

/** @deprecated Use `startLab`. A lab now always serves its own API. */
export const launchLab = (options?: LabOptions, _serveApi?: unknown) => startLab(options);

export type { LaunchContext as CommandContext } from "./launch-lab.ts";
// Earlier releases exported these for the HTTP API and for tests, which are in this package now.
export { findNode, nodeActions } from "./nodes/control-node.ts";
export type { CloseOptions, NodeChanges } from "./nodes/lab-status.ts";
export { LabWaits } from "./nodes/lab-waits.ts";
export { openChannel, requireChain } from "./nodes/open-channel.ts";
export { listCertificateHosts } from "./options/listen-hosts.ts";
export { buildNetworkPlan } from "./options/network-plan.ts";
export type { RunningLab } from "./running/running-lab.ts";
export { explainListenError } from "./start/listen-error.ts";
export { openStoredLab } from "./storage/stored-lab.ts";
