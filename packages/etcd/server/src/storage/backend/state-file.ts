import { type FileHandle, open, rm } from "node:fs/promises";
import { dirname, join } from "node:path";
import type { EtcdState } from "@leaderlab/etcd-core";
import { readDatabaseFile } from "@leaderlab/files";
import { renameOver, syncData, syncFolder } from "@leaderlab/files/system";
import { errorMessage } from "../../common/log.ts";
import type { RestoredState } from "./decode-buckets.ts";
import type { SnapshotPosition } from "./encode-buckets.ts";
import { encodeSnapshot, readSnapshot } from "./snapshot-file.ts";
import { rethrowHeapLimit, StateFileError } from "./state-file-error.ts";

/**
 * Returns the path that --snapshot-on-exit uses. It is not etcd's own database path, because a real
 * etcd could not open a database without its write-ahead log. It can restore this file as a
 * snapshot.
 */
export function stateFileIn(dataDir: string): string {
  return join(dataDir, "leaderlab-snapshot.db");
}

/**
 * Loads a state file, or returns undefined if it does not exist. Rejects with StateFileError if it
 * is corrupt, and leaves it untouched.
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
    rethrowHeapLimit(path, error);
    const reason = errorMessage(error);
    throw new StateFileError(
      `${path} is damaged: ${reason}. It was left as it is; ` +
        "put a good snapshot in its place, or move it away to start empty",
    );
  }
}

/** Saves the state atomically, with mode 0600. Rejects with StateFileError. */
export async function saveStateFile(
  path: string,
  state: EtcdState,
  position: SnapshotPosition,
): Promise<void> {
  const tempPath = `${path}.tmp`;
  try {
    const file = await open(tempPath, "w", 0o600);
    try {
      await writeSnapshot(file, state, position);
      await syncData(file.fd);
    } finally {
      await file.close();
    }
    renameOver(tempPath, path);
    await syncFolder(dirname(path));
  } catch (error) {
    await rm(tempPath, { force: true }).catch(() => {});
    const reason = errorMessage(error);
    throw new StateFileError(`the state could not be written into ${path}: ${reason}`);
  }
}

/** Pages are batched into writes of at least this size. */
const writeBytes = 1024 * 1024;

async function writeSnapshot(
  file: FileHandle,
  state: EtcdState,
  position: SnapshotPosition,
): Promise<void> {
  const snapshot = encodeSnapshot(state, position);
  let batch: Uint8Array[] = [];
  let bytes = 0;
  for (const page of snapshot.pages()) {
    batch.push(page);
    bytes += page.length;
    if (bytes < writeBytes) continue;
    await file.appendFile(Buffer.concat(batch));
    [batch, bytes] = [[], 0];
  }
  await file.appendFile(Buffer.concat([...batch, snapshot.checksum()]));
}
