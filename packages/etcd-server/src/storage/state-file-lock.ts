import type { Clock } from "@leaderlab/clock";
import { type FileLock, lockForOwner } from "@leaderlab/files";
import { formatGoMs } from "@leaderlab/golang";
import { configTexts } from "../common/config-texts.ts";
import type { Log } from "../common/log.ts";
import { StateFileError } from "./backend/state-file-error.ts";

/** When etcd reports that it waits, and how long a start without a signal waits, in milliseconds. */
const patienceMs = 10_000;

export interface OwnFileOptions {
  readonly log: Log;
  /** In real time, as another process may have the file. */
  readonly waitClock: Pick<Clock, "now" | "sleep">;
  /** Ends the wait. Without a signal it is limited to 10 seconds. */
  readonly signal?: AbortSignal | undefined;
  /** Called before a wait; what it rejects with ends the start. */
  readonly beforeWait: () => Promise<void>;
}

/**
 * Makes a server the only one that uses a state file: of two, the last to stop would erase what the other wrote. Like
 * etcd, waits until the other has stopped. Rejects with StateFileError when that takes too long, and with the signal's
 * reason. Mirrors: OpenBackend in etcd server/storage/backend.go.
 */
export async function ownStateFile(path: string, options: OwnFileOptions): Promise<FileLock> {
  const { log, waitClock: clock, signal, beforeWait } = options;
  const startMs = clock.now();
  const lock = (timeoutMs: number) =>
    lockForOwner(path, { clock, timeoutMs, ...(signal && { signal }) });
  const free = await lock(1);
  if (free !== undefined) return free;
  await beforeWait();
  log("warn", configTexts.waitingForOwner, { path });
  const soon = await lock(patienceMs);
  if (soon !== undefined) return soon;
  if (signal === undefined) throw new StateFileError(configTexts.stateFileInUse(path));
  log("info", configTexts.lockedByAnother, { path, took: formatGoMs(clock.now() - startMs) });
  return (await lock(0)) as FileLock;
}

/** Makes sure that the file is still this server's: its folder may have been removed, and used by another one since. */
export async function keepStateFile(
  path: string,
  lock: FileLock,
  clock: OwnFileOptions["waitClock"],
): Promise<FileLock> {
  if (lock.isHeld()) return lock;
  lock.release();
  const again = await lockForOwner(path, { clock, timeoutMs: 1 });
  if (again === undefined) throw new StateFileError(configTexts.stateFileInUse(path));
  return again;
}
