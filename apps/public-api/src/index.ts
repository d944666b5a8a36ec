/**
 * Starts a whole lab inside a test: your node or cluster, its peers and channels, and their chain.
 *
 * @module
 */

export { startLab } from "@leaderlab/lab";

// The types of its argument and result.

export type { Lab, LabNode, LabOptions } from "@leaderlab/lab";
