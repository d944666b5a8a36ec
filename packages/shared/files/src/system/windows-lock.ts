import { closeSync, constants, existsSync, openSync, rmSync } from "node:fs";
import { retryWhileDenied } from "./file-system.ts";
import type { FileLock, LockMethod } from "./lock-method.ts";

/** libuv's UV_FS_O_EXLOCK, which Node passes on but does not export. */
const exclusiveFlag = 0x1000_0000;

const toLockPath = (path: string) => `${path}.lock-0`;

/**
 * The owner keeps a file next to the locked one open, without sharing it. Windows closes it when the
 * process exits.
 */
export const windowsLock: LockMethod = {
  async tryLock(path): Promise<FileLock | undefined> {
    const lockPath = toLockPath(path);
    let descriptor = tryOpen(lockPath, constants.O_CREAT | constants.O_RDWR | exclusiveFlag);
    if (descriptor === undefined) return undefined;
    return {
      isHeld: () => descriptor !== undefined && existsSync(lockPath),
      release() {
        if (descriptor === undefined) return;
        closeSync(descriptor);
        descriptor = undefined;
        try {
          rmSync(lockPath);
        } catch {
          // The next owner has opened it already.
        }
      },
    };
  },

  async isLocked(path) {
    try {
      const descriptor = tryOpen(toLockPath(path), constants.O_RDONLY);
      if (descriptor !== undefined) closeSync(descriptor);
      return descriptor === undefined;
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === "ENOENT") return false;
      throw error;
    }
  },
};

/** Returns undefined if another handle is in the way. */
function tryOpen(path: string, flags: number): number | undefined {
  try {
    return retryWhileDenied(() => openSync(path, flags));
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "EBUSY") return undefined;
    throw error;
  }
}
