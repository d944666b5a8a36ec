export { SpawnError } from "./explain-spawn-error.ts";
export {
  type ExitStatus,
  killAllGroups,
  ProcessGroup,
  type ProcessGroupOptions,
  startWatchdog,
} from "./process-group.ts";
export {
  findDetachedDescendants,
  type ProcessInfo,
  readThreadCpuWaitsMs,
  stillExists,
  waitUntilGone,
} from "./process-tree.ts";
