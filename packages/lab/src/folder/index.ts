/**
 * Finds and reads a lab's folder, without the code that runs a lab.
 * @module
 */
export { formatEnvFile } from "./env-file.ts";
export { readExitReason } from "./exit-reason.ts";
export { toFolderError } from "./folder-problem.ts";
export { getLabId, splitLabId } from "./lab-id.ts";
export {
  type BitcoindInfo,
  defaultBitcoind,
  defaultBitcoindPort,
  getDefaultNode,
  hasLab,
  infoFormat,
  isLabRunning,
  type LabInfo,
  type NodeInfo,
  readLabInfo,
  readRunningLab,
} from "./lab-info.ts";
export { getLabPaths, LabFolderError, LabInUseError, readLabDir } from "./lab-paths.ts";
