/**
 * Starts a whole lab inside a test: your node or cluster, its peers and channels, and their chain.
 *
 * @module
 */

import type { LabOptions as StartLabOptions } from "@leaderlab/lab";

export { LabError, startLab } from "@leaderlab/lab";

// The types of its argument and result, and of what the lab's methods return.

/** The options of `startLab`. Each is the flag of `leaderlab up` with the same name. */
export interface LabOptions extends StartLabOptions {
  /** The DSN of an external Postgres for your node's data, or an array with one DSN for each node. */
  // biome-ignore lint/suspicious/noExplicitAny: Programs of 0.4.0 read a string here, and those of 0.5.0 assign an array.
  readonly postgres?: any;
}

export type {
  ClosedChannel,
  Lab,
  LabNode,
  LabProcess,
  LabStatus,
  RemovedPeer,
} from "@leaderlab/lab";
export type { ActiveFault, InvariantReport } from "@leaderlab/lnd-cluster";
