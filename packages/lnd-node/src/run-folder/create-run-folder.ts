import { lstatSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { hasEnded, ownIdentity, type ProcessIdentity } from "./process-identity.ts";

const prefix = "leaderlab-";
/** This file in each folder names the process that created it. */
const ownerFile = ".owner.json";
/** A larger file is not an owner's file. */
const maxOwnerBytes = 4096;
/** The maximum number of folders that one start removes. */
const maxRemoved = 100;
/** The folders of this process. */
const ownFolders = new Set<string>();

/**
 * Creates a folder for the keys, macaroons and passwords of a run, `leaderlab-PURPOSE-…` in the system's temporary
 * folder, with access for this user only. The caller removes it; folders of killed processes are removed here. Throws
 * Node's error with a message that names the place.
 */
export function createRunFolder(purpose?: string): string {
  const parent = tmpdir();
  let path: string | undefined;
  try {
    removeLeftFolders(parent);
    path = mkdtempSync(join(parent, purpose === undefined ? prefix : `${prefix}${purpose}-`));
    writeFileSync(join(path, ownerFile), JSON.stringify(ownIdentity()), { mode: 0o600 });
    ownFolders.add(path);
    return path;
  } catch (error) {
    if (path !== undefined) rmSync(path, { recursive: true, force: true });
    const { message } = error as Error;
    const hint = "TMPDIR names another place for temporary files";
    throw Object.assign(error as Error, {
      message: `${parent} cannot be used: ${message}; ${hint}`,
    });
  }
}

/** Removes all folders that this process created. For a process that has no time left for its callers to do it. */
export function removeRunFolders(): void {
  for (const path of ownFolders) rmSync(path, { recursive: true, force: true });
  ownFolders.clear();
}

/** Removes folders that are certainly ours: created by `createRunFolder` for this user, in a process that has ended. */
function removeLeftFolders(parent: string): void {
  const left = readdirSync(parent).filter((name) => name.startsWith(prefix));
  let removed = 0;
  for (const name of left) {
    const path = join(parent, name);
    if (removed === maxRemoved) return;
    if (!isLeft(path)) continue;
    try {
      rmSync(path, { recursive: true, force: true });
      removed += 1;
    } catch {
      // Another process removes it, too, or something in it cannot be removed.
    }
  }
}

function isLeft(path: string): boolean {
  try {
    const folder = lstatSync(path);
    const file = join(path, ownerFile);
    if (!folder.isDirectory() || !isOwn(folder) || (folder.mode & 0o022) !== 0) return false;
    const owner = lstatSync(file);
    if (!owner.isFile() || !isOwn(owner) || owner.size > maxOwnerBytes) return false;
    const identity: unknown = JSON.parse(readFileSync(file, "utf8"));
    return isIdentity(identity) && hasEnded(identity);
  } catch {
    return false;
  }
}

const isOwn = ({ uid }: { readonly uid: number }) => uid === (process.getuid?.() ?? uid);

function isIdentity(value: unknown): value is ProcessIdentity {
  if (typeof value !== "object" || value === null) return false;
  const { pid, host, boot, pidSpace, began } = value as Readonly<Record<string, unknown>>;
  return (
    Number.isSafeInteger(pid) &&
    Number(pid) > 0 &&
    [host, boot, pidSpace, began].every((text) => typeof text === "string")
  );
}
