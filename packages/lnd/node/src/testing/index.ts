export { openFileStore } from "../db/file-store.ts";
export { assertHas } from "./assert-has.ts";
export { MemoryNode, type MemoryNodeOptions } from "./memory-node.ts";
