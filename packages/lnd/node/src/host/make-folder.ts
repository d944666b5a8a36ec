import { existsSync } from "node:fs";
import { makeFolder as makeFolderWithMode } from "@leaderlab/files";
import { goErrorReason, goTexts } from "@leaderlab/golang";

/**
 * Creates a private directory and its parents. Throws Node's error with Go's message, such as
 * `mkdir /lnd/data: not a directory`. Mirrors: Go os.MkdirAll.
 */
export function makeFolder(path: string): void {
  try {
    makeFolderWithMode(path, 0o700);
  } catch (error) {
    const { path: failed = path } = error as NodeJS.ErrnoException;
    const reason = existsSync(failed) ? "not a directory" : goErrorReason(error);
    throw Object.assign(error as Error, { message: goTexts.path("mkdir", failed, reason) });
  }
}
