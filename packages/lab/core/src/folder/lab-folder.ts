import { existsSync, readdirSync, rmSync, statSync } from "node:fs";
import { dirname } from "node:path";
import type { Clock } from "@leaderlab/clock";
import {
  type FileLock,
  lockForOwner,
  makeFolder,
  realPathForWriting,
  replaceFile,
} from "@leaderlab/files";
import { cleanAndExpandPath } from "@leaderlab/lnd-node/clean-path";
import { isRunning } from "@leaderlab/lnd-node/process-identity";
import { OptionError } from "../messages/lab-error.ts";
import { generatedHeader, writeEnvFile } from "./env-file.ts";
import { checkFolders, checkWritable } from "./folder-problem.ts";
import {
  hasSignature,
  inTheWayError,
  isLink,
  isPresent,
  readStart,
  setAside,
} from "./inspect-file.ts";
import { infoFormat, type LabInfo, readLabInfo } from "./lab-info.ts";
import { isManifestFile, readJsonObject } from "./lab-manifest.ts";
import { getLabPaths, LabFolderError, LabInUseError, type LabPaths } from "./lab-paths.ts";

/** Long enough for a lab that was just stopped to release the folder. */
const lockTimeoutMs = 1000;
/** How long to wait for a process that does not serve the lab, such as an `add-peer` on a stopped one. */
const busyTimeoutMs = 10_000;
/** Matches the lock sockets, temporary files and exit reason that a crash can leave behind. */
const leftoverPattern = /^\.leaderlab-\d+-\d+$|^leaderlab\.json\.lock-|^exit-reason$/;

const gitignore = `${generatedHeader} The lab's keys and state do not belong in Git.
/.env
/.gitignore
/.leaderlab-*
/lab.json
/nodes/
/state/
`;

/** Returns the process ID in `lab.json`, unless that process has ended. */
function findRunningPid(paths: LabPaths): number | undefined {
  const pid = readLabInfo(paths)?.pid;
  return typeof pid === "number" && pid > 0 && isRunning(pid) ? pid : undefined;
}

/** A lab folder that this process owns. It never replaces or deletes a file that is not the lab's. */
export class LabFolder {
  readonly paths: LabPaths;
  readonly #lock: FileLock;

  private constructor(paths: LabPaths, lock: FileLock) {
    this.paths = paths;
    this.#lock = lock;
  }

  /**
   * Creates the folder if necessary, and locks it. Rejects with a LabFolderError if another process
   * owns it, or if other files are in the way.
   */
  static async claim(dir: string, clock: Clock): Promise<LabFolder> {
    const paths = getLabPaths(dir);
    rejectVariables(paths);
    rejectFile(paths.dir);
    checkFolders([paths.dir]);
    checkWritable([paths.dir]);
    rejectForeignFiles(paths);
    checkFolders([paths.state, paths.nodes]);
    const { state, nodes, database, manifest, env, info } = paths;
    checkWritable([state, nodes, database, manifest, env, info]);
    makeFolder(paths.dir);
    makeFolder(paths.state, 0o700);
    const lockPath = realPathForWriting(paths.manifest);
    const deadlineMs = clock.now() + busyTimeoutMs;
    let pid: number | undefined;
    while (pid === undefined && clock.now() < deadlineMs) {
      const lock = await lockForOwner(lockPath, { clock, timeoutMs: lockTimeoutMs });
      if (lock !== undefined) return new LabFolder(paths, lock);
      pid = findRunningPid(paths);
    }
    const status =
      pid === undefined ? "in use by another process" : `already running as process ${pid}`;
    throw new LabInUseError(
      (spell) =>
        `the lab in ${paths.dir} is ${status}. Stop it first, or choose another ${spell("dir")}.`,
    );
  }

