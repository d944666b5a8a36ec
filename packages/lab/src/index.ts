/**
 * A lab: your node or cluster, its peers and channels, their chain, and the folder that keeps them.
 *
 * @example
 * await using lab = await launchLab({ nodes: 2 }, serveApi);
 * await lab.node("lnd").kill();
 * @module
 */

export { controlNode } from "./deprecated.ts";
export { controlProcess, findNode, nodeActions } from "./nodes/control-node.ts";
export { LabLifecycle } from "./nodes/lab-lifecycle.ts";
export type {
  ClosedChannel,
  CloseOptions,
  LabStatus,
  NodeChanges,
  NodeDetails,
  RemovedPeer,
} from "./nodes/lab-status.ts";
export { LabWaits } from "./nodes/lab-waits.ts";
export { LogFile } from "./nodes/log-file.ts";
export { openChannel, requireChain } from "./nodes/open-channel.ts";
export type { LabOptions } from "./options/lab-options.ts";
export { listCertificateHosts } from "./options/listen-hosts.ts";
export { isSetByLab } from "./options/lnd-flags.ts";
export { buildNetworkPlan } from "./options/network-plan.ts";
export type { Connection, Lab, LabNode } from "./running/lab.ts";
export { type CommandContext, launchLab } from "./running/launch-lab.ts";
export type { RunningLab } from "./running/running-lab.ts";
export { explainListenError } from "./start/listen-error.ts";
export { electionPrefix } from "./start/start-nodes.ts";
export { startLab } from "./start-lab.ts";
export { openStoredLab } from "./storage/stored-lab.ts";
