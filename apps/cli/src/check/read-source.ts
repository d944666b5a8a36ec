import { maxSourceBytes, type SourceText, sourceOf } from "@leaderlab/check-model";
import { readFile } from "@leaderlab/files";
import { goReadError } from "@leaderlab/golang";
import type { Terminal } from "../terminal/terminal.ts";
import { readStdin } from "./read-stdin.ts";

/**
 * Reads a file, or standard input for `-`, as text. Rejects if the file is missing, too large or in
 * an unsupported encoding, and with the signal's reason when it aborts.
 */
export async function readSource(
  file: string,
  { input }: Pick<Terminal, "input">,
  signal?: AbortSignal,
): Promise<SourceText> {
  return sourceOf(file, file === "-" ? await readStdin(input, signal) : read(file));
}

function read(file: string): Buffer {
  try {
    return readFile(file, maxSourceBytes);
  } catch (error) {
    throw new Error(goReadError(file, error), { cause: error });
  }
}
