/** What it takes to validate a network's options, without loading a node. */
export { maxFolderBytes } from "@leaderlab/lnd-node/folder-limits";
export { parseChannelOrder } from "./embedded/channel-notation.ts";
export { clusterName } from "./embedded/cluster-name.ts";
export type { ChannelOrder } from "./embedded/lab-network.ts";
