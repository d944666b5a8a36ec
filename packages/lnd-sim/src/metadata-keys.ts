export { labClientKey } from "@leaderlab/lnd-node/metadata-keys";
