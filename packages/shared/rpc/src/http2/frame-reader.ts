import {
  ConnectionError,
  defaultFrameBytes,
  flags,
  frameHeadBytes,
  preface,
  readFrameHead,
} from "./frames.ts";

/** A received frame. Its payload is a view of the socket's buffer. */
export interface Frame {
  readonly type: number;
  readonly flag: number;
  readonly stream: number;
  readonly payload: Buffer;
}

/**
 * Checks the connection preface, then splits the byte stream into frames. Buffers at most one
 * incomplete frame.
 */
export class FrameReader {
  #bytes: Buffer = Buffer.alloc(0);
  #offset = 0;
  #hasPreface = false;

  /** Whether all buffered bytes have been consumed. */
  get isEmpty(): boolean {
    return this.#offset === this.#bytes.length;
  }

  push(bytes: Buffer): void {
    const rest = this.#bytes.length - this.#offset;
    this.#bytes = rest === 0 ? bytes : Buffer.concat([this.#bytes.subarray(this.#offset), bytes]);
    this.#offset = 0;
  }

  /** Returns the next frame if it is complete. Throws ConnectionError for invalid HTTP/2. */
  next(): Frame | undefined {
    if (!this.#hasPreface && !this.#readPreface()) return undefined;
    const bytes = this.#bytes;
    const at = this.#offset;
    if (bytes.length - at < frameHeadBytes) return undefined;
    const { type, flag, stream, length } = readFrameHead(bytes, at);
    if (length > defaultFrameBytes) throw new ConnectionError("frame too large");
    const from = at + frameHeadBytes;
    if (bytes.length - from < length) return undefined;
    this.#offset = from + length;
    // Avoid object spread here and in the header reader: this is a hot path, and V8 spreads slowly.
    return { type, flag, stream, payload: bytes.subarray(from, this.#offset) };
  }

  #readPreface(): boolean {
    const received = this.#bytes.subarray(0, preface.length);
    if (!preface.subarray(0, received.length).equals(received))
      throw new ConnectionError("invalid connection preface");
    if (received.length < preface.length) return false;
    this.#offset = preface.length;
    this.#hasPreface = true;
    return true;
  }
}

const priorityBytes = 5;

/**
 * Returns a frame's header block fragment, without padding and priority. Throws ConnectionError.
 */
export function headerBlockPart(frame: Pick<Frame, "flag" | "payload">): Buffer {
  const payload = withoutPadding(frame);
  if ((frame.flag & flags.priority) === 0) return payload;
  if (payload.length < priorityBytes) throw new ConnectionError("truncated priority field");
  return payload.subarray(priorityBytes);
}

/** Returns a frame's payload without padding. Throws ConnectionError. */
export function withoutPadding({ flag, payload }: Pick<Frame, "flag" | "payload">): Buffer {
  if ((flag & flags.padded) === 0) return payload;
  const padding = payload[0] ?? payload.length;
  if (padding >= payload.length) throw new ConnectionError("padding exceeds the payload");
  return payload.subarray(1, payload.length - padding);
}
