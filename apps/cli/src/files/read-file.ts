import {
  decodeChunks,
  decodeText,
  FileLimitError,
  readParts,
  readFile as readUpTo,
} from "@leaderlab/files";
import { goErrorReason } from "@leaderlab/golang";
import { InputError } from "@leaderlab/options";

const mib = 1024 * 1024;

const tooLargeError = (what: string, maxBytes: number) =>
  new InputError(`${what} is too large: the limit is ${maxBytes / mib} MiB`);

/** Reads a file, pipe or device. Throws Node's error, or an InputError if it exceeds `maxBytes`. */
export function readFile(path: string, maxBytes: number): Buffer {
  try {
    return readUpTo(path, maxBytes);
  } catch (error) {
    throw explainLimitError(path, error);
  }
}

/** Like `readFile`, but decodes the file as `decodeText` does. */
export function readTextFile(path: string, maxBytes: number): string {
  return decodeText(readFile(path, maxBytes));
}

/** Reads a file that the user named. Throws an InputError if it is unreadable or exceeds `maxBytes`. */
export function readInputFile(path: string, maxBytes: number): Buffer {
  try {
    return readFile(path, maxBytes);
  } catch (error) {
    throw explainReadError(path, error);
  }
}

/** Converts a failed system call into an InputError, and returns any other error unchanged. */
function explainReadError(path: string, error: unknown): unknown {
  if (!(error instanceof Error && "syscall" in error)) return error;
  return new InputError(`cannot read ${path}: ${goErrorReason(error)}. Pass a readable file.`);
}

/** Converts a FileLimitError into an InputError that names the file, and returns any other error unchanged. */
function explainLimitError(path: string, error: unknown): unknown {
  return error instanceof FileLimitError ? new InputError(`${path} is ${error.message}`) : error;
}

/**
 * Yields the lines of a file of any size without their terminators, holding one line in memory at a
 * time. Throws an InputError if the file is unreadable, or a line exceeds `maxLineLength`.
 */
export function* readLines(path: string, maxLineLength: number): Generator<string> {
  let line = "";
  try {
    for (const text of decodeChunks(readParts(path))) {
      const [continuation = "", ...nextLines] = text.split("\n");
      line += continuation;
      for (const next of nextLines) {
        yield line;
        line = next;
      }
      if (line.length > maxLineLength) throw tooLargeError(`a line of ${path}`, maxLineLength);
    }
    if (line !== "") yield line;
  } catch (error) {
    throw explainReadError(path, explainLimitError(path, error));
  }
}
