import { realpathSync, rmSync, type Stats, statSync } from "node:fs";
import { FileReplacement, replaceFile, tryReadText } from "@leaderlab/files";
import { InputError } from "@leaderlab/options";

const flagName = "--ready-file";
/** Only the owner may read the file, because lnd's ready file contains a macaroon. */
const ownerOnlyMode = 0o600;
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
  #writtenText: string | undefined;

  constructor(path: string) {
    this.#path = path;
    const existingStats = statSync(path, { throwIfNoEntry: false });
    if (existingStats !== undefined && !isReadyFile(path, existingStats)) {
      throw new InputError(
        `${flagName}: ${path} exists and is not a ready file; remove it, or choose another path`,
      );
    }
    new FileReplacement(path, ownerOnlyMode).discard();
    if (existingStats !== undefined) rmSync(realpathSync(path));
  }

  /** Atomically writes the connection details as one JSON object. */
  write(details: object): void {
    this.#writtenText = `${JSON.stringify({ version: 1, pid: process.pid, ...details })}\n`;
    replaceFile(this.#path, this.#writtenText, ownerOnlyMode);
  }

  /** Removes the file, unless another server has replaced it. */
  remove(): void {
    if (this.#writtenText === undefined || tryReadText(this.#path, "utf8") !== this.#writtenText)
      return;
    rmSync(realpathSync(this.#path), { force: true });
  }
}

/** Reports whether a file is safe to replace: it is empty, or it is an earlier ready file. */
function isReadyFile(path: string, stats: Stats): boolean {
  if (!stats.isFile() || stats.size > maxBytes) return false;
  return stats.size === 0 || /^\{"version":\d+,"pid":/.test(tryReadText(path, "utf8") ?? "");
}
