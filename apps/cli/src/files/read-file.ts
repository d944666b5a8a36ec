import { FileLimitError, readParts, readFile as readUpTo } from "@leaderlab/files";
import { InputError } from "../command-line/usage-error.ts";

const mib = 1024 * 1024;

const tooLarge = (what: string, maxBytes: number) =>
  new InputError(`${what} is too large: the limit is ${maxBytes / mib} MiB`);

/** The content of a file of any type. Throws Node's error, or an InputError beyond the limit. */
export function readFile(path: string, maxBytes: number): Buffer {
  return naming(path, () => readUpTo(path, maxBytes));
}

/** Runs the work, and makes an error about a file's kind or size one for the user. */
function naming<T>(path: string, work: () => T): T {
  try {
    return work();
  } catch (error) {
    throw error instanceof FileLimitError ? new InputError(`${path} is ${error.message}`) : error;
  }
}

/**
 * The lines of a file of any length, without their ends; only one is held at a time. Throws Node's error, and an
 * InputError for a line that is longer than `maxLineBytes` and for a file in UTF-16.
 */
export function* readLines(path: string, maxLineBytes: number): Generator<string> {
  const parts = readParts(path);
  let begun: Buffer[] = [];
  let bytes = 0;
  let isFirst = true;
  try {
    for (;;) {
      const { value: part, done } = naming(path, () => parts.next());
      if (done) break;
      if (isFirst && isUtf16(part)) throw new InputError(`${path} is in UTF-16: save it as UTF-8`);
      isFirst = false;
      let from = 0;
      for (let end = part.indexOf(lineFeed); end >= 0; end = part.indexOf(lineFeed, from)) {
        yield decodeText(Buffer.concat([...begun, part.subarray(from, end)]));
        [begun, bytes, from] = [[], 0, end + 1];
      }
      begun.push(part.subarray(from));
      bytes += part.length - from;
      if (bytes > maxLineBytes) throw tooLarge(`a line of ${path}`, maxLineBytes);
    }
    if (bytes > 0) yield decodeText(Buffer.concat(begun));
  } finally {
    parts.return(undefined);
  }
}

const lineFeed = 0x0a;

/** Decodes text by its byte order mark; without one it is UTF-8. */
export function decodeText(bytes: Buffer): string {
  const encoding = !isUtf16(bytes) ? "utf-8" : bytes[0] === 0xff ? "utf-16le" : "utf-16be";
  return new TextDecoder(encoding).decode(bytes);
}

function isUtf16([first, second]: Uint8Array): boolean {
  return (first === 0xff && second === 0xfe) || (first === 0xfe && second === 0xff);
}
