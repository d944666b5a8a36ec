/**
 * File operations that survive full disks, concurrent processes, links and slow readers.
 *
 * @example
 * replaceFile("report.json", JSON.stringify(report));
 * @module
 */
export { FileReplacement, replaceFile } from "./file-replacement.ts";
export { GrowingFile } from "./growing-file.ts";
export { makeFolder } from "./make-folder.ts";
export { type FileLock, isLocked, type LockOptions, lockForOwner } from "./owner-lock.ts";
export { FileLimitError, readDatabaseFile, readFile, readParts, tryReadText } from "./read-file.ts";
export { realPathForWriting } from "./real-path.ts";
export { isSameFile } from "./same-file.ts";
export { isStream, StreamWriter } from "./stream-writer.ts";
export { decodeChunks, decodeText } from "./text.ts";
export { writeOutput } from "./write-output.ts";
