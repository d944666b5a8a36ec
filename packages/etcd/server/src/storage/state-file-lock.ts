import type { Clock } from "@leaderlab/clock";
import { type FileLock, lockForOwner } from "@leaderlab/files";
import { formatGoMs } from "@leaderlab/golang";
import { configTexts } from "../common/config-texts.ts";
import type { Log } from "../common/log.ts";
import { StateFileError } from "./backend/state-file-error.ts";

/**
 * How long to wait for the lock before logging again, or before giving up if there is no signal.
 */
const lockTimeoutMs = 10_000;

export interface StateFileLockOptions {
  readonly log: Log;
  /** A real-time clock, because the lock may be held by another process. */
  readonly waitClock: Pick<Clock, "now" | "sleep">;
  /** Aborts the wait. Without a signal, the wait times out after 10 seconds. */
  readonly signal?: AbortSignal | undefined;
  /** Runs before waiting for the lock. If it rejects, startup fails. */
  readonly beforeWait: () => Promise<void>;
}

/**
 * Locks a state file, so that two servers cannot overwrite each other's state. Like etcd, it waits
 * for the current owner to stop. Rejects with StateFileError on timeout, or with the signal's
 * reason. Mirrors: OpenBackend in etcd server/storage/backend.go.
 */
export async function lockStateFile(
  path: string,
  options: StateFileLockOptions,
): Promise<FileLock> {
  const { log, waitClock: clock, signal, beforeWait } = options;
  const startMs = clock.now();
  const lock = (timeoutMs: number) =>
    lockForOwner(path, { clock, timeoutMs, ...(signal && { signal }) });
  const uncontendedLock = await lock(1);
  if (uncontendedLock !== undefined) return uncontendedLock;
  await beforeWait();
  log("warn", configTexts.waitingForOwner, { path });
  const awaitedLock = await lock(lockTimeoutMs);
  if (awaitedLock !== undefined) return awaitedLock;
  if (signal === undefined) throw new StateFileError(configTexts.stateFileInUse(path));
  log("info", configTexts.lockedByAnother, { path, took: formatGoMs(clock.now() - startMs) });
  return (await lock(0)) as FileLock;
}

/**
 * Reacquires the lock if it was lost, which happens when its directory is deleted. Throws if
 * another server has taken it.
 */
export async function ensureStateFileLock(
  path: string,
  lock: FileLock,
  clock: StateFileLockOptions["waitClock"],
): Promise<FileLock> {
  if (lock.isHeld()) return lock;
  lock.release();
  const reacquired = await lockForOwner(path, { clock, timeoutMs: 1 });
  if (reacquired === undefined) throw new StateFileError(configTexts.stateFileInUse(path));
  return reacquired;
}
