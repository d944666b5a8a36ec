import { type FileHandle, open, rename, rm } from "node:fs/promises";
import { dirname, join } from "node:path";
import type { EtcdState } from "@leaderlab/etcd-core";
import { readDatabaseFile } from "@leaderlab/files";
import { errorMessage } from "../../common/log.ts";
import type { RestoredState } from "./decode-buckets.ts";
import type { SnapshotPosition } from "./encode-buckets.ts";
import { encodeSnapshot, readSnapshot } from "./snapshot-file.ts";
import { refuseBeyondHeap, StateFileError } from "./state-file-error.ts";

/**
 * The file of `--snapshot-on-exit`. Not where etcd has its database: without its log a real etcd could not use it
 * there, while a snapshot with its own name can be restored into one.
 */
export function stateFileIn(dataDir: string): string {
  return join(dataDir, "leaderlab-snapshot.db");
}

/**
 * The state in a file; undefined if it does not exist. Rejects with StateFileError for a damaged one, which stays as it
 * is.
 */
export async function loadStateFile(path: string): Promise<RestoredState | undefined> {
  let file: Buffer;
  try {
    file = readDatabaseFile(path);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "ENOENT") return undefined;
    throw new StateFileError(`cannot read ${path}: ${errorMessage(error)}`);
  }
  try {
    return readSnapshot(file);
  } catch (error) {
    refuseBeyondHeap(path, error);
    const reason = errorMessage(error);
    throw new StateFileError(
      `${path} is damaged: ${reason}. It was left as it is; ` +
        "put a good snapshot in its place, or move it away to start empty",
    );
  }
}

/**
 * Writes the state into the file, with access for its owner only. Whatever happens, the file afterwards has either its
 * old content or the complete new state. Rejects with StateFileError.
 */
export async function saveStateFile(
  path: string,
  state: EtcdState,
  log: SnapshotPosition,
): Promise<void> {
  const draft = `${path}.tmp`;
  try {
    const file = await open(draft, "w", 0o600);
    try {
      await writeSnapshot(file, state, log);
      await file.sync();
    } finally {
      await file.close();
    }
    await rename(draft, path);
    await syncFolder(dirname(path));
  } catch (error) {
    await rm(draft, { force: true }).catch(() => {});
    const reason = errorMessage(error);
    throw new StateFileError(`the state could not be written into ${path}: ${reason}`);
  }
}

/** Small pages are written together. */
const writeBytes = 1024 * 1024;

async function writeSnapshot(
  file: FileHandle,
  state: EtcdState,
  log: SnapshotPosition,
): Promise<void> {
  const snapshot = encodeSnapshot(state, log);
  let waiting: Uint8Array[] = [];
  let bytes = 0;
  for (const page of snapshot.pages()) {
    waiting.push(page);
    bytes += page.length;
    if (bytes < writeBytes) continue;
    await file.appendFile(Buffer.concat(waiting));
    [waiting, bytes] = [[], 0];
  }
  await file.appendFile(Buffer.concat([...waiting, snapshot.checksum()]));
}

/** So that the new name survives a crash of the machine, too. */
async function syncFolder(folder: string): Promise<void> {
  const handle = await open(folder, "r");
  try {
    await handle.sync();
  } finally {
    await handle.close();
  }
}
