/** An exclusive lock on a file. */
export interface FileLock {
  /**
   * Returns false if the lock's file has been deleted or moved, in which case another process may hold
   * the lock.
   */
  isHeld(): boolean;
  release(): void;
}

/** A system's way to lock a file until its owner exits. Node has no flock. */
export interface LockMethod {
  /** Resolves with undefined if the file has an owner, or if another contender got in the way. */
  tryLock(path: string): Promise<FileLock | undefined>;
  isLocked(path: string): Promise<boolean>;
}
