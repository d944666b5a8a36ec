export { readExitReason } from "./exit-reason.ts";
export { getLabId, splitLabId } from "./lab-id.ts";
export {
  type BitcoindInfo,
  defaultBitcoind,
  defaultBitcoindPort,
  formatStartCommand,
  getDefaultNode,
  hasLab,
  isLabRunning,
  type LabInfo,
  type NodeInfo,
  readLabInfo,
  readRunningLab,
} from "./lab-info.ts";
export { getLabPaths, LabFolderError, LabInUseError, readLabDir } from "./lab-paths.ts";
