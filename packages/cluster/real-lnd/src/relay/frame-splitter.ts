/** lnd's limit on the size of a message, and some room for its frame. */
export const maxFrameBytes = 201 * 1024 * 1024;

/** Throws a RangeError if the relay would have to keep more bytes than one message may have. */
export function checkSize(bytes: number): void {
  if (bytes > maxFrameBytes)
    throw new RangeError(`a message has ${bytes} bytes, and the limit is ${maxFrameBytes}`);
}

/** Maximum frame header size. WebSocket headers are the longest. */
const maxHeaderBytes = 14;

/** Returns the size of the frame that starts with `head`, or undefined if its header is incomplete. */
export type MeasureFrame = (head: Buffer) => number | undefined;

/** Splits a byte stream into frames, which keep their headers and bytes as they were sent. */
export class FrameSplitter {
  readonly #measure: MeasureFrame;
  #chunks: Buffer[] = [];
  #bufferedBytes = 0;

  constructor(measure: MeasureFrame) {
    this.#measure = measure;
  }

  /** Returns the frames that a chunk completes. Throws a RangeError for one that is too large. */
  push(chunk: Buffer): readonly Buffer[] {
    this.#chunks.push(chunk);
    this.#bufferedBytes += chunk.length;
    const frames: Buffer[] = [];
    for (let frame = this.#next(); frame; frame = this.#next()) frames.push(frame);
    return frames;
  }

  #next(): Buffer | undefined {
    if (this.#bufferedBytes === 0) return undefined;
    const size = this.#measure(this.#join(maxHeaderBytes));
    checkSize(size ?? 0);
    if (size === undefined || size > this.#bufferedBytes) return undefined;
    const first = this.#join(size);
    this.#chunks.splice(0, 1, ...(first.length > size ? [first.subarray(size)] : []));
    this.#bufferedBytes -= size;
    return first.subarray(0, size);
  }

  /** Returns the first chunk, after joining the chunks if it is shorter than `bytes`. */
  #join(bytes: number): Buffer {
    const [first] = this.#chunks as [Buffer];
    if (first.length < bytes && this.#chunks.length > 1)
      this.#chunks = [Buffer.concat(this.#chunks)];
    return this.#chunks[0] as Buffer;
  }
}
