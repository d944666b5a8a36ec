import { closeSync, constants, fstatSync, openSync, readSync, statSync } from "node:fs";

const mib = 1024 * 1024;

/** How often to poll an empty pipe, and the poll limits without and with a connected writer. */
const pollMs = 10;
const maxPollsWithoutWriter = 300;
const maxPolls = 6000;

/**
 * Thrown when a file is too large, is an idle pipe, or has the wrong type. The message is a
 * fragment, such as "not a regular file", that callers append to "<path> is ".
 */
export class FileLimitError extends Error {
  override readonly name = "FileLimitError";
}

/**
 * Reads a file of any type, up to `maxBytes` (default: 1 MiB). The limit is enforced while reading,
 * because devices and pipes have no size. Throws Node's error, or FileLimitError if the file is too
 * large or is a pipe that nobody writes to.
 */
export function readFile(path: string, maxBytes = mib): Buffer {
  const chunks: Buffer[] = [];
  let bytes = 0;
  for (const chunk of readParts(path)) {
    chunks.push(chunk);
    bytes += chunk.length;
    if (bytes <= maxBytes) continue;
    throw new FileLimitError(`too large: the limit is ${Math.floor(maxBytes / mib)} MiB`);
  }
  return Buffer.concat(chunks);
}

/** Returns a file's content, or null if it cannot be read. */
export function tryReadText(path: string, encoding: "utf8" | "hex"): string | null {
  try {
    return readFile(path).toString(encoding);
  } catch {
    return null;
  }
}

/** Reads a file of any size in chunks of up to 1 MiB. */
export function* readParts(path: string): Generator<Buffer> {
  const stats = statSync(path);
  const isPipe = stats.isFIFO();
  // Pipes, devices and the files in /proc report no size.
  const chunkBytes = stats.isFile() && stats.size > 0 ? Math.min(stats.size + 1024, mib) : mib;
  // A blocking open of a pipe would wait forever if it has no writer.
  const file = openSync(path, constants.O_RDONLY | (isPipe ? constants.O_NONBLOCK : 0));
  try {
    for (let hasRead = false; ; hasRead = true) {
      const chunk = Buffer.allocUnsafe(chunkBytes);
      const bytesRead = isPipe ? readPipe(file, chunk, hasRead) : readSync(file, chunk);
      if (bytesRead === 0) return;
      // Copy short reads, so that a pipe that delivers single bytes does not cost 1 MiB for each.
      yield bytesRead === mib ? chunk : Buffer.from(chunk.subarray(0, bytesRead));
    }
  } finally {
    closeSync(file);
  }
}

/** The maximum number of bytes to request in one read call. */
const maxReadBytes = 2 ** 30;

/**
 * Reads a regular file of any size. Throws Node's error, or FileLimitError for a device or a pipe.
 */
export function readDatabaseFile(path: string): Buffer {
  const file = openSync(path, constants.O_RDONLY | constants.O_NONBLOCK);
  try {
    const stats = fstatSync(file);
    if (!stats.isFile()) throw new FileLimitError("not a regular file");
    const bytes = Buffer.allocUnsafeSlow(stats.size);
    for (let offset = 0; offset < bytes.length;) {
      const bytesRead = readSync(
        file,
        bytes,
        offset,
        Math.min(maxReadBytes, bytes.length - offset),
        offset,
      );
      if (bytesRead === 0) return bytes.subarray(0, offset);
      offset += bytesRead;
    }
    return bytes;
  } finally {
    closeSync(file);
  }
}

/** Reads the available bytes, polling until there are some. Returns 0 at end of file. */
function readPipe(file: number, chunk: Buffer, hasRead: boolean): number {
  for (
    let polls = 0, pollsWithoutWriter = 0;
    polls < maxPolls && pollsWithoutWriter < maxPollsWithoutWriter;
    polls++
  ) {
    try {
      const bytesRead = readSync(file, chunk);
      if (bytesRead > 0 || hasRead) return bytesRead;
      pollsWithoutWriter += 1;
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== "EAGAIN") throw error;
    }
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, pollMs);
  }
  throw new FileLimitError("a pipe that receives no data");
}
