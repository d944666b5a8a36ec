import {
  chmodSync,
  chownSync,
  closeSync,
  ftruncateSync,
  readSync,
  rmSync,
  writeSync,
} from "node:fs";
import { openStagingFile, type StagingFile } from "./staging-file.ts";
import { renameOver } from "./system/file-system.ts";

const chunkBytes = 1024 * 1024;

/**
 * Replaces a file's content so that the old content survives any failure, including a full disk.
 * Pipes and devices are written directly, which may block. Every method throws Node's error, with
 * the path added to its message.
 */
export class FileReplacement {
  readonly #path: string;
  readonly #staging: StagingFile;
  #bytes = 0;
  #isDone = false;

  /**
   * `mode` sets the permissions if the file does not exist yet. Default: 0o666, minus the umask.
   */
  constructor(path: string, mode = 0o666) {
    this.#path = path;
    try {
      this.#staging = openStagingFile(path, mode);
    } catch (error) {
      throw writeError(path, error);
    }
  }

  /** Whether a temporary file exists. If so, a process that exits early should call `discard`. */
  get hasDraft(): boolean {
    return this.#staging.strategy === "rename" && !this.#isDone;
  }

  append(content: string | Uint8Array): void {
    const bytes = typeof content === "string" ? Buffer.from(content) : content;
    this.#runOrDiscard(() => this.#write(bytes, this.#stagingOffset + this.#bytes));
    this.#bytes += bytes.length;
  }

  /** Commits the new content. The file keeps its owner and permissions. */
  finish(): void {
    this.publish();
    this.#close();
  }

  /** Like `finish`, but returns the open file descriptor, which the caller must close. */
  publish(): number {
    const { strategy, path, target, oldStats, descriptor } = this.#staging;
    this.#runOrDiscard(() => {
      if (strategy === "append") this.#moveToFront();
      if (strategy !== "rename") return;
      if (oldStats !== undefined) {
        if (oldStats.uid !== process.getuid?.()) chownSync(path, oldStats.uid, oldStats.gid);
        chmodSync(path, oldStats.mode);
      }
      renameOver(path, target);
    });
    this.#isDone = true;
    return descriptor;
  }

  /**
   * Abandons the new content and keeps the old. Has no effect after `finish`, `publish` or a
   * failure.
   */
  discard(): void {
    if (this.#isDone) return;
    this.#isDone = true;
    const { strategy, path, descriptor } = this.#staging;
    if (strategy === "rename") rmSync(path, { force: true });
    if (strategy === "append") ftruncateSync(descriptor, this.#stagingOffset);
    this.#close();
  }

  /** The offset at which the new content is staged. */
  get #stagingOffset(): number {
    return this.#staging.strategy === "append" ? (this.#staging.oldStats?.size ?? 0) : 0;
  }

  #close(): void {
    if (!this.#staging.isInherited) closeSync(this.#staging.descriptor);
  }

  #write(bytes: Uint8Array, position: number): void {
    const { strategy, descriptor } = this.#staging;
    for (let written = 0; written < bytes.length;) {
      const offset = strategy === "direct" ? null : position + written;
      written += writeSync(descriptor, bytes, written, bytes.length - written, offset);
    }
  }

  /** Copies the staged content to the start of the file. This needs no additional disk space. */
  #moveToFront(): void {
    const { descriptor } = this.#staging;
    const chunk = Buffer.allocUnsafe(chunkBytes);
    for (let moved = 0; moved < this.#bytes;) {
      const bytesRead = readSync(descriptor, chunk, 0, chunkBytes, this.#stagingOffset + moved);
      if (bytesRead === 0) throw new Error("another program truncated it");
      this.#write(chunk.subarray(0, bytesRead), moved);
      moved += bytesRead;
    }
    ftruncateSync(descriptor, this.#bytes);
  }

  /** Runs `work`, and discards the new content if it throws. */
  #runOrDiscard(work: () => void): void {
    if (this.#isDone)
      throw new Error(`${this.#path} could not be written: the replacement has already ended`);
    try {
      work();
    } catch (error) {
      this.discard();
      throw writeError(this.#path, error);
    }
  }
}

function writeError(path: string, error: unknown): Error {
  const { code, syscall, message } = error as NodeJS.ErrnoException;
  // Node's message ends with the system call and the temporary file, which the user has never heard of.
  const [cause] = message.split(`, ${syscall}`);
  const reason = code === "ENOENT" && syscall === "open" ? "its folder does not exist" : cause;
  return Object.assign(error as Error, { message: `${path} could not be written: ${reason}` });
}

/** Writes a file completely or not at all. Throws the same errors as `FileReplacement`. */
export function replaceFile(path: string, content: string | Uint8Array, mode?: number): void {
  const replacement = new FileReplacement(path, mode);
  replacement.append(content);
  replacement.finish();
}
