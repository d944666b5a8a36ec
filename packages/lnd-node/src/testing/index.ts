export { openFileStore } from "../db/file-store.ts";
export { assertHas } from "./assert-has.ts";
export { MemoryNode, type MemoryNodeParts } from "./memory-node.ts";
