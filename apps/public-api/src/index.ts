/**
 * Starts a whole lab inside a test: your node or cluster, its peers and channels, and their chain.
 *
 * @module
 */

export { LabError, startLab } from "@leaderlab/lab-core";

// The types of its argument and result, and of what the lab's methods return.

export type { InvariantReport } from "@leaderlab/cluster-core";
export type { ActiveFault } from "@leaderlab/cluster-faults";
export type {
  ClosedChannel,
  Lab,
  LabNode,
  LabOptions,
  LabProcess,
  LabStatus,
  RemovedPeer,
} from "@leaderlab/lab-core";
