export { readUsage, usageVariable } from "@leaderlab/lnd-lightning/usage-files";
export {
  isOlder,
  parseLndRelease,
  versionChoices,
  versionVariable,
} from "@leaderlab/lnd-node/release";
