export {
  classifyTables,
  describeRollback,
  formatRelease,
  hasChange,
  type LndRelease,
  masterRelease,
  parseLndRelease,
  versionChoices,
} from "@leaderlab/lnd-node/release";
