import { writeSync } from "node:fs";
import { type FileHandle, open, rename, rm } from "node:fs/promises";
import { dirname } from "node:path";
import { setImmediate as nextTurn } from "node:timers/promises";
import { readDatabaseFile } from "@leaderlab/files";

/** The files of a store. Every method rejects with what node:fs throws, with its `code`. */
export interface StoreDisk {
  /** A file's bytes, or undefined when it does not exist. */
  read(path: string): Promise<Buffer | undefined>;
  /** Opens an existing file for writing. */
  open(path: string): Promise<StoreFile>;
  /** Creates an empty file that only its owner can read, and replaces one with that name. */
  create(path: string): Promise<StoreFile>;
  rename(from: string, to: string): Promise<void>;
  /** Removes a file; a missing one is no error. */
  remove(path: string): Promise<void>;
  /** Resolves when a file's name is on the disk, for example after a rename. */
  syncName(path: string): Promise<void>;
}

/** A file that is open for writing. */
export interface StoreFile {
  /** Writes all bytes at an offset of the file; when it rejects, a part may have been written. */
  write(bytes: Uint8Array, offset: number): Promise<void>;
  truncate(length: number): Promise<void>;
  /** Resolves when the written bytes are on the disk. */
  sync(): Promise<void>;
  close(): Promise<void>;
}

/** The disk of this machine. */
export const realDisk: StoreDisk = {
  async read(path) {
    try {
      return readDatabaseFile(path);
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === "ENOENT") return undefined;
      throw error;
    }
  },
  open: async (path) => storeFile(await open(path, "r+")),
  create: async (path) => storeFile(await open(path, "w", 0o600)),
  rename,
  remove: (path) => rm(path, { force: true }),
  async syncName(path) {
    const folder = await open(dirname(path), "r");
    try {
      await folder.sync();
    } finally {
      await folder.close();
    }
  },
};

/**
 * The same for files that are removed with their lab. What is written survives the end of a process, but not a power
 * failure: syncs and trips through the thread pool would take much of the time of a payment.
 */
export const scratchDisk: StoreDisk = {
  ...realDisk,
  open: async (path) => scratchFile(await open(path, "r+")),
  create: async (path) => scratchFile(await open(path, "w", 0o600)),
};

function scratchFile(file: FileHandle): StoreFile {
  const ordinary = storeFile(file);
  return {
    ...ordinary,
    async write(bytes, offset) {
      const done = writeSync(file.fd, bytes, 0, bytes.length, offset);
      if (done < bytes.length) await ordinary.write(bytes.subarray(done), offset + done);
    },
    sync: nextTurn,
  };
}

function storeFile(file: FileHandle): StoreFile {
  return {
    async write(bytes, offset) {
      // A disk that becomes full accepts a part first and refuses the next.
      for (let done = 0; done < bytes.length; ) {
        const { bytesWritten } = await file.write(bytes, done, bytes.length - done, offset + done);
        if (bytesWritten === 0) throw new Error("nothing could be written");
        done += bytesWritten;
      }
    },
    truncate: (length) => file.truncate(length),
    sync: () => file.datasync(),
    close: () => file.close(),
  };
}
