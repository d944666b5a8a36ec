const lineFeed = 0x0a;
const carriageReturn = 0x0d;

/**
 * Splits a byte stream into UTF-8 lines that end in LF or CRLF. Unlike `node:readline`, it uses
 * bounded memory: a line that exceeds the limit is reported at once, truncated, and the rest of it
 * is discarded.
 */
export class LineSplitter {
  readonly #onLine: (line: string, truncated: boolean) => void;
  readonly #maxLineBytes: number;
  #chunks: Uint8Array[] = [];
  #bufferedBytes = 0;
  #discarding = false;

  /** `maxLineBytes` does not count the LF, and defaults to 64 KiB. */
  constructor(onLine: (line: string, truncated: boolean) => void, maxLineBytes = 64 * 1024) {
    this.#onLine = onLine;
    this.#maxLineBytes = maxLineBytes;
  }

  /** Reports each line that `chunk` completes. The caller must not modify `chunk` afterwards. */
  push(chunk: Uint8Array): void {
    for (let start = 0; start < chunk.length; ) {
      const end = chunk.indexOf(lineFeed, start);
      this.#append(chunk.subarray(start, end < 0 ? chunk.length : end));
      if (end < 0) return;
      if (this.#discarding) this.#discarding = false;
      else this.#emit(false);
      start = end + 1;
    }
  }

  /** Reports the last line if the stream ended without a line feed. */
  end(): void {
    if (this.#bufferedBytes > 0) this.#emit(false);
    this.#discarding = false;
  }

  #append(bytes: Uint8Array): void {
    if (this.#discarding) return;
    const remainingBytes = this.#maxLineBytes - this.#bufferedBytes;
    this.#chunks.push(bytes.subarray(0, remainingBytes));
    this.#bufferedBytes += Math.min(bytes.length, remainingBytes);
    if (bytes.length <= remainingBytes) return;
    this.#discarding = true;
    this.#emit(true);
  }

  #emit(truncated: boolean): void {
    const line = Buffer.concat(this.#chunks);
    this.#chunks = [];
    this.#bufferedBytes = 0;
    const length = line.at(-1) === carriageReturn ? line.length - 1 : line.length;
    this.#onLine(line.toString("utf8", 0, length), truncated);
  }
}
