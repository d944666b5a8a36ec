export {
  hasChange,
  type LndRelease,
  parseLndRelease,
  versionChoices,
} from "@leaderlab/lnd-node/release";
