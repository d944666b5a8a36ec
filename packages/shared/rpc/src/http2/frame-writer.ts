import type { OutgoingHttpHeaders } from "node:http2";
import type { Duplex } from "node:stream";
import type { Clock, Timer } from "@leaderlab/clock";
import {
  defaultFrameBytes,
  defaultTableBytes,
  defaultWindowBytes,
  flags,
  frameHeadBytes,
  frameOf,
  frameTypes,
  uint32,
  writeFrameHead,
} from "./frames.ts";
import { encodeHeaders, encodeTableSize } from "./hpack-encoder.ts";

/** Streams stop sending once this much is queued on the socket. The last frame may exceed it. */
const socketHighWaterMark = 64 * 1024;
/** Payloads of at least this size are written to the socket without copying. */
const zeroCopyMinBytes = 4 * 1024;
/**
 * A batch is flushed early once it has this many buffers, so that the client can process the first
 * responses while the server produces the rest.
 */
const maxBatchBuffers = 32;

/**
 * The payload of the pings that grpc-go uses to estimate the bandwidth-delay product (BDP). grpc-go
 * sends such a ping whenever data arrives and its previous ping has been acknowledged. Mirrors:
 * grpc-go bdpPing.
 */
const bdpPing = Buffer.from([2, 4, 16, 16, 9, 14, 7, 7]);
/**
 * The ack of a BDP ping waits until this much data has been sent since the previous ack. grpc-go
 * grows its window only after a sample of two thirds of it, so an earlier ack would just trigger
 * the next ping, at the cost of a system call on both sides.
 */
const minBdpSampleBytes = 32 * 1024;
/** The maximum delay before a BDP ping is acknowledged. */
const bdpAckDelayMs = 250;

/** Callbacks that report a connection's writes. */
export interface FrameWriterListener {
  /** Called when a HEADERS or DATA frame is sent. */
  onSend(): void;
  /** Called when the socket has completed a write. */
  onWritten(): void;
}

/** The part of a stream that the writer needs. */
export interface SendingStream {
  readonly id: number;
  /** The remaining flow-control window. It is negative if the client has shrunk it. */
  sendWindow: number;
  /** Sends as much pending data as flow control and the socket allow. */
  send(): void;
}

/**
 * Writes a connection's frames, batching those of the same tick. It tracks flow control and socket
 * backpressure. Data that cannot be sent yet stays queued in its stream.
 */
export class FrameWriter {
  readonly #transport: Duplex;
  readonly #listener: FrameWriterListener;
  readonly #clock: Pick<Clock, "setTimer">;
  #buffers: Buffer[] = [];
  #bytes = 0;
  #isScheduled = false;
  /** Whether control frames are waiting to be batched with a response. */
  #isPostponed = false;
  /** The pending ack of a BDP ping. */
  #bdpAck: Buffer | undefined;
  /** The DATA bytes sent since the last ack of a BDP ping. */
  #bdpSampleBytes = 0;
  #bdpAckTimer: Timer | undefined;
  /** Whether the pending frames include part of a response. */
  #hasReply = false;
  /** Whether a `batch` call is in progress. Frames are flushed when that call returns. */
  #isBatching = false;
  /**
   * Streams that are blocked only by the connection window or the socket, longest-waiting first.
   */
  readonly #blockedStreams = new Set<SendingStream>();
  #tableBytes = defaultTableBytes;
  /** Whether the next header block must start with a dynamic table size update. */
  #needsTableSizeUpdate = false;
  /** The connection's remaining flow-control window. */
  window = defaultWindowBytes;
  #isClosed = false;

  constructor(transport: Duplex, clock: Pick<Clock, "setTimer">, listener: FrameWriterListener) {
    this.#transport = transport;
    this.#clock = clock;
    this.#listener = listener;
  }

  /** The number of bytes buffered here and in the socket. */
  get queuedBytes(): number {
    return this.#bytes + this.#transport.writableLength;
  }

  /**
   * Returns how many bytes the stream may send in its next frame. Like grpc-go, it never exceeds
   * the default frame size.
   */
  sendCapacity({ sendWindow }: SendingStream): number {
    if (!this.#hasRoom) return 0;
    return Math.max(0, Math.min(sendWindow, this.window, defaultFrameBytes));
  }

  /** Whether the connection window and the socket both have room. */
  get #hasRoom(): boolean {
    return this.window > 0 && this.queuedBytes < socketHighWaterMark;
  }

