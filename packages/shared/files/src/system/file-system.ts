import {
  closeSync,
  fdatasync,
  fsync,
  openSync,
  renameSync,
  type Stats,
  symlinkSync,
} from "node:fs";
import { isWindows } from "./platform.ts";

/**
 * Flushes an open file's data to the disk. It takes a descriptor, because the file handles of Yarn's
 * Plug'n'Play cannot sync.
 */
export function syncData(descriptor: number): Promise<void> {
  return new Promise((resolve, reject) =>
    fdatasync(descriptor, (error) => (error ? reject(error) : resolve())),
  );
}

/**
 * Flushes a folder, so that a rename in it survives a power failure. Does nothing on Windows, which
 * cannot sync a folder.
 */
export async function syncFolder(folder: string): Promise<void> {
  if (isWindows()) return;
  const descriptor = openSync(folder, "r");
  await new Promise<void>((resolve, reject) =>
    fsync(descriptor, (error) => (error ? reject(error) : resolve())),
  ).finally(() => closeSync(descriptor));
}

const maxAttempts = 50;
const retryMs = 20;

/**
 * Windows denies access for a moment to a file that is being deleted, or that a program such as a virus
 * scanner has open. There, this blocks and repeats `operation` for up to a second.
 */
export function retryWhileDenied<T>(operation: () => T): T {
  for (let attempt = 1; ; attempt++) {
    try {
      return operation();
    } catch (error) {
      const isDenied = (error as NodeJS.ErrnoException).code === "EPERM";
      if (!isWindows() || !isDenied || attempt === maxAttempts) throw error;
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, retryMs);
    }
  }
}

/** Renames a file over another. On Windows it fails if the old file stays open. */
export function renameOver(from: string, to: string): void {
  retryWhileDenied(() => renameSync(from, to));
}

/** Returns a path of this machine with forward slashes, which Windows accepts too. */
export function toPortablePath(path: string): string {
  return isWindows() ? path.replaceAll("\\", "/") : path;
}

/** Links `path` to a folder. On Windows it is a junction, because a symbolic link needs a privilege. */
export function linkFolder(target: string, path: string): void {
  symlinkSync(target, path, "junction");
}

/**
 * Whether a file in the temporary folder belongs to this user, and no one else may write to it.
 * Windows reports neither, but gives each user a temporary folder of their own.
 */
export function isPrivate({ uid, mode }: Stats): boolean {
  return isWindows() || (uid === process.getuid?.() && (mode & 0o022) === 0);
}
