/**
 * Keeps the reason why a failure ended a lab, for `status`. That may be a full disk, so the file's
 * space is reserved at the start, and the reason overwrites it. The lab works without the file.
 */
import { rmSync, writeFileSync } from "node:fs";
import { replaceFile } from "@leaderlab/files";
import { readStart } from "./inspect-file.ts";
import type { LabPaths } from "./lab-paths.ts";

const reservedBytes = 2048;
const createBlank = () => Buffer.alloc(reservedBytes, " ");

/** Reserves the file's space, and forgets the previous reason. */
export function reserveExitReason({ exitReason: path }: LabPaths): void {
  attempt(() => replaceFile(path, createBlank(), 0o600));
}

/** Writes the reason into the reserved space. A longer one is cut off. */
export function writeExitReason({ exitReason: path }: LabPaths, reason: string): void {
  const content = createBlank();
  content.write(reason);
  // A copy-on-write file system cannot overwrite in place, but truncating may free enough space.
  for (const flag of ["r+", "w"])
    if (attempt(() => writeFileSync(path, content, { flag, mode: 0o600 }))) return;
}

/** Deletes the file, unless it holds a reason. */
export function releaseExitReason(paths: LabPaths): void {
  attempt(() => readExitReason(paths) ?? rmSync(paths.exitReason));
}

/** Returns why the lab's last run ended, if a failure ended it. */
export function readExitReason({ exitReason: path }: LabPaths): string | undefined {
  return readStart(path)?.toString().trim() || undefined;
}

/** Returns whether a file operation succeeded. */
function attempt(operation: () => void): boolean {
  try {
    operation();
    return true;
  } catch {
    return false;
  }
}
