import { appendFileSync, existsSync, rmSync } from "node:fs";
import { join } from "node:path";
import { sha256 } from "#crypto";
import { diskFiles } from "./disk-files.ts";

/** How many files are remembered. A node writes eleven. */
const maxEntries = 256;

/**
 * Remembers which certificates, keys, macaroons and channel backups simulated nodes have written,
 * because these look exactly like a real node's. Their SHA-256 hashes are listed in
 * `.leaderlab-files` in the lnddir.
 */
export class OwnFiles {
  readonly #lndDir: string;
  readonly #listPath: string;

  constructor(lndDir: string) {
    this.#lndDir = lndDir;
    this.#listPath = join(lndDir, ".leaderlab-files");
  }

  /** False for a new folder, and for one that an earlier leaderlab release wrote. */
  get hasList(): boolean {
    return existsSync(this.#listPath);
  }

  has(path: string): boolean {
    const hash = hashFile(path);
    return hash !== undefined && this.#readList().includes(hash);
  }

  /** Adds files to the list, and creates it if necessary. Skips those that cannot be read. */
  add(paths: readonly string[]): void {
    this.#writeList([...this.#readList(), ...paths.flatMap((path) => hashFile(path) ?? [])]);
  }

  /** Calls `write`, and lists the file's new content in place of the old. */
  update(path: string, write: () => void): void {
    const oldHash = hashFile(path);
    write();
    const newHash = hashFile(path);
    const others = this.#readList().filter((hash) => hash !== oldHash);
    this.#writeList(newHash === undefined ? others : [...others, newHash]);
  }

  /** Deletes the list, unless the file with its name holds anything else. */
  clear(): void {
    if (this.hasList && !this.#isForeign()) rmSync(this.#listPath);
  }

  #isForeign(): boolean {
    return /[^0-9a-f\s\0]/.test(String(tryRead(this.#listPath) ?? ""));
  }

  #writeList(hashes: readonly string[]): void {
    if (this.#isForeign()) return;
    const lines = [...new Set(hashes)].slice(-maxEntries).map((hash) => `${hash}\n`);
    try {
      const [before, after] = [tryRead(this.#listPath)?.toString(), lines.join("")];
      // Replacing a file makes ext4 flush it, which costs far more than appending.
      if (before !== undefined && after.startsWith(before)) {
        appendFileSync(this.#listPath, after.slice(before.length));
        return;
      }
      diskFiles.makeFolder(this.#lndDir);
      diskFiles.replace(this.#listPath, Buffer.from(after), 0o600);
    } catch {
      // The lnddir may be read-only. Files that are not listed are merely never replaced.
    }
  }

  #readList(): readonly string[] {
    return String(tryRead(this.#listPath) ?? "").match(/^[0-9a-f]{64}$/gm) ?? [];
  }
}

function hashFile(path: string): string | undefined {
  const content = tryRead(path);
  return content && sha256(content).toString("hex");
}

function tryRead(path: string): Buffer | undefined {
  try {
    return diskFiles.read(path);
  } catch {
    return undefined;
  }
}
