/** The part of standard output that is used, so that a test can replace it. */
export interface OutputStream {
  readonly writableLength: number;
  write(text: string, callback?: (error?: Error | null) => void): boolean;
  on(event: "error", listener: (error: NodeJS.ErrnoException) => void): unknown;
  once(event: "drain", listener: () => void): unknown;
}

/** Writes text to a stream that may be read slowly, or not at all. */
export interface TextOutput {
  write(text: string): void;
  /** Why nothing can be written any more; undefined while it can, or when the reader has closed the stream. */
  readonly problem: Error | undefined;
  /** Calls back when all has been written, or cannot be. */
  whenWritten(callback: () => void): void;
}

/** How many bytes may wait for the reader; text beyond that is dropped. */
const maxWaitingBytes = 64 * 1024 * 1024;

/** The reader of a terminal or pipe is gone (`leaderlab … | head`), which is not an error. */
const goneReader: ReadonlySet<string | undefined> = new Set(["EPIPE", "EIO"]);

/** Writes to a stream. `onProblem` is called once when that fails, and after texts that were left out. */
export function createTextOutput(
  stream: OutputStream,
  onProblem: (problem: string) => void,
): TextOutput {
  let isOver = false;
  let problem: Error | undefined;
  let leftOut = 0;
  const fail = (error: NodeJS.ErrnoException) => {
    if (isOver) return;
    isOver = true;
    if (goneReader.has(error.code)) return;
    problem = error;
    onProblem(`the output cannot be written: ${error.message}`);
  };
  const failed = (error?: Error | null) => {
    if (error != null) fail(error);
  };
  stream.on("error", fail);
  const write = (text: string) => {
    if (isOver) return;
    if (stream.writableLength <= maxWaitingBytes) {
      stream.write(text, failed);
      return;
    }
    leftOut += 1;
    if (leftOut > 1) return;
    stream.once("drain", () => {
      onProblem(`${leftOut} messages were dropped because the output was not read`);
      leftOut = 0;
    });
  };
  return {
    write,
    get problem() {
      return problem;
    },
    whenWritten(callback) {
      if (isOver) callback();
      else {
        stream.write("", (error) => {
          failed(error);
          callback();
        });
      }
    },
  };
}
