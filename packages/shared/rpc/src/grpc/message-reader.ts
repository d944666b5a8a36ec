import { gunzipSync } from "node:zlib";
import { withHeader } from "@leaderlab/proto/wire";
import { messageTooLarge, RpcError } from "../routing/status.ts";

export interface MessageReaderOptions {
  /** The maximum message size, both before and after decompression. */
  readonly maxBytes: number;
  /** The call's `grpc-encoding`: empty, `identity`, or `gzip`. */
  readonly encoding: string;
}

const prefixBytes = 5;
/** Chunks are merged in groups of this many, so that tiny DATA frames cannot exhaust the heap. */
const maxUnmergedChunks = 4096;
const emptyBuffer: Buffer = Buffer.alloc(0);

/**
 * Splits a byte stream into gRPC messages, each prefixed with a compression flag and a 4-byte
 * length. The caller must limit `bufferedBytes`. Error messages match grpc-go's. Mirrors: grpc-go
 * recvAndDecompress.
 */
export class MessageReader {
  readonly #options: MessageReaderOptions;
  /**
   * Unread chunks. They are only joined when a message spans several, so a large message is copied
   * once.
   */
  #chunks: Buffer[] = [];
  #bufferedBytes = 0;
  /** How many chunks at the end of `#chunks` have not been merged yet. */
  #unmergedChunks = 0;

  constructor(options: MessageReaderOptions) {
    this.#options = options;
  }

  get bufferedBytes(): number {
    return this.#bufferedBytes;
  }

  push(chunk: Buffer): void {
    this.#chunks.push(chunk);
    this.#bufferedBytes += chunk.length;
    this.#unmergedChunks = Math.min(this.#unmergedChunks + 1, this.#chunks.length);
    if (this.#unmergedChunks < maxUnmergedChunks) return;
    this.#chunks.push(Buffer.concat(this.#chunks.splice(-maxUnmergedChunks)));
    this.#unmergedChunks = 0;
  }

  /** Whether `next` would return a message or throw. */
  get isReady(): boolean {
    const size = this.#peekLength();
    return (
      size !== undefined && (size > this.#options.maxBytes || this.#hasBytes(prefixBytes + size))
    );
  }

  /** Whether the buffer ends in the middle of a message. */
  get hasPartialMessage(): boolean {
    return this.#bufferedBytes >= prefixBytes;
  }

  /**
   * Returns the next message, or undefined if it is incomplete. Throws RpcError for an invalid one.
   */
  next(): Buffer | undefined {
    const size = this.#peekLength();
    if (size === undefined) return undefined;
    if (size > this.#options.maxBytes) throw messageTooLarge(size, this.#options.maxBytes);
    if (!this.#hasBytes(prefixBytes + size)) return undefined;
    const framed = this.#take(prefixBytes + size);
    const flag = framed[0] ?? 0;
    const message = framed.subarray(prefixBytes);
    return flag === 0 ? message : decompress(message, flag, this.#options);
  }

  #hasBytes(bytes: number): boolean {
    return this.#bufferedBytes >= bytes;
  }

  /** Returns the length of the next message, if its prefix has arrived. */
  #peekLength(): number | undefined {
    if (!this.#hasBytes(prefixBytes)) return undefined;
    const first = this.#chunks[0] ?? emptyBuffer;
    return (first.length >= prefixBytes ? first : this.#coalesce(prefixBytes)).readUInt32BE(1);
  }

  #take(bytes: number): Buffer {
    const first = this.#coalesce(bytes);
    this.#bufferedBytes -= bytes;
    if (first.length === bytes) this.#chunks.shift();
    else this.#chunks[0] = first.subarray(bytes);
    return first.subarray(0, bytes);
  }

  /** Returns the first chunk, after joining the chunks if it is shorter than `bytes`. */
  #coalesce(bytes: number): Buffer {
    const first = this.#chunks[0] ?? emptyBuffer;
    if (first.length >= bytes) return first;
    const joined = Buffer.concat(this.#chunks);
    this.#chunks = [joined];
    return joined;
  }
}

const gzipHeaderBytes = 10;

function decompress(message: Buffer, flag: number, options: MessageReaderOptions): Buffer {
  const { encoding, maxBytes } = options;
  if (flag !== 1) {
    throw new RpcError("INTERNAL", `grpc: received unexpected payload format ${flag}`);
  }
  if (encoding === "" || encoding === "identity") {
    const text = "grpc: compressed flag set with identity or empty encoding";
    throw new RpcError("INTERNAL", text);
  }
  const headerError = validateGzipHeader(message);
  if (headerError !== undefined) {
    throw new RpcError("INTERNAL", `grpc: failed to decompress the message: ${headerError}`);
  }
  try {
    return gunzipSync(message, { maxOutputLength: maxBytes });
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    if (code === "ERR_BUFFER_TOO_LARGE") {
      const text = `grpc: received message after decompression larger than max ${maxBytes}`;
      throw new RpcError("RESOURCE_EXHAUSTED", text);
    }
    const reason = code === "Z_BUF_ERROR" ? "unexpected EOF" : "gzip: invalid checksum";
    throw new RpcError("INTERNAL", `grpc: failed to read decompressed data: ${reason}`);
  }
}

/** Mirrors: Go gzip.Reader.readHeader. */
function validateGzipHeader(message: Buffer): string | undefined {
  if (message.length < gzipHeaderBytes) return message.length === 0 ? "EOF" : "unexpected EOF";
  const isGzip = message[0] === 0x1f && message[1] === 0x8b && message[2] === 8;
  return isGzip ? undefined : "gzip: invalid header";
}

/** Adds the gRPC length prefix to a message. */
export function frameMessage(message: Uint8Array, isCompressed: boolean): Buffer {
  const inPlace = withHeader(message);
  const framed = inPlace ?? Buffer.allocUnsafe(prefixBytes + message.length);
  framed[0] = isCompressed ? 1 : 0;
  framed.writeUInt32BE(message.length, 1);
  if (inPlace === undefined) framed.set(message, prefixBytes);
  return framed;
}
