/** The subset of a writable stream that is used here, so that tests can fake it. */
export interface OutputStream {
  readonly writableLength: number;
  write(text: string, callback?: (error?: Error | null) => void): boolean;
  on(event: "error", listener: (error: NodeJS.ErrnoException) => void): unknown;
  once(event: "drain", listener: () => void): unknown;
}

/** Writes text to a stream whose reader may be slow or gone. */
export interface TextOutput {
  write(text: string): void;
  /**
   * The error that stopped the output. A reader that closes the stream does not count as an error.
   */
  readonly problem: Error | undefined;
  /** Calls `callback` once everything is flushed or writing has failed. */
  whenFlushed(callback: () => void): void;
}

/** The maximum number of buffered bytes. Further text is dropped. */
const maxBufferedBytes = 64 * 1024 * 1024;

/** Error codes that mean the reader is gone, as in `leaderlab … | head`. That is not a failure. */
const closedPipeCodes: ReadonlySet<string | undefined> = new Set(["EPIPE", "EIO"]);

/**
 * Wraps a stream. `onProblem` is called when writing first fails, and after messages were dropped.
 */
export function createTextOutput(
  stream: OutputStream,
  onProblem: (problem: string) => void,
): TextOutput {
  let isClosed = false;
  let problem: Error | undefined;
  let droppedCount = 0;
  const fail = (error: NodeJS.ErrnoException) => {
    if (isClosed) return;
    isClosed = true;
    if (closedPipeCodes.has(error.code)) return;
    problem = error;
    onProblem(`the output cannot be written: ${error.message}`);
  };
  const onWritten = (error?: Error | null) => {
    if (error != null) fail(error);
  };
  stream.on("error", fail);
  const write = (text: string) => {
    if (isClosed) return;
    if (stream.writableLength <= maxBufferedBytes) {
      stream.write(text, onWritten);
      return;
    }
    droppedCount += 1;
    if (droppedCount > 1) return;
    stream.once("drain", () => {
      onProblem(`${droppedCount} messages were dropped because the output was not read`);
      droppedCount = 0;
    });
  };
  return {
    write,
    get problem() {
      return problem;
    },
    whenFlushed(callback) {
      if (isClosed) callback();
      else {
        stream.write("", (error) => {
          onWritten(error);
          callback();
        });
      }
    },
  };
}
