import { mkdirSync, statSync } from "node:fs";
import { dirname } from "node:path";
import { goErrorReason, goTexts } from "@leaderlab/golang";

/**
 * Creates a private directory and its parents. Throws Node's error with Go's message, such as
 * `mkdir /lnd/data: not a directory`. Node's recursive mkdir is avoided, because it loops forever
 * on paths such as /proc/x. Mirrors: Go os.MkdirAll.
 */
export function makeFolder(path: string): void {
  if (getKind(path) === "directory") return;
  if (dirname(path) !== path) makeFolder(dirname(path));
  try {
    mkdirSync(path, { mode: 0o700 });
  } catch (error) {
    const kind = getKind(path);
    // Another process may have created it in the meantime.
    if (kind === "directory") return;
    const reason = kind === "file" ? "not a directory" : goErrorReason(error);
    throw Object.assign(error as Error, { message: goTexts.path("mkdir", path, reason) });
  }
}

function getKind(path: string): "directory" | "file" | undefined {
  try {
    return statSync(path).isDirectory() ? "directory" : "file";
  } catch {
    return undefined;
  }
}
