const lineFeed = 0x0a;
const carriageReturn = 0x0d;
const truncationMark = " [truncated] ";

/** Options of `LineSplitter`, for output that was written for a terminal. */
export interface LineSplitterOptions {
  /**
   * Whether an overlong line loses its middle instead of its end. It is then reported only when it
   * ends, with ` [truncated] ` between its halves. Default: false.
   */
  readonly keepEnd?: boolean;
  /** Whether a lone CR also ends a line, as in a progress bar. Default: false. */
  readonly splitOnCarriageReturn?: boolean;
}

/**
 * Splits a byte stream into UTF-8 lines that end in LF or CRLF. Unlike `node:readline`, it uses
 * bounded memory: by default, a line that exceeds the limit is reported at once, truncated, and the
 * rest of it is discarded.
 */
export class LineSplitter {
  readonly #onLine: (line: string, truncated: boolean) => void;
  readonly #maxLineBytes: number;
  readonly #options: LineSplitterOptions;
  #chunks: Uint8Array[] = [];
  #bufferedBytes = 0;
  #discarding = false;
  /** With `keepEnd`, the start of the current line once it has exceeded the limit. */
  #head: string | undefined;
  #afterCarriageReturn = false;

  /** `maxLineBytes` does not count the LF, and defaults to 64 KiB. */
  constructor(
    onLine: (line: string, truncated: boolean) => void,
    maxLineBytes = 64 * 1024,
    options: LineSplitterOptions = {},
  ) {
    this.#onLine = onLine;
    this.#maxLineBytes = maxLineBytes;
    this.#options = options;
  }

  /** Reports each line that `chunk` completes. The caller must not modify `chunk` afterwards. */
  push(chunk: Uint8Array): void {
    const bytes = this.#options.splitOnCarriageReturn ? this.#normalizeLineEnds(chunk) : chunk;
    for (let start = 0; start < bytes.length;) {
      const end = bytes.indexOf(lineFeed, start);
      this.#append(bytes.subarray(start, end < 0 ? bytes.length : end));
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

  /** Replaces CR and CRLF with LF, even if a CRLF is split between two chunks. */
  #normalizeLineEnds(chunk: Uint8Array): Uint8Array {
    if (chunk.length === 0) return chunk;
    const bytes = this.#afterCarriageReturn && chunk[0] === lineFeed ? chunk.subarray(1) : chunk;
    this.#afterCarriageReturn = chunk.at(-1) === carriageReturn;
    if (!bytes.includes(carriageReturn)) return bytes;
    return Buffer.from(Buffer.from(bytes).toString("latin1").replaceAll(/\r\n?/g, "\n"), "latin1");
  }

  #append(bytes: Uint8Array): void {
    if (this.#discarding) return;
    const { keepEnd = false } = this.#options;
    const kept = keepEnd ? bytes : bytes.subarray(0, this.#maxLineBytes - this.#bufferedBytes);
    this.#chunks.push(kept);
    this.#bufferedBytes += kept.length;
    if (this.#bufferedBytes > this.#maxLineBytes) this.#dropMiddle();
    if (kept.length === bytes.length) return;
    this.#discarding = true;
    this.#emit(true);
  }

  #dropMiddle(): void {
    const line = Buffer.concat(this.#chunks);
    const half = Math.ceil(this.#maxLineBytes / 2);
    this.#head ??= line.toString("utf8", 0, half);
    this.#chunks = [line.subarray(-half)];
    this.#bufferedBytes = half;
  }

  #emit(truncated: boolean): void {
    const line = Buffer.concat(this.#chunks);
    const head = this.#head;
    this.#chunks = [];
    this.#bufferedBytes = 0;
    this.#head = undefined;
    const length = line.at(-1) === carriageReturn ? line.length - 1 : line.length;
    const text = line.toString("utf8", 0, length);
    if (head === undefined) this.#onLine(text, truncated);
    else this.#onLine(head + truncationMark + text, true);
  }
}
