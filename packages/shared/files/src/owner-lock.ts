import { randomBytes } from "node:crypto";
import type { Clock } from "@leaderlab/clock";
import type { FileLock } from "./system/lock-method.ts";
import { isWindows } from "./system/platform.ts";
import { socketLock } from "./system/socket-lock.ts";
import { windowsLock } from "./system/windows-lock.ts";

export type { FileLock };

/** The interval between attempts to take a held lock, as in bbolt. */
const retryMs = 50;

/** Options for `lockForOwner`. */
export interface LockOptions {
  readonly clock: Pick<Clock, "now" | "sleep">;
  /** How long to wait for the lock. 0 waits forever. */
  readonly timeoutMs: number;
  readonly signal?: AbortSignal;
}

const getMethod = () => (isWindows() ? windowsLock : socketLock);

/**
 * Takes an exclusive, machine-wide lock on a file. `path` must be its real path, in an existing
 * directory. Resolves to undefined if the lock stays held, by this or another process, until the
 * timeout. The lock is released when its process exits for any reason.
 */
export async function lockForOwner(
  path: string,
  { clock, timeoutMs, signal }: LockOptions,
): Promise<FileLock | undefined> {
  const startMs = clock.now();
  for (;;) {
    signal?.throwIfAborted();
    const lock = await getMethod().tryLock(path);
    if (lock !== undefined) return lock;
    if (timeoutMs !== 0 && clock.now() - startMs > timeoutMs - retryMs) return undefined;
    // Add jitter, so that two contenders do not keep backing off in lockstep.
    await clock.sleep(retryMs / 2 + (randomBytes(1)[0] ?? 0) * (retryMs / 256), signal);
  }
}

/** Returns whether any process holds the lock of `lockForOwner`. */
export function isLocked(path: string): Promise<boolean> {
  return getMethod().isLocked(path);
}
