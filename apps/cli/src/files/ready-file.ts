import { realpathSync, rmSync, type Stats, statSync } from "node:fs";
import { FileReplacement, readFile, replaceFile } from "@leaderlab/files";
import { InputError } from "../command-line/usage-error.ts";

const name = "--ready-file";
/** The permission bits: a node's file contains a macaroon. */
const userOnly = 0o600;
/** A larger file is not a ready file. */
const maxBytes = 1024 * 1024;

/**
 * A file for programs that start a server: it exists while clients can connect. Only this user can read it. Creating
 * one removes what an earlier server left, and throws an Error that names the file when it has other content or cannot
 * be written.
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
    new FileReplacement(path, userOnly).discard();
    if (old !== undefined) rmSync(realpathSync(path));
  }

  /** Writes what a client needs now, as one JSON object. */
  write(facts: object): void {
    this.#written = `${JSON.stringify({ version: 1, pid: process.pid, ...facts })}\n`;
    replaceFile(this.#path, this.#written, userOnly);
  }

  /** Removes the file, unless another server has replaced it. */
  remove(): void {
    if (this.#written === undefined || textOf(this.#path, "utf8") !== this.#written) return;
    rmSync(realpathSync(this.#path), { force: true });
  }
}

/** Whether a server wrote this file, or it is empty: then nothing is lost with it. */
function isReadyFile(path: string, stats: Stats): boolean {
  if (!stats.isFile() || stats.size > maxBytes) return false;
  return stats.size === 0 || /^\{"version":\d+,"pid":/.test(textOf(path, "utf8") ?? "");
}

/** The content of a file; null if it does not exist yet. */
export function textOf(path: string, encoding: "utf8" | "hex"): string | null {
  try {
    return readFile(path).toString(encoding);
  } catch {
    return null;
  }
}
