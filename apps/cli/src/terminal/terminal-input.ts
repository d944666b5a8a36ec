import type { ReadStream } from "node:tty";

/** A command's standard input. */
export interface TerminalInput {
  /** Whether the input is a TTY rather than a pipe or a file. */
  readonly isTerminal: boolean;
  /**
   * Reads the next line, including its terminator. At the end of the input it returns the rest, and
   * then empty buffers. Rejects if `signal` aborts or the line exceeds 1 MiB.
   */
  readLine(signal?: AbortSignal): Promise<Buffer>;
  /**
   * Reads a password without echo, and returns it without the terminator. Requires `isTerminal`.
   * Returns undefined if the terminal closes before anything is typed. Rejects like `readLine`.
   */
  readHiddenLine(signal?: AbortSignal): Promise<Buffer | undefined>;
}

/** The subset of a readable stream that is used here, so that tests can fake it. */
export type InputStream = Pick<NodeJS.ReadStream, "on" | "pause" | "resume"> &
  Partial<Pick<ReadStream, "isTTY" | "setRawMode">>;

const maxLineBytes = 1024 * 1024;

/** The bytes that a terminal sends for control keys. */
const key = {
  interrupt: 0x03,
  endOfInput: 0x04,
  backspace: 0x08,
  lineFeed: 0x0a,
  carriageReturn: 0x0d,
  eraseLine: 0x15,
  eraseWord: 0x17,
  space: 0x20,
  delete: 0x7f,
} as const;

/**
 * Creates a line reader. `open` is called on first use, so that a command that reads nothing never
 * touches the stream. `onInterrupt` handles Ctrl-C during a password prompt, when raw mode delivers
 * it as a byte instead of SIGINT.
 */
export function createTerminalInput(
  open: () => InputStream,
  onInterrupt: () => void,
): TerminalInput {
  let reader: StreamReader | undefined;
  const getReader = () => {
    reader ??= new StreamReader(open());
    return reader;
  };
  return {
    get isTerminal() {
      return getReader().stream.isTTY === true;
    },
    readLine: (signal) => getReader().readLine(signal),
    readHiddenLine: async (signal) => {
      const streamReader = getReader();
      streamReader.setRaw(true);
      try {
        return await readEditedLine(streamReader, onInterrupt, signal);
      } finally {
        streamReader.setRaw(false);
      }
    },
  };
}

/** Reads a stream on demand. The stream is paused between reads, and surplus bytes are buffered. */
class StreamReader {
  readonly stream: InputStream;
  #pending: Buffer = Buffer.alloc(0);
  #hasEnded = false;
  #failure: Error | undefined;
  #isRaw = false;
  #wake: () => void = () => {};

  constructor(stream: InputStream) {
    this.stream = stream;
    stream.on("data", (bytes: Buffer) => {
      this.#pending = Buffer.concat([this.#pending, this.#isRaw ? withLineFeeds(bytes) : bytes]);
      this.#wake();
    });
    stream.on("end", () => {
      this.#hasEnded = true;
      this.#wake();
    });
    stream.on("error", (error: Error) => {
      this.#failure = error;
      this.#wake();
    });
    stream.pause();
  }

  /** In raw mode, the terminal does not echo input and delivers every key press. */
  setRaw(isRaw: boolean): void {
    this.#isRaw = isRaw;
    this.stream.setRawMode?.(isRaw);
  }

  async readLine(signal?: AbortSignal): Promise<Buffer> {
    for (;;) {
      const end = this.#pending.indexOf(key.lineFeed);
      if (end >= 0) return this.#take(end + 1);
      if (this.#hasEnded) return this.#take(this.#pending.length);
      if (this.#pending.length > maxLineBytes) throw new Error("the line is too long");
      await this.#waitForData(signal);
    }
  }

  /** Returns the next byte, or undefined at the end of the input. */
  async readByte(signal?: AbortSignal): Promise<number | undefined> {
    while (this.#pending.length === 0 && !this.#hasEnded) await this.#waitForData(signal);
    return this.#take(1)[0];
  }

  #take(length: number): Buffer {
    const taken = this.#pending.subarray(0, length);
    this.#pending = this.#pending.subarray(length);
    return taken;
  }

  /** Waits for more data or the end of the stream. */
  async #waitForData(signal?: AbortSignal): Promise<void> {
    signal?.throwIfAborted();
    if (this.#failure !== undefined) throw this.#failure;
    await new Promise<void>((resolve) => {
      const wake = () => {
        signal?.removeEventListener("abort", wake);
        resolve();
      };
      this.#wake = wake;
      signal?.addEventListener("abort", wake);
      this.stream.resume();
    });
    this.stream.pause();
    signal?.throwIfAborted();
    if (this.#failure !== undefined) throw this.#failure;
  }
}

/**
 * Converts carriage returns, which Enter sends in raw mode, to line feeds. This also covers
 * type-ahead.
 */
function withLineFeeds(bytes: Buffer): Buffer {
  return Buffer.from(bytes.map((byte) => (byte === key.carriageReturn ? key.lineFeed : byte)));
}

/**
 * Reads a line in raw mode, emulating the terminal's line editing (Backspace, Ctrl-U and Ctrl-W).
 */
async function readEditedLine(
  reader: StreamReader,
  onInterrupt: () => void,
  signal?: AbortSignal,
): Promise<Buffer | undefined> {
  let lineBytes: number[] = [];
  for (;;) {
    const byte = await reader.readByte(signal);
    switch (byte) {
      case undefined:
        return lineBytes.length === 0 ? undefined : Buffer.from(lineBytes);
      case key.lineFeed:
        return Buffer.from(lineBytes);
      case key.interrupt:
        onInterrupt();
        break;
      case key.endOfInput:
        break;
      case key.backspace:
      case key.delete:
        lineBytes = withoutLastCharacter(lineBytes);
        break;
      case key.eraseWord:
        lineBytes = withoutLastWord(lineBytes);
        break;
      case key.eraseLine:
        lineBytes = [];
        break;
      default:
        if (lineBytes.length >= maxLineBytes) throw new Error("the line is too long");
        lineBytes.push(byte);
    }
  }
}

/** Removes one whole UTF-8 character, as a terminal's line editing does. */
function withoutLastCharacter(bytes: readonly number[]): number[] {
  const isContinuationByte = (byte: number) => (byte & 0xc0) === 0x80;
  const leadByteIndex = bytes.findLastIndex((byte) => !isContinuationByte(byte));
  return bytes.slice(0, Math.max(0, leadByteIndex));
}

function withoutLastWord(bytes: readonly number[]): number[] {
  const wordEnd = bytes.findLastIndex((byte) => byte !== key.space) + 1;
  return bytes.slice(0, bytes.slice(0, wordEnd).lastIndexOf(key.space) + 1);
}
