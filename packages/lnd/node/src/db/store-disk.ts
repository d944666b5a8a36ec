import { writeSync } from "node:fs";
import { type FileHandle, open, rm } from "node:fs/promises";
import { dirname } from "node:path";
import { readDatabaseFile } from "@leaderlab/files";
import { renameOver, syncData, syncFolder } from "@leaderlab/files/system";

/** The file operations that a store needs. Methods reject with node:fs errors, including `code`. */
export interface StoreDisk {
  /** Reads a file, or returns undefined if it does not exist. */
  read(path: string): Promise<Buffer | undefined>;
  /** Opens an existing file for writing. */
  open(path: string): Promise<StoreFile>;
  /** Creates or truncates a file that only its owner can read. */
  create(path: string): Promise<StoreFile>;
  /** On Windows it fails while `to` is open. */
  rename(from: string, to: string): Promise<void>;
  /** Removes a file if it exists. */
  remove(path: string): Promise<void>;
  /** Syncs the file's directory, which makes a rename durable. */
  syncDirectory(path: string): Promise<void>;
}

/** A file that is open for writing. */
export interface StoreFile {
  /** Writes all bytes at an offset. If it rejects, some of them may have been written. */
  write(bytes: Uint8Array, offset: number): Promise<void>;
  truncate(length: number): Promise<void>;
  /** Resolves when the written bytes are durable. */
  sync(): Promise<void>;
  close(): Promise<void>;
}

/** The real file system. */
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
  rename: async (from, to) => renameOver(from, to),
  remove: (path) => rm(path, { force: true }),
  syncDirectory: (path) => syncFolder(dirname(path)),
};

/**
 * The real file system, written from the main thread. A write into the page cache is quicker than
 * a trip through the thread pool, which matters when no sync follows it.
 */
export const inlineDisk: StoreDisk = {
  ...realDisk,
  open: async (path) => inlineFile(await open(path, "r+")),
  create: async (path) => inlineFile(await open(path, "w", 0o600)),
};

/**
 * The real file system without fsync, for temporary folders. Data survives a process crash but not
 * a power failure. Syncs and the thread pool would otherwise dominate the time of a payment.
 */
export const scratchDisk: StoreDisk = {
  ...realDisk,
  open: async (path) => scratchFile(await open(path, "r+")),
  create: async (path) => scratchFile(await open(path, "w", 0o600)),
};

/**
 * How many transactions may commit before the event loop gets a turn. Yielding after each one would
 * send every status update of a payment in a packet of its own.
 */
const commitsPerTurn = 16;

function scratchFile(file: FileHandle): StoreFile {
  let commits = 0;
  return {
    ...inlineFile(file),
    sync: async () =>
      ++commits % commitsPerTurn === 0
        ? new Promise<void>((resolve) => setImmediate(resolve))
        : undefined,
  };
}

function inlineFile(file: FileHandle): StoreFile {
  const base = storeFile(file);
  return {
    ...base,
    async write(bytes, offset) {
      const written = writeSync(file.fd, bytes, 0, bytes.length, offset);
      if (written < bytes.length) await base.write(bytes.subarray(written), offset + written);
    },
  };
}

function storeFile(file: FileHandle): StoreFile {
  return {
    async write(bytes, offset) {
      // When a disk fills up, one write is partial and the next write fails.
      for (let written = 0; written < bytes.length;) {
        const { bytesWritten } = await file.write(
          bytes,
          written,
          bytes.length - written,
          offset + written,
        );
        if (bytesWritten === 0) throw new Error("nothing could be written");
        written += bytesWritten;
      }
    },
    truncate: (length) => file.truncate(length),
    sync: () => syncData(file.fd),
    close: () => file.close(),
  };
}
