export { discardedSeedKey, labClientKey } from "@leaderlab/lnd-node/metadata-keys";
