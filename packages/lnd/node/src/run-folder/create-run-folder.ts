import { lstatSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { isPrivate, isWindows } from "@leaderlab/files/system";
import { currentProcessIdentity, hasExited, type ProcessIdentity } from "./process-identity.ts";

const prefix = "leaderlab-";
/** The file in each folder that identifies the process that created it. */
const ownerFile = ".owner.json";
/** A larger file cannot be a genuine owner file. */
const maxOwnerBytes = 4096;
/** The maximum number of stale folders that one call removes. */
const maxRemoved = 100;
/** The folders that this process created. */
const createdFolders = new Set<string>();

/**
 * Creates a private temporary folder, `leaderlab-PURPOSE-…`, for a run's keys, macaroons and
 * passwords. The caller must remove it. Also removes the folders that killed processes left behind.
 * Throws Node's error, with the parent folder added to its message.
 */
export function createRunFolder(purpose?: string): string {
  const parent = tmpdir();
  let path: string | undefined;
  try {
    removeStaleFolders(parent);
    path = mkdtempSync(join(parent, purpose === undefined ? prefix : `${prefix}${purpose}-`));
    writeFileSync(join(path, ownerFile), JSON.stringify(currentProcessIdentity()), { mode: 0o600 });
    createdFolders.add(path);
    return path;
  } catch (error) {
    if (path !== undefined) rmSync(path, { recursive: true, force: true });
    const { message } = error as Error;
    const hint = `set ${isWindows() ? "TEMP" : "TMPDIR"} to use another folder for temporary files`;
    throw Object.assign(error as Error, {
      message: `${parent} cannot be used: ${message}; ${hint}`,
    });
  }
}

/** Removes a folder from `createRunFolder`. */
export function removeRunFolder(path: string): void {
  rmSync(path, { recursive: true, force: true });
  createdFolders.delete(path);
}

/** Removes every folder that this process created. Use it when exiting without a normal cleanup. */
export function removeRunFolders(): void {
  for (const path of createdFolders) removeRunFolder(path);
}

/**
 * Removes folders that `createRunFolder` created for this user in a process that has since exited.
 */
function removeStaleFolders(parent: string): void {
  const candidates = readdirSync(parent).filter((name) => name.startsWith(prefix));
  let removed = 0;
  for (const name of candidates) {
    const path = join(parent, name);
    if (removed === maxRemoved) return;
    if (!isStale(path)) continue;
    try {
      rmSync(path, { recursive: true, force: true });
      removed += 1;
    } catch {
      // Another process is removing it too, or it contains something that cannot be removed.
    }
  }
}

function isStale(path: string): boolean {
  try {
    const folder = lstatSync(path);
    const file = join(path, ownerFile);
    if (!folder.isDirectory() || !isPrivate(folder)) return false;
    const owner = lstatSync(file);
    if (!owner.isFile() || !isPrivate(owner) || owner.size > maxOwnerBytes) return false;
    const identity: unknown = JSON.parse(readFileSync(file, "utf8"));
    return isIdentity(identity) && hasExited(identity);
  } catch {
    return false;
  }
}

function isIdentity(value: unknown): value is ProcessIdentity {
  if (typeof value !== "object" || value === null) return false;
  const { pid, host, boot, pidSpace, began } = value as Readonly<Record<string, unknown>>;
  return (
    Number.isSafeInteger(pid) &&
    Number(pid) > 0 &&
    [host, boot, pidSpace, began].every((text) => typeof text === "string")
  );
}
