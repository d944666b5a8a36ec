import {
  decodeText,
  FileLimitError,
  isUtf16,
  readParts,
  readFile as readUpTo,
} from "@leaderlab/files";
import { goErrorReason } from "@leaderlab/golang";
import { InputError } from "../command-line/usage-error.ts";

const mib = 1024 * 1024;

const tooLargeError = (what: string, maxBytes: number) =>
  new InputError(`${what} is too large: the limit is ${maxBytes / mib} MiB`);

/** Reads a file, pipe or device. Throws Node's error, or an InputError if it exceeds `maxBytes`. */
export function readFile(path: string, maxBytes: number): Buffer {
  return withInputErrors(path, () => readUpTo(path, maxBytes));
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

/** Calls `read`, and converts a FileLimitError into an InputError that names the file. */
function withInputErrors<T>(path: string, read: () => T): T {
  try {
    return read();
  } catch (error) {
    throw error instanceof FileLimitError ? new InputError(`${path} is ${error.message}`) : error;
  }
}

/**
 * Yields the lines of a file of any size without their terminators, holding one line in memory at a
 * time. Throws an InputError if the file is unreadable or UTF-16, or a line exceeds `maxLineBytes`.
 */
export function* readLines(path: string, maxLineBytes: number): Generator<string> {
  const chunks = readParts(path);
  let pendingChunks: Buffer[] = [];
  let bytes = 0;
  let isFirstChunk = true;
  try {
    for (;;) {
      const { value: chunk, done } = withInputErrors(path, () => chunks.next());
      if (done) break;
      if (isFirstChunk && isUtf16(chunk)) {
        // Saving a blank file in another encoding would not help.
        if (decodeText(chunk).trim() === "" && chunks.next().done) return;
        throw new InputError(`${path} is in UTF-16: save it as UTF-8`);
      }
      isFirstChunk = false;
      let lineStart = 0;
      for (let end = chunk.indexOf(lineFeed); end >= 0; end = chunk.indexOf(lineFeed, lineStart)) {
        yield decodeText(Buffer.concat([...pendingChunks, chunk.subarray(lineStart, end)]));
        [pendingChunks, bytes, lineStart] = [[], 0, end + 1];
      }
      pendingChunks.push(chunk.subarray(lineStart));
      bytes += chunk.length - lineStart;
      if (bytes > maxLineBytes) throw tooLargeError(`a line of ${path}`, maxLineBytes);
    }
    if (bytes > 0) yield decodeText(Buffer.concat(pendingChunks));
  } catch (error) {
    throw explainReadError(path, error);
  } finally {
    chunks.return(undefined);
  }
}

const lineFeed = 0x0a;
