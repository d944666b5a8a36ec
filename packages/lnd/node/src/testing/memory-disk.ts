import type { StoreDisk, StoreFile } from "../db/store-disk.ts";

/** A file's contents as readers see them, and as they would be after a power failure. */
interface MemoryFile {
  visible: Buffer;
  synced: Buffer;
}

/** An injected fault: the disk fills up halfway through a write, or the power fails. */
export type DiskFault = "full" | "off";

/**
 * An in-memory disk for tests. It counts writes, can fill up, and can lose unsynced data. Like Windows,
 * it cannot replace an open file.
 */
export class MemoryDisk implements StoreDisk {
  /** The number of operations so far, not counting reads and closes. */
  steps = 0;
  bytesWritten = 0;
  /** The fault to inject, and at which operation. After a power failure, every operation fails. */
  fault: { readonly step: number; readonly kind: DiskFault } | undefined;
  #names = new Map<string, MemoryFile>();
  #syncedNames = new Map<string, MemoryFile>();
  readonly #openFiles = new Set<MemoryFile | undefined>();

  /**
   * Returns the disk as it is after a power failure. `survived` selects whether unsynced contents
   * and unsynced renames are kept.
   */
  afterPowerFailure(survived: { readonly bytes: boolean; readonly names: boolean }): MemoryDisk {
    const disk = new MemoryDisk();
    for (const [name, file] of survived.names ? this.#names : this.#syncedNames) {
      disk.put(name, survived.bytes ? file.visible : file.synced);
    }
    return disk;
  }

  /** Puts a file on the disk. */
  put(name: string, bytes: Buffer): void {
    const file = { visible: bytes, synced: bytes };
    this.#names.set(name, file);
    this.#syncedNames.set(name, file);
  }

  get names(): readonly string[] {
    return [...this.#names.keys()];
  }

  async read(path: string): Promise<Buffer | undefined> {
    const file = this.#names.get(path);
    return file && Buffer.from(file.visible);
  }

  async open(path: string): Promise<StoreFile> {
    const file = this.#names.get(path);
    if (file === undefined) throw systemError("ENOENT");
    return this.#open(file);
  }

  async create(path: string): Promise<StoreFile> {
    this.#step();
    const file = { visible: Buffer.alloc(0), synced: Buffer.alloc(0) };
    this.#names.set(path, file);
    return this.#open(file);
  }

  async rename(from: string, to: string): Promise<void> {
    this.#step();
    const file = this.#names.get(from);
    if (file === undefined) throw systemError("ENOENT");
    if (this.#openFiles.has(this.#names.get(to))) throw systemError("EPERM");
    this.#names.set(to, file);
    this.#names.delete(from);
  }

  async remove(path: string): Promise<void> {
    this.#step();
    this.#names.delete(path);
  }

  async syncDirectory(): Promise<void> {
    this.#step();
    this.#syncedNames = new Map(this.#names);
  }

  #open(file: MemoryFile): StoreFile {
    this.#openFiles.add(file);
    return {
      write: async (bytes, offset) => {
        if (!this.#openFiles.has(file)) throw systemError("EBADF");
        const half = Buffer.from(bytes.subarray(0, bytes.length >>> 1));
        const write = (part: Uint8Array) => {
          const length = Math.max(file.visible.length, offset + part.length);
          const next = Buffer.alloc(length);
          next.set(file.visible);
          next.set(part, offset);
          file.visible = next;
          this.bytesWritten += part.length;
        };
        this.#step(() => write(half));
        write(bytes);
      },
      truncate: async (length) => {
        this.#step();
        file.visible = Buffer.from(file.visible.subarray(0, length));
      },
      sync: async () => {
        this.#step();
        file.synced = file.visible;
      },
      close: async () => void this.#openFiles.delete(file),
    };
  }

  /**
   * Counts an operation and throws if the fault is due. A failing write first writes half of its
   * bytes.
   */
  #step(writePart?: () => void): void {
    const { step, kind } = this.fault ?? { step: Number.POSITIVE_INFINITY, kind: "full" };
    const isDue = this.steps === step || (kind === "off" && this.steps > step);
    this.steps += 1;
    if (!isDue) return;
    if (this.steps - 1 === step) writePart?.();
    throw systemError(kind === "full" ? "ENOSPC" : "EIO");
  }
}

function systemError(code: string): Error {
  return Object.assign(new Error(`${code}: injected fault`), { code });
}