  /** Calls the stream's `send` once there is room, unless the stream's own window is exhausted. */
  enqueue(stream: SendingStream): void {
    if (stream.sendWindow > 0) this.#blockedStreams.add(stream);
  }

  removeStream(stream: SendingStream): void {
    this.#blockedStreams.delete(stream);
  }

  /** Lets blocked streams send, round-robin, until there is no more room. */
  sendWaiting(): void {
    for (
      let remaining = this.#blockedStreams.size;
      remaining > 0 && this.#hasRoom;
      remaining -= 1
    ) {
      const [oldest] = this.#blockedStreams;
      if (oldest === undefined) return;
      this.#blockedStreams.delete(oldest);
      oldest.send();
    }
  }

  /**
   * Applies the client's HPACK table size. We never use the dynamic table, but a client that
   * shrinks it expects a size update (RFC 7541, section 4.2). Mirrors: Go hpack
   * Encoder.SetMaxDynamicTableSizeLimit, which never grows the table again.
   */
  limitTable(bytes: number): void {
    if (bytes >= this.#tableBytes) return;
    this.#tableBytes = bytes;
    this.#needsTableSizeUpdate = true;
  }

  headers(stream: number, headers: OutgoingHttpHeaders, isLast: boolean): void {
    this.#markReply();
    const block = this.#encodeBlock(headers);
    const end = isLast ? flags.endStream : 0;
    for (let at = 0; at === 0 || at < block.length; at += defaultFrameBytes) {
      const part = block.subarray(at, at + defaultFrameBytes);
      const isLastFragment = at + part.length === block.length;
      const type = at === 0 ? frameTypes.headers : frameTypes.continuation;
      const flag = (at === 0 ? end : 0) | (isLastFragment ? flags.endHeaders : 0);
      this.write(frameOf({ type, flag, stream }, part));
    }
  }

  /** Writes a DATA frame. The caller must have checked `sendCapacity`. */
  data(stream: SendingStream, bytes: Buffer): void {
    this.#markReply();
    this.#consumeWindow(stream, bytes.length);
    const head = { type: frameTypes.data, stream: stream.id };
    if (bytes.length < zeroCopyMinBytes) {
      this.write(frameOf(head, bytes));
      return;
    }
    const frameHeader = Buffer.allocUnsafe(frameHeadBytes);
    writeFrameHead(frameHeader, 0, head, bytes.length);
    this.write(frameHeader);
    this.write(bytes);
  }

  /** Writes headers, data and trailers in one buffer. The caller must have checked `sendCapacity`. */
  unaryResponse(
    stream: SendingStream,
    head: OutgoingHttpHeaders,
    bytes: Buffer,
    trailers: OutgoingHttpHeaders,
  ): void {
    const headBlock = this.#encodeBlock(head);
    const trailerBlock = encodeHeaders(trailers);
    if (Math.max(headBlock.length, trailerBlock.length) > defaultFrameBytes) {
      this.headers(stream.id, head, false);
      this.data(stream, bytes);
      this.headers(stream.id, trailers, true);
      return;
    }
    this.#markReply();
    this.#consumeWindow(stream, bytes.length);
    const { id } = stream;
    const length = headBlock.length + bytes.length + trailerBlock.length;
    const frames = Buffer.allocUnsafe(3 * frameHeadBytes + length);
    const { headers, data } = frameTypes;
    const headFlag = flags.endHeaders;
    let at = writeFrameHead(
      frames,
      0,
      { type: headers, flag: headFlag, stream: id },
      headBlock.length,
    );
    frames.set(headBlock, at);
    at += headBlock.length;
    at = writeFrameHead(frames, at, { type: data, stream: id }, bytes.length);
    frames.set(bytes, at);
    at += bytes.length;
    const lastFlag = headFlag | flags.endStream;
    at = writeFrameHead(
      frames,
      at,
      { type: headers, flag: lastFlag, stream: id },
      trailerBlock.length,
    );
    frames.set(trailerBlock, at);
    this.write(frames);
  }

  reset(stream: number, code: number): void {
    this.write(frameOf({ type: frameTypes.reset, stream }, uint32(code)));
  }

  windowUpdate(stream: number, bytes: number): void {
    this.write(frameOf({ type: frameTypes.windowUpdate, stream }, uint32(bytes)));
  }

  /** Acknowledges a ping. */
  pong(payload: Buffer): void {
    const frame = frameOf({ type: frameTypes.ping, flag: flags.ack, stream: 0 }, payload);
    if (this.#bdpAck !== undefined || !payload.equals(bdpPing)) {
      this.write(frame);
      return;
    }
    this.#bdpAck = frame;
    this.#bdpAckTimer ??= this.#clock.setTimer(bdpAckDelayMs, () => {
      this.#bdpAckTimer = undefined;
      this.#queueBdpAck();
      this.flush();
    });
  }

  #queueBdpAck(): void {
    if (this.#bdpAck === undefined) return;
    this.#buffers.push(this.#bdpAck);
    this.#bdpAck = undefined;
    this.#bdpSampleBytes = 0;
  }

  /** Stops all further writes. */
  close(): void {
    this.#isClosed = true;
    this.#bdpAckTimer?.cancel();
  }

  /** Queues frames to be flushed at the end of this tick. */
  write(frames: Buffer): void {
    this.#buffers.push(frames);
    this.#bytes += frames.length;
    if (this.#isBatching || this.#isScheduled) return;
    this.#isScheduled = true;
    process.nextTick(this.#flushScheduled);
  }

  /**
   * Runs `work`, then flushes what it wrote in few writes. If it wrote only control frames, they
   * wait briefly for a response to share the write, which saves both sides a system call.
   */
  batch(work: () => void): void {
    this.#isBatching = true;
    try {
      work();
    } finally {
      this.#isBatching = false;
      if (this.#hasReply) this.flush();
      else if (this.#buffers.length > 0) this.#postpone();
    }
  }

  /** Flushes after the event loop has polled the sockets once more. */
  #postpone(): void {
    if (this.#isPostponed) return;
    this.#isPostponed = true;
    setImmediate(() =>
      setImmediate(() => {
        this.#isPostponed = false;
        this.flush();
      }),
    );
  }

  readonly #flushScheduled = (): void => {
    this.#isScheduled = false;
    this.flush();
  };

  flush(): void {
    if (this.#bdpSampleBytes >= minBdpSampleBytes) this.#queueBdpAck();
    if (this.#buffers.length === 0) return;
    const buffers =
      this.#buffers.length === 1 ? this.#buffers : coalesceSmallBuffers(this.#buffers);
    this.#buffers = [];
    this.#bytes = 0;
    this.#hasReply = false;
    const transport = this.#transport;
    if (this.#isClosed || transport.destroyed || transport.writableEnded) return;
    const last = buffers.pop() as Buffer;
    if (buffers.length === 0) {
      transport.write(last, this.#onWritten);
      return;
    }
    transport.cork();
    for (const part of buffers) transport.write(part);
    transport.write(last, this.#onWritten);
    transport.uncork();
  }

  /**
   * Resumes blocked streams after a write. `drain` cannot be used, because it does not fire after a
   * write that the socket accepted at once.
   */
  readonly #onWritten = (): void => {
    this.sendWaiting();
    this.#listener.onWritten();
  };

  #markReply(): void {
    if (this.#isBatching && this.#buffers.length >= maxBatchBuffers) this.flush();
    this.#hasReply = true;
    this.#listener.onSend();
  }

  #encodeBlock(headers: OutgoingHttpHeaders): Buffer {
    const block = encodeHeaders(headers);
    if (!this.#needsTableSizeUpdate) return block;
    this.#needsTableSizeUpdate = false;
    return Buffer.concat([encodeTableSize(this.#tableBytes), block]);
  }

  #consumeWindow(stream: SendingStream, bytes: number): void {
    stream.sendWindow -= bytes;
    this.window -= bytes;
    this.#bdpSampleBytes += bytes;
  }
}

/** Joins adjacent small buffers, because each socket write has a fixed cost. */
function coalesceSmallBuffers(buffers: readonly Buffer[]): Buffer[] {
  const joined: Buffer[] = [];
  let smallBuffers: Buffer[] = [];
  const close = () => {
    if (smallBuffers.length > 0)
      joined.push(
        smallBuffers.length === 1 ? (smallBuffers[0] as Buffer) : Buffer.concat(smallBuffers),
      );
    smallBuffers = [];
  };
  for (const part of buffers) {
    if (part.length < zeroCopyMinBytes) smallBuffers.push(part);
    else {
      close();
      joined.push(part);
    }
  }
  close();
  return joined;
}
