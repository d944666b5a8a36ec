import { realpathSync, rmSync, type Stats, statSync } from "node:fs";
import { FileReplacement, readFile, replaceFile } from "@leaderlab/files";
import { InputError } from "../command-line/usage-error.ts";

const name = "--ready-file";
/** Only the owner may read the file, because lnd's ready file contains a macaroon. */
const ownerOnly = 0o600;
/** A file above this size cannot be a ready file. */
const maxBytes = 1024 * 1024;

/**
 * A file that tells scripts when a server accepts connections, and at which addresses.
 *
 * The constructor removes a stale ready file. It throws if the path holds any other file or is not
 * writable.
 */
export class ReadyFile {
  readonly #path: string;
  #written: string | undefined;

  constructor(path: string) {
    this.#path = path;
    const old = statSync(path, { throwIfNoEntry: false });
    if (old !== undefined && !isReadyFile(path, old)) {
      throw new InputError(
        `${name}: ${path} exists and is not a ready file; remove it, or choose another path`,
      );
    }
    new FileReplacement(path, ownerOnly).discard();
    if (old !== undefined) rmSync(realpathSync(path));
  }

  /** Atomically writes the connection details as one JSON object. */
  write(details: object): void {
    this.#written = `${JSON.stringify({ version: 1, pid: process.pid, ...details })}\n`;
    replaceFile(this.#path, this.#written, ownerOnly);
  }

  /** Removes the file, unless another server has replaced it. */
  remove(): void {
    if (this.#written === undefined || tryReadText(this.#path, "utf8") !== this.#written) return;
    rmSync(realpathSync(this.#path), { force: true });
  }
}

/** Reports whether a file is safe to replace: it is empty, or it is an earlier ready file. */
function isReadyFile(path: string, stats: Stats): boolean {
  if (!stats.isFile() || stats.size > maxBytes) return false;
  return stats.size === 0 || /^\{"version":\d+,"pid":/.test(tryReadText(path, "utf8") ?? "");
}

/** Returns a file's content, or null if it cannot be read. */
export function tryReadText(path: string, encoding: "utf8" | "hex"): string | null {
  try {
    return readFile(path).toString(encoding);
  } catch {
    return null;
  }
}
