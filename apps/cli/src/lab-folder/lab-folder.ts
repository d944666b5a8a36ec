import {
  existsSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  rmdirSync,
  rmSync,
  statSync,
} from "node:fs";
import { basename, join } from "node:path";
import type { Clock } from "@leaderlab/clock";
import { type FileLock, lockForOwner, realPathForWriting, replaceFile } from "@leaderlab/files";
import { tryReadText } from "../files/ready-file.ts";
import { formatEnvFile, generatedHeader, toEnvironment } from "./env-file.ts";
import { infoFormat, type LabInfo } from "./lab-info.ts";
import { readJsonObject } from "./lab-manifest.ts";
import { getLabPaths, LabFolderError, type LabPaths } from "./lab-paths.ts";

/** Long enough for a lab that was just stopped to release the folder. */
const lockTimeoutMs = 1000;
/** Where lnd keeps its macaroons and its channel backup, below its directory. */
export const networkFolder = ["data", "chain", "bitcoin", "regtest"] as const;
/** The macaroons that lnd writes. */
export const macaroonFiles = [
  "admin",
  "readonly",
  "invoice",
  "invoices",
  "router",
  "signer",
  "walletkit",
  "chainnotifier",
].map((name) => `${name}.macaroon`);
/** Matches the lock sockets and temporary files that a crash can leave behind. */
const leftoverPattern = /^\.leaderlab-\d+-\d+$|^leaderlab\.json\.lock-/;

const gitignore = `${generatedHeader} The lab's keys and state do not belong in Git.
/.env
/.gitignore
/.leaderlab-*
/lab.json
/nodes/
/state/
`;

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
    rejectForeignFiles(paths);
    mkdirSync(paths.dir, { recursive: true });
    mkdirSync(paths.state, { recursive: true, mode: 0o700 });
    const lockPath = realPathForWriting(paths.manifest);
    const lock = await lockForOwner(lockPath, { clock, timeoutMs: lockTimeoutMs });
    if (lock !== undefined) return new LabFolder(paths, lock);
    const { pid } = existsSync(paths.info) ? readJsonObject(paths.info) : {};
    const owner = typeof pid === "number" ? ` as process ${pid}` : "";
    throw new LabFolderError(
      `the lab in ${paths.dir} is already running${owner}. Stop it first, or choose another --dir.`,
    );
  }

  /** Throws a LabFolderError if the folder was deleted or moved, so that writes would be lost. */
  checkOwnership(): void {
    if (this.#lock.isHeld()) return;
    throw new LabFolderError(`${this.paths.state} was deleted or moved while the lab was running`);
  }

  /** Deletes the lab's state, credentials and connection files. The manifest stays. */
  clear(): void {
    const { dir, database, env, info, nodes, state } = this.paths;
    removeFiles(state, [basename(database), `${basename(database)}.new`]);
    removeFiles(dir, [basename(env), basename(info)]);
    for (const name of listFolder(nodes)) {
      const lndDir = join(nodes, name);
      if (!lstatSync(lndDir).isDirectory()) continue;
      removeFiles(lndDir, ["tls.cert", "tls.key"]);
      removeFiles(join(lndDir, ...networkFolder), [...macaroonFiles, "channel.backup"]);
      for (let depth = networkFolder.length; depth >= 0; depth--) {
        removeIfEmpty(join(lndDir, ...networkFolder.slice(0, depth)));
      }
    }
  }

  /** Writes `.gitignore` if there is none. Returns false if the existing one is not the lab's. */
  writeGitignore(): boolean {
    const { gitignore: path } = this.paths;
    if (!existsSync(path)) replaceFile(path, gitignore);
    return hasHeader(path);
  }

  /** Writes `.env` and `lab.json`. An unchanged `.env` is left alone, so file watchers stay quiet. */
  writeConnectionFiles(info: LabInfo): void {
    const env = formatEnvFile(toEnvironment(info));
    if (tryReadText(this.paths.env, "utf8") !== env) replaceFile(this.paths.env, env, 0o600);
    replaceFile(this.paths.info, `${JSON.stringify(info, undefined, 2)}\n`, 0o600);
  }

  release(): void {
    this.#lock.release();
  }
}

function rejectForeignFiles({ dir, env, info, manifest, nodes, state }: LabPaths): void {
  if (statSync(dir, { throwIfNoEntry: false })?.isDirectory() === false) {
    throw new LabFolderError(`${dir} is not a folder. Choose a new one, such as --dir .lab.`);
  }
  const isLab = existsSync(manifest);
  const isUnused = (folder: string) =>
    statSync(folder).isDirectory() &&
    listFolder(folder).every((name) => leftoverPattern.test(name));
  const checks: readonly (readonly [path: string, isOurs: () => boolean])[] = [
    [env, () => hasHeader(env)],
    [info, () => isEmptyFile(info) || readJsonObject(info)["format"] === infoFormat],
    [state, () => isLab || isUnused(state)],
    [nodes, () => isLab || isUnused(nodes)],
  ];
  const [foreign] = checks.find(([path, isOurs]) => existsSync(path) && !isOurs()) ?? [];
  if (foreign === undefined) return;
  const advice = isLab
    ? "Move it away."
    : "Move it away, or choose a new folder, such as --dir .lab.";
  throw new LabFolderError(`${foreign} was not written by a lab, and is in the way. ${advice}`);
}

function hasHeader(path: string): boolean {
  return isEmptyFile(path) || tryReadText(path, "utf8")?.includes(generatedHeader) === true;
}

/** A power failure can leave a new file empty, and replacing it loses nothing. */
function isEmptyFile(path: string): boolean {
  const stats = statSync(path);
  return stats.isFile() && stats.size === 0;
}

function listFolder(folder: string): readonly string[] {
  return existsSync(folder) ? readdirSync(folder) : [];
}

/** Removes the named files, and any temporary files that a crash left next to them. */
function removeFiles(folder: string, names: readonly string[]): void {
  for (const name of listFolder(folder)) {
    if (names.includes(name) || /^\.leaderlab-\d+-\d+$/.test(name)) rmSync(join(folder, name));
  }
}

function removeIfEmpty(folder: string): void {
  const isFolder = lstatSync(folder, { throwIfNoEntry: false })?.isDirectory() === true;
  if (isFolder && readdirSync(folder).length === 0) rmdirSync(folder);
}
