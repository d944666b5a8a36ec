import { readlinkSync, realpathSync } from "node:fs";
import { basename, dirname, join, resolve } from "node:path";
import { makeFolder } from "./make-folder.ts";

/**
 * Resolves symbolic links in the path of a file that may not exist yet. All names of a file then
 * share one lock, and replacing the file leaves links to it intact. Creates the parent directory
 * with mode 0o700 if necessary. Throws Node's error.
 */
export function realPathForWriting(path: string): string {
  makeFolder(dirname(path), 0o700);
  try {
    return realpathSync(path);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== "ENOENT") throw error;
  }
  const target = tryReadLink(path);
  if (target === undefined) return join(realpathSync(dirname(path)), basename(path));
  return realPathForWriting(resolve(dirname(path), target));
}

/** Returns the target of a symbolic link, or undefined for anything else. */
function tryReadLink(path: string): string | undefined {
  try {
    return readlinkSync(path);
  } catch {
    return undefined;
  }
}
