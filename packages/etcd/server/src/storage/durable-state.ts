import { constants } from "node:fs";
import { access } from "node:fs/promises";
import { dirname } from "node:path";
import type { EtcdState } from "@leaderlab/etcd-core";
import { realPathForWriting } from "@leaderlab/files";
import { errorMessage } from "../common/log.ts";
import type { RestoredState } from "./backend/decode-buckets.ts";
import type { SnapshotPosition } from "./backend/encode-buckets.ts";
import { hasMemberFolder, loadMemberFolder } from "./backend/member-folder.ts";
import { loadStateFile, saveStateFile } from "./backend/state-file.ts";
import { StateFileError } from "./backend/state-file-error.ts";
import {
  ensureStateFileLock,
  lockStateFile,
  type StateFileLockOptions,
} from "./state-file-lock.ts";

/** A store's content, and the raft position at which it was exported. */
export interface StateSnapshot {
  readonly state: EtcdState;
  readonly position: SnapshotPosition;
}

/** The server or cluster whose state is persisted. */
export interface StateHolder {
  /** Adopts a state from a file, and returns its number of keys. Throws if it is inconsistent. */
  restore(restored: RestoredState): number;
  snapshot(): StateSnapshot;
}

export interface DurableStateOptions extends StateFileLockOptions {
  /** The file to load and save. If undefined, the state is not saved. */
  readonly path: string | undefined;
  /** A real etcd's data directory, which is loaded if `path` does not exist yet. */
  readonly dataDir: string | undefined;
  readonly stateHolder: StateHolder;
}

/** A locked state file, which is written when the server or cluster stops. */
export interface DurableState {
  /** Saves the state and releases the lock. Later calls have no effect. Rejects with StateFileError. */
  save(): Promise<void>;
  /** Releases the lock without saving. */
  release(): void;
}

/**
 * Locks and loads the state file. If it does not exist, loads a real etcd's data directory instead.
 * Rejects with StateFileError if the state is corrupt, the directory is not writable, or the lock
 * times out.
 */
export async function openDurableState(options: DurableStateOptions): Promise<DurableState> {
  if (options.path === undefined) {
    await loadDataDir(options.dataDir, options);
    return { save: async () => {}, release: () => {} };
  }
  const path = await resolveStateFile(options.path);
  let lock = await lockStateFile(path, options);
  const release = () => lock.release();
  try {
    await loadPreviousState(path, options);
  } catch (error) {
    release();
    throw error;
  }
  const save = async () => {
    // The directory may have been deleted while the server ran. Recreate it rather than lose the state.
    await resolveStateFile(path);
    lock = await ensureStateFileLock(path, lock, options.waitClock);
    const { state, position } = options.stateHolder.snapshot();
    await saveStateFile(path, state, position);
    options.log("info", "wrote the snapshot for the next run", { path, revision: state.revision });
  };
  let pendingSave: Promise<void> | undefined;
  return {
    save() {
      pendingSave ??= save().finally(release);
      return pendingSave;
    },
    release,
  };
}

async function loadPreviousState(path: string, options: DurableStateOptions): Promise<void> {
  const { stateHolder, log, dataDir = dirname(options.path ?? path) } = options;
  const previousState = await loadStateFile(path);
  if (previousState !== undefined) {
    const fields = restore(previousState, path, stateHolder);
    log("info", "restored the snapshot of the last run", { path, ...fields });
  } else if (!(await loadDataDir(dataDir, options))) {
    log("info", "no snapshot yet: starting empty", { path });
  }
}

/** Loads a real etcd's data directory, and returns whether there was one. */
async function loadDataDir(
  dataDir: string | undefined,
  { stateHolder, log }: DurableStateOptions,
): Promise<boolean> {
  if (dataDir === undefined || !hasMemberFolder(dataDir)) return false;
  const fields = restore(await loadMemberFolder(dataDir), dataDir, stateHolder);
  const message = "restored the state of a real etcd, whose files stay as they are";
  log("info", message, { "data-dir": dataDir, ...fields });
  return true;
}

/** Restores the state into `stateHolder`, and returns the fields to log. */
function restore(restored: RestoredState, path: string, stateHolder: StateHolder) {
  try {
    return { revision: restored.state.revision, keys: stateHolder.restore(restored) };
  } catch (error) {
    throw new StateFileError(
      `${path} holds an inconsistent state: ${errorMessage(error)}. It was left as it is`,
    );
  }
}

/**
 * Resolves symlinks and checks that the directory is writable, so that a problem is reported at
 * startup instead of at shutdown.
 */
async function resolveStateFile(path: string): Promise<string> {
  try {
    const realPath = realPathForWriting(path);
    await access(dirname(realPath), constants.W_OK | constants.X_OK);
    return realPath;
  } catch (error) {
    const reason = errorMessage(error);
    throw new StateFileError(`no snapshot can be written into ${dirname(path)}: ${reason}`);
  }
}
