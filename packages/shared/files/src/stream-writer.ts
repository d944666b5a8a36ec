import { closeSync, constants, openSync, statSync, writeSync } from "node:fs";
import type { Clock } from "@leaderlab/clock";

/** The retry interval for a pipe that is full or has no reader yet. */
const retryMs = 10;
/** The maximum amount of output to buffer for a slow reader. */
const maxBufferedBytes = 64 * 1024 * 1024;

/** Whether a path is a pipe or a character device. */
export function isStream(path: string): boolean {
  try {
    const stats = statSync(path);
    return stats.isFIFO() || stats.isCharacterDevice();
  } catch {
    return false; // The caller sees the error when it writes to the path.
  }
}

/** Writes to a pipe or device without blocking, buffering output until the reader takes it. */
export class StreamWriter {
  readonly #path: string;
  readonly #clock: Clock;
  readonly #onEnd: (failure?: Error) => void;
  #descriptor: number | undefined;
  #buffered: Buffer[] = [];
  #bufferedBytes = 0;
  #isRetrying = false;
  #isEnding = false;
  #isClosed = false;

  /**
   * `onEnd` is called once: after everything has been written, or with the error that stopped the
   * writer.
   */
  constructor(path: string, clock: Clock, onEnd: (failure?: Error) => void) {
    this.#path = path;
    this.#clock = clock;
    this.#onEnd = onEnd;
  }

  write(text: string): void {
    if (this.#isClosed) return;
    if (this.#bufferedBytes > maxBufferedBytes) {
      this.#finish(new Error("its reader is not keeping up"));
      return;
    }
    const bytes = Buffer.from(text);
    this.#buffered.push(bytes);
    this.#bufferedBytes += bytes.length;
    this.#flush();
  }

  /** Closes the stream once the buffered output has been written. */
  end(): void {
    this.#isEnding = true;
    this.#flush();
  }

  #flush(): void {
    if (this.#isClosed || this.#isRetrying) return;
    try {
      this.#writeBuffered();
      if (this.#isEnding) this.#finish();
    } catch (error) {
      const { code } = error as NodeJS.ErrnoException;
      // ENXIO means that the pipe has no reader yet, and EAGAIN that it is full.
      if (code !== "ENXIO" && code !== "EAGAIN") {
        this.#finish(error as Error);
        return;
      }
      this.#isRetrying = true;
      this.#clock.setTimer(retryMs, () => {
        this.#isRetrying = false;
        this.#flush();
      });
    }
  }

  #writeBuffered(): void {
    this.#descriptor ??= openSync(this.#path, constants.O_WRONLY | constants.O_NONBLOCK);
    for (;;) {
      const [first] = this.#buffered;
      if (first === undefined) return;
      const written = writeSync(this.#descriptor, first);
      this.#bufferedBytes -= written;
      if (written === first.length) this.#buffered.shift();
      else this.#buffered[0] = first.subarray(written);
    }
  }

  #finish(failure?: Error): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    this.#buffered = [];
    if (this.#descriptor !== undefined) closeSync(this.#descriptor);
    this.#onEnd(failure);
  }
}
