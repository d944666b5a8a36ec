import {
  appendFileSync,
  existsSync,
  mkdirSync,
  renameSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { dirname, join } from "node:path";
import { tryReadText } from "@leaderlab/files";
import { generatedHeader } from "../folder/env-file.ts";

/** The size at which a log moves to `NAME.1`, replacing the previous one. */
const defaultMaxBytes = 1024 * 1024;
const header = `${generatedHeader} Older lines move to the file of this name with ".1".\n`;

/** A log of bounded size. It never throws, and never changes a file that the lab did not write. */
export class LogFile {
  readonly path: string;
  readonly #onProblem: (message: string) => void;
  readonly #maxBytes: number;
  /** The size after the last write. Any other size means that someone else has changed the file. */
  #bytes = 0;
  #hasFailed = false;

  /** `onProblem` is called once, if a line cannot be written. */
  constructor(path: string, onProblem: (message: string) => void, maxBytes = defaultMaxBytes) {
    this.path = path;
    this.#onProblem = onProblem;
    this.#maxBytes = maxBytes;
  }

  write(text: string): void {
    try {
      this.#append(text);
    } catch (error) {
      if (this.#hasFailed) return;
      this.#hasFailed = true;
      this.#onProblem(`cannot write ${this.path}: ${(error as Error).message}`);
    }
  }

  #append(text: string): void {
    const { path } = this;
    let bytes = statSync(path, { throwIfNoEntry: false })?.size ?? 0;
    if (bytes !== this.#bytes) requireOwnFile(path);
    if (bytes + Buffer.byteLength(text) > this.#maxBytes) {
      requireOwnFile(`${path}.1`);
      renameSync(path, `${path}.1`);
      bytes = 0;
    }
    if (bytes === 0) createFolder(dirname(path));
    const content = bytes === 0 ? header + text : text;
    appendFileSync(path, content, { mode: 0o600 });
    this.#bytes = bytes + Buffer.byteLength(content);
  }
}

function requireOwnFile(path: string): void {
  if (!statSync(path, { throwIfNoEntry: false })?.size) return;
  if (tryReadText(path, "utf8")?.startsWith(generatedHeader)) return;
  throw new Error(`${path} was not written by a lab. Move it away.`);
}

/** Creates the folder, unless it exists, and keeps it out of Git. */
function createFolder(folder: string): void {
  if (existsSync(folder)) return;
  // Bringing back a lab folder that was deleted would leave litter behind.
  mkdirSync(folder);
  writeFileSync(join(folder, ".gitignore"), `${generatedHeader}\n*\n`);
}
