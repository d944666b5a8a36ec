export { SpawnError } from "./explain-spawn-error.ts";
export { allocatePort, findFreePort } from "./ports.ts";
export { type ExitStatus, killAllGroups, ProcessGroup, startWatchdog } from "./process-group.ts";
export {
  findDetachedDescendants,
  type ProcessInfo,
  stillExists,
  waitUntilGone,
} from "./process-tree.ts";
