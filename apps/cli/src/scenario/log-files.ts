import { closeSync, openSync, writeSync } from "node:fs";
import { join } from "node:path";
import { makeFolder } from "@leaderlab/files";
import { InputError } from "@leaderlab/options";

const maxFileBytes = 100 * 2 ** 20;

/** Writes the output of each program of a real run to its own file, as it arrives. */
export class LogFiles {
  /** Why some output is missing from the files, if it is. */
  problem: string | undefined;
  readonly #folder: string;
  readonly #files = new Map<string, { readonly descriptor: number; bytes: number }>();

  /** Throws an InputError if the folder cannot be created. */
  constructor(folder: string) {
    this.#folder = folder;
    try {
      makeFolder(folder);
    } catch (error) {
      throw new InputError(`--logs: ${(error as Error).message}. Choose another folder.`);
    }
  }

  write(program: string, line: string): void {
    const path = join(this.#folder, `${program}.log`);
    try {
      const file = this.#files.get(program) ?? { descriptor: openSync(path, "w"), bytes: 0 };
      this.#files.set(program, file);
      if (file.bytes < maxFileBytes) file.bytes += writeSync(file.descriptor, `${line}\n`);
      else this.problem ??= `${path} has reached its limit of 100 MiB`;
    } catch (error) {
      this.problem ??= (error as Error).message;
    }
  }

  close(): void {
    for (const { descriptor } of this.#files.values()) closeSync(descriptor);
    this.#files.clear();
  }
}
