import { type BigIntStats, ftruncateSync, statSync, writeSync } from "node:fs";
import { FileReplacement } from "./file-replacement.ts";

/**
 * An append-only file that detects when it has been removed, replaced or modified by someone else.
 * Further writes would otherwise be lost, or interleaved with another program's.
 */
export class GrowingFile {
  readonly #path: string;
  readonly #descriptor: number;
  readonly #identity: BigIntStats;
  #bytes: number;

  /** Replaces the file's content with `text`. Throws the same errors as `FileReplacement`. */
  constructor(path: string, text: string) {
    this.#path = path;
    const replacement = new FileReplacement(path);
    replacement.append(text);
    this.#descriptor = replacement.publish();
    // On Windows, fstat and stat can report different devices for the same file.
    this.#identity = statSync(path, { bigint: true });
    this.#bytes = Buffer.byteLength(text);
  }

  /** Appends `text` atomically. Throws if the file was removed, replaced or modified. */
  append(text: string): void {
    this.#check();
    const bytes = Buffer.from(text);
    try {
      for (let written = 0; written < bytes.length;) {
        const position = this.#bytes + written;
        written += writeSync(this.#descriptor, bytes, written, bytes.length - written, position);
      }
    } catch (error) {
      ftruncateSync(this.#descriptor, this.#bytes);
      throw error;
    }
    this.#bytes += bytes.length;
  }

  #check(): void {
    const stats = statSync(this.#path, { throwIfNoEntry: false, bigint: true });
    if (stats === undefined) throw new Error("it was removed");
    const { dev, ino } = this.#identity;
    if (stats.ino !== ino || stats.dev !== dev) throw new Error("it was replaced by another file");
    if (stats.size !== BigInt(this.#bytes)) throw new Error("another program has changed it");
  }
}
