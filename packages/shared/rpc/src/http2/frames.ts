/** Frame types (RFC 9113, section 6). */
export const frameTypes = {
  data: 0,
  headers: 1,
  priority: 2,
  reset: 3,
  settings: 4,
  pushPromise: 5,
  ping: 6,
  goAway: 7,
  windowUpdate: 8,
  continuation: 9,
} as const;

/** Frame flags. The meaning of a bit depends on the frame type. */
export const flags = { endStream: 1, ack: 1, endHeaders: 4, padded: 8, priority: 32 } as const;

/** Error codes for RST_STREAM and GOAWAY (section 7). */
export const errorCodes = {
  noError: 0,
  protocol: 1,
  flowControl: 3,
  streamClosed: 5,
  frameSize: 6,
  refusedStream: 7,
  cancel: 8,
  enhanceYourCalm: 11,
} as const;

/** Setting identifiers (section 6.5.2). */
export const settingIds = {
  headerTableSize: 1,
  maxConcurrentStreams: 3,
  initialWindowSize: 4,
  maxFrameSize: 5,
} as const;

/** The connection preface, which every client sends first. */
export const preface = Buffer.from("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n");
/** The size of a frame header. */
export const frameHeadBytes = 9;
/** The default maximum size of a frame payload. We never raise it. */
export const defaultFrameBytes = 16_384;
/** The initial flow-control window. */
export const defaultWindowBytes = 65_535;
/** The default size of the HPACK tables. */
export const defaultTableBytes = 4096;
/** The maximum flow-control window. */
export const maxWindowBytes = 0x7fff_ffff;

/** The maximum stream ID. */
export const maxStreamId = 0x7fff_ffff;

/**
 * A protocol violation that closes the connection without a GOAWAY. Mirrors: grpc-go
 * http2Server.HandleStreams.
 */
export class ConnectionError extends Error {
  override readonly name = "ConnectionError";
}

/** The header of a frame. */
export interface FrameHead {
  readonly type: number;
  readonly flag?: number;
  readonly stream: number;
}

/** Reads the frame header at an offset, including the length of the payload. */
export function readFrameHead(bytes: Buffer, at: number) {
  return {
    type: bytes[at + 3] as number,
    flag: bytes[at + 4] as number,
    stream: bytes.readUInt32BE(at + 5) & 0x7fff_ffff,
    length: bytes.readUIntBE(at, 3),
  };
}

/** Writes a frame header at an offset and returns the offset of its payload. */
export function writeFrameHead(
  target: Buffer,
  at: number,
  { type, flag = 0, stream }: FrameHead,
  length: number,
): number {
  target[at] = length >>> 16;
  target[at + 1] = length >>> 8;
  target[at + 2] = length;
  target[at + 3] = type;
  target[at + 4] = flag;
  target[at + 5] = stream >>> 24;
  target[at + 6] = stream >>> 16;
  target[at + 7] = stream >>> 8;
  target[at + 8] = stream;
  return at + frameHeadBytes;
}

/** Builds a complete frame from its header and payload. */
export function frameOf(head: FrameHead, payload: Uint8Array): Buffer {
  const frame = Buffer.allocUnsafe(frameHeadBytes + payload.length);
  frame.set(payload, writeFrameHead(frame, 0, head, payload.length));
  return frame;
}

/** Encodes a big-endian 32-bit integer, as used for settings, windows and error codes. */
export function uint32(value: number): Buffer {
  const bytes = Buffer.allocUnsafe(4);
  bytes.writeUInt32BE(value >>> 0);
  return bytes;
}