  /** Throws a LabFolderError if the folder was deleted or moved, so that writes would be lost. */
  checkOwnership(): void {
    // Windows keeps the lock's file while the rest of the folder is deleted.
    if (this.#lock.isHeld() && existsSync(this.paths.database)) return;
    throw new LabFolderError(`${this.paths.state} was deleted or moved while the lab was running`);
  }

  /** Throws a LabFolderError if `clear` would have to delete a database outside the folder. */
  checkClearable(): void {
    const { database } = this.paths;
    if (isLink(database) && existsSync(database)) {
      throw inTheWayError(database, "Delete the link or its target to start over.");
    }
  }

  /** Deletes the database and the connection files. The manifest and symbolic links stay. */
  clear(warn: (message: string) => void): void {
    const { database, env, info } = this.paths;
    if (existsSync(database) && !isDatabase(database)) setAside(database, warn);
    for (const path of [database, env, info]) if (!isLink(path)) rmSync(path, { force: true });
  }

  /** Writes `.gitignore` if there is none. Returns false if the existing one is not the lab's. */
  writeGitignore(): boolean {
    const { gitignore: path } = this.paths;
    if (!isPresent(path)) replaceFile(path, gitignore);
    this.repairGitignore();
    return hasHeader(path);
  }

  /** Completes a `.gitignore` that is empty or cut off. One that was deleted or edited stays so. */
  repairGitignore(): void {
    const text = readStart(this.paths.gitignore)?.toString().replace(/\0+$/, "");
    // A user may have removed the last lines, but would not stop in the middle of one.
    if (text === undefined || text.endsWith("\n") || !gitignore.startsWith(text)) return;
    replaceFile(this.paths.gitignore, gitignore);
  }

  /** Writes `.env` and `lab.json`. */
  writeConnectionFiles(info: LabInfo): void {
    writeEnvFile(this.paths.env, info);
    replaceFile(this.paths.info, `${JSON.stringify(info, undefined, 2)}\n`, 0o600);
  }

  /** Deletes `.env`, so that no app finds the addresses of a lab that will never start again. */
  removeEnvFile(): void {
    if (existsSync(this.paths.env) && hasHeader(this.paths.env)) rmSync(this.paths.env);
  }

  release(): void {
    this.#lock.release();
  }
}

/** Throws an OptionError if `dir`, or a part of its path, is a file. */
function rejectFile(dir: string): void {
  let path = dir;
  while (!existsSync(path) && dirname(path) !== path) path = dirname(path);
  if (!existsSync(path) || isFolder(path)) return;
  throw new OptionError(
    (spell) => `${path} is not a folder. Move it away, or choose another ${spell("dir")}.`,
  );
}

/**
 * Throws if a new lab's path contains `$NAME`, which lnd and lncli expand with no way to escape it.
 * An existing lab is exempt, so that it still opens.
 */
function rejectVariables({ dir, manifest, database }: LabPaths): void {
  const isExpanded = cleanAndExpandPath(dir, { homeDir: "", variables: {} }) !== dir;
  if (!isExpanded || existsSync(manifest) || existsSync(database)) return;
  throw new LabFolderError(
    (spell) =>
      `lnd would read the $ in ${dir} as a variable, and write its keys to another folder. Choose a ${spell("dir")} without $ in its path.`,
  );
}

function rejectForeignFiles(paths: LabPaths): void {
  const { database, env, info, nodes, state } = paths;
  const isUnused = (folder: string) =>
    isFolder(folder) && readdirSync(folder).every((name) => leftoverPattern.test(name));
  // If the state was deleted, `lab.json` still shows that this is a lab's folder.
  const isLab =
    !existsSync(state) || isUnused(state)
      ? existsSync(info) && isInfoFile(info)
      : isFolder(state) && (isManifestFile(paths) || isDatabase(database));
  const checks: readonly (readonly [path: string, isOurs: () => boolean])[] = [
    [env, () => hasHeader(env)],
    [info, () => isInfoFile(info)],
    [state, () => isLab || isUnused(state)],
    [nodes, () => isLab || isUnused(nodes)],
  ];
  const [foreign] = checks.find(([path, isOurs]) => existsSync(path) && !isOurs()) ?? [];
  if (foreign === undefined) return;
  const problem = `${foreign} was not written by a lab, and is in the way. Move it away`;
  throw new LabFolderError((spell) =>
    isLab ? `${problem}.` : `${problem}, or choose a new folder, such as ${spell("dir", ".lab")}.`,
  );
}

/** Only comments may precede the header. Anything else is a user's file with ours appended. */
function hasHeader(path: string): boolean {
  const [comments = ""] = /^(?:\s*#.*)*/.exec(String(readStart(path))) ?? [];
  return comments.includes(generatedHeader) || hasSignature(path, generatedHeader);
}

function isInfoFile(path: string): boolean {
  if (hasSignature(path, `{"format":"${infoFormat}"`)) return true;
  return statSync(path).isFile() && readJsonObject(path)["format"] === infoFormat;
}

/** Whether this is a lab's database, possibly a damaged one. Its first line names the format. */
function isDatabase(path: string): boolean {
  const start = readStart(path)?.subarray(0, 64);
  if (start === undefined) return false;
  return start.includes('{"format":"leaderlab key-value') || start.every((byte) => byte === 0);
}

function isFolder(path: string): boolean {
  return statSync(path).isDirectory();
}
