import { accessSync, constants, existsSync, statSync } from "node:fs";
import { dirname } from "node:path";
import { isLink, isPresent } from "./inspect-file.ts";
import { LabFolderError } from "./lab-paths.ts";

const noPermission = [
  "permission denied",
  "Make the folder and its files readable and writable for your user",
] as const;
const notAFolder = ["a part of its path is not a folder", "Move that file away"] as const;

type Problem = readonly [cause: string, remedy: string];

/** The cause and the remedy of each file system error, by its code. */
const problems: Readonly<Record<string, Problem>> = {
  EACCES: noPermission,
  EPERM: noPermission,
  EROFS: ["the file system is read-only", "Mount it read-write"],
  ENOSPC: ["the disk is full", "Free some space"],
  EDQUOT: ["your disk quota is used up", "Free some space"],
  EFBIG: ["a file has reached the size limit", "Raise the limit"],
  EIO: ["the disk reports an I/O error", "Check the disk"],
  ENOTDIR: notAFolder,
  EEXIST: notAFolder,
  EISDIR: ["a folder is in the place of a file", "Move it away"],
  ENOENT: ["a file or folder is missing", "Restore it"],
  ELOOP: ["its symbolic links form a loop", "Repair the links"],
  ENAMETOOLONG: ["its path is too long", "Shorten it"],
};

/**
 * Converts a file system error, or an error that one caused, into a LabFolderError that says what
 * to do. Returns undefined for any other error.
 */
export function toFolderError(error: unknown, dir: string): LabFolderError | undefined {
  const found = findFileProblem(error);
  if (found === undefined) return undefined;
  const { cause, remedy, code, path = dir } = found;
  const detail = path === dir ? code : `${code} on ${path}`;
  return new LabFolderError(
    (spell) =>
      `cannot use the lab folder ${dir}: ${cause} (${detail}). ${remedy}, or choose another ${spell("dir")}.`,
    { cause: found.error },
  );
}

interface FileProblem {
  readonly error: Error;
  readonly code: string;
  readonly path: string | undefined;
  readonly cause: string;
  readonly remedy: string;
}

/** Explains the first file system error among an error and its causes. */
export function findFileProblem(error: unknown): FileProblem | undefined {
  if (!(error instanceof Error)) return undefined;
  const {
    code = findDiskCode(error.message),
    path,
    port = -1,
  } = error as NodeJS.ErrnoException & { port?: number };
  const problem = problems[code];
  // The folder's lock is a Unix socket, whose errors have the port -1.
  if (problem === undefined || port !== -1) return findFileProblem(error.cause);
  const link = path && (code === "ENOENT" || code === "EEXIST") && findBrokenLink(path);
  const [cause, remedy] = link ? [`${link} is a broken link`, "Repair the link"] : problem;
  return { error, code, path, cause, remedy };
}

/** Returns the part of a path that is a symbolic link without a target, if there is one. */
function findBrokenLink(path: string): string | undefined {
  if (existsSync(path) || dirname(path) === path) return undefined;
  return isLink(path) ? path : findBrokenLink(dirname(path));
}

/** A node that exits leaves only a message, in Node's words or in Go's. */
function findDiskCode(message: string): string {
  if (/read-only file system/.test(message)) return "EROFS";
  if (/no space left on device/.test(message)) return "ENOSPC";
  if (/\bEDQUOT\b|disk quota exceeded/.test(message)) return "EDQUOT";
  return /file too large/.test(message) ? "EFBIG" : "";
}

/** Throws unless each of these paths is a folder or does not exist. List parents first. */
export function checkFolders(folders: readonly string[]): void {
  const other = folders.find(
    (path) => isPresent(path) && !statSync(path, { throwIfNoEntry: false })?.isDirectory(),
  );
  if (other === undefined) return;
  throw new LabFolderError(
    (spell) => `${other} is not a folder. Move it away, or choose another ${spell("dir")}.`,
  );
}

/** Throws Node's error unless this process may read and write those of the paths that exist. */
export function checkWritable(paths: readonly string[]): void {
  for (const path of paths) {
    if (existsSync(path)) accessSync(path, constants.R_OK | constants.W_OK);
  }
}
