export { readUsage, reportingCounters, usageVariable } from "@leaderlab/lnd-lightning/usage-files";
export {
  formatRelease,
  hasChange,
  isSince,
  type LndRelease,
  masterRelease,
  parseLndRelease,
  type VersionChange,
  versionChanges,
  versionChoices,
  versionVariable,
} from "@leaderlab/lnd-node/release";
