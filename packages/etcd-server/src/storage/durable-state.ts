import { constants } from "node:fs";
import { access } from "node:fs/promises";
import { dirname } from "node:path";
import { realPathForWriting } from "@leaderlab/files";
import { errorMessage } from "../common/log.ts";
import { adaptState } from "./backend/adapt-state.ts";
import type { RestoredState } from "./backend/decode-buckets.ts";
import { hasMemberFolder, loadMemberFolder } from "./backend/member-folder.ts";
import { loadStateFile, saveStateFile } from "./backend/state-file.ts";
import { StateFileError } from "./backend/state-file-error.ts";
import { snapshotPosition } from "./snapshot-position.ts";
import {
  ensureStateFileLock,
  lockStateFile,
  type StateFileLockOptions,
} from "./state-file-lock.ts";
import type { Store } from "./store.ts";

export interface DurableStateOptions extends StateFileLockOptions {
  /** Where the state is loaded from, and written to; undefined: it is lost with the server. */
  readonly path: string | undefined;
  /** The data directory of a real etcd, whose state is loaded when `path` has none. */
  readonly dataDir: string | undefined;
  readonly store: Store;
  /** Default 1 second, as in etcd. */
  readonly electionTimeoutMs?: number | undefined;
}

/** A state that survives a graceful stop of its server, if it has a file. */
export interface DurableState {
  /** Writes the state and gives the file up; only once, however often it is called. Rejects with StateFileError. */
  save(): Promise<void>;
  /** Gives the file up as it is. */
  release(): void;
}

/**
 * Loads the state of the last run, or else that of a real etcd. Rejects with StateFileError when it is damaged, when
 * the folder to write to is not writable, and when another server uses the file; see `lockStateFile`.
 */
export async function openDurableState(options: DurableStateOptions): Promise<DurableState> {
  if (options.path === undefined) {
    await loadMember(options.dataDir, options);
    return { save: async () => {}, release: () => {} };
  }
  const path = await findStateFile(options.path);
  let lock = await lockStateFile(path, options);
  const release = () => lock.release();
  try {
    await loadLast(path, options);
  } catch (error) {
    release();
    throw error;
  }
  const save = async () => {
    // Whoever removed the folder meanwhile did not mean what is still in memory.
    await findStateFile(path);
    lock = await ensureStateFileLock(path, lock, options.waitClock);
    await saveTo(path, options);
  };
  let saving: Promise<void> | undefined;
  return {
    save() {
      saving ??= save().finally(release);
      return saving;
    },
    release,
  };
}

async function loadLast(path: string, options: DurableStateOptions): Promise<void> {
  const { store, log, dataDir = dirname(options.path ?? path) } = options;
  const last = await loadStateFile(path);
  if (last !== undefined) {
    takeOver(last, path, options);
    log("info", "restored the snapshot of the last run", { path, ...contentOf(store) });
  } else if (!(await loadMember(dataDir, options))) {
    log("info", "no snapshot yet: starting empty", { path });
  }
}

/** Whether there is the state of a real etcd, which is loaded then. */
async function loadMember(
  dataDir: string | undefined,
  options: DurableStateOptions,
): Promise<boolean> {
  if (dataDir === undefined || !hasMemberFolder(dataDir)) return false;
  takeOver(await loadMemberFolder(dataDir), dataDir, options);
  const message = "restored the state of a real etcd, whose files stay as they are";
  options.log("info", message, { "data-dir": dataDir, ...contentOf(options.store) });
  return true;
}

async function saveTo(path: string, { store, log }: DurableStateOptions): Promise<void> {
  const state = store.applyAsServer((core) => core.exportState());
  await saveStateFile(path, state, snapshotPosition(store));
  log("info", "wrote the snapshot for the next run", { path, revision: state.revision });
}

const contentOf = ({ core: { revision, counts } }: Store) => ({ revision, keys: counts.keys });

function takeOver(
  restored: RestoredState,
  place: string,
  { store, electionTimeoutMs }: DurableStateOptions,
): void {
  try {
    const state = adaptState(restored, { memberId: store.memberId, electionTimeoutMs });
    store.applyAsServer((core) => core.importState(state));
  } catch (error) {
    const reason = errorMessage(error);
    throw new StateFileError(
      `${place} holds no state that can be: ${reason}. It was left as it is`,
    );
  }
}

/** The real path of the file; a folder that cannot be written is reported at the start, not at the end. */
async function findStateFile(path: string): Promise<string> {
  try {
    const found = realPathForWriting(path);
    await access(dirname(found), constants.W_OK | constants.X_OK);
    return found;
  } catch (error) {
    const reason = errorMessage(error);
    throw new StateFileError(`no snapshot can be written into ${dirname(path)}: ${reason}`);
  }
}
