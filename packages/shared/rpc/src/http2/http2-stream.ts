import type { OutgoingHttpHeaders } from "node:http2";
import type { CallStream, StreamReader } from "./call-stream.ts";
import type { FrameWriter, SendingStream } from "./frame-writer.ts";
import { errorCodes } from "./frames.ts";

/** The `data` method reports backpressure once this many bytes are queued. */
const highWaterMark = 16 * 1024;

/** Tracks how much of a receive window the client has used. */
export interface ReceiveWindow {
  /** Bytes received and not yet returned in a WINDOW_UPDATE. */
  inFlight: number;
  /** The part of `inFlight` that the application has read. */
  consumed: number;
}

/** The part of the connection that a stream needs. */
export interface StreamHost {
  readonly writer: FrameWriter;
  /** Whether the current socket read contains frames for only one stream. */
  readonly isSingleStreamRead: boolean;
  /** Returns flow-control credit to the client, for both the stream and the connection. */
  consumed(stream: Http2Stream, bytes: number): void;
  /** Removes a closed stream from the connection. */
  removeStream(stream: Http2Stream): void;
}

/** Implements `CallStream` on our own HTTP/2 server. */
export class Http2Stream implements CallStream, SendingStream {
  readonly id: number;
  readonly #host: StreamHost;
  /** The remaining flow-control window. It is negative if the client has shrunk it. */
  sendWindow: number;
  readonly window: ReceiveWindow = { inFlight: 0, consumed: 0 };
  #reader: StreamReader | undefined;
  #isDiscarded = false;
  #isPaused = false;
  /** Data that arrived while the stream was paused or had no reader. */
  #unreadChunks: Buffer[] = [];
  #isHalfClosed = false;
  #isEndReported = false;
  #isClosed = false;
  #closeListeners: (() => void)[] = [];
  /** Outgoing data that is blocked by flow control or the socket. */
  #sendQueue: Buffer[] = [];
  #queuedBytes = 0;
  #trailers: OutgoingHttpHeaders | undefined;
  #hasResponseEnded = false;
  #drainListeners: (() => void)[] = [];

  constructor(id: number, sendWindow: number, host: StreamHost) {
    this.id = id;
    this.sendWindow = sendWindow;
    this.#host = host;
  }

  get isClosed(): boolean {
    return this.#isClosed;
  }

  get isPaused(): boolean {
    return this.#isPaused;
  }

  get isOnlyStreamInRead(): boolean {
    return this.#host.isSingleStreamRead;
  }

  /** Whether the client has half-closed the stream. */
  get isHalfClosed(): boolean {
    return this.#isHalfClosed;
  }

  read(reader: StreamReader): void {
    this.#reader = reader;
    this.#deliver();
  }

  discard(): void {
    this.#isDiscarded = true;
    this.resume();
  }

  pause(): void {
    this.#isPaused = true;
  }

  resume(): void {
    if (!this.#isPaused && this.#unreadChunks.length === 0) return;
    this.#isPaused = false;
    this.#deliver();
  }

  onClose(listener: () => void): void {
    this.#closeListeners.push(listener);
  }

  /** Handles a DATA frame. `size` is its flow-controlled length, including padding. */
  receive(bytes: Buffer, size: number, isLast: boolean): void {
    this.window.inFlight += size;
    if (isLast) this.#isHalfClosed = true;
    const padding = size - bytes.length;
    if (padding > 0) this.#host.consumed(this, padding);
    if (bytes.length > 0) {
      if (this.#isBlocked()) this.#unreadChunks.push(bytes);
      else {
        this.#host.consumed(this, bytes.length);
        if (!this.#isDiscarded) this.#reader?.data(bytes);
      }
    }
    this.#reportEnd();
  }

  /** Closes the stream without sending RST_STREAM. */
  close(): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    const unreadBytes = this.#unreadChunks.reduce((sum, bytes) => sum + bytes.length, 0);
    if (unreadBytes > 0) this.#host.consumed(this, unreadBytes);
    this.#unreadChunks = [];
    this.#sendQueue = [];
    // V8 keeps a Map's outgrown tables until the next major collection, and with them closed
    // streams. Through its reader, each would move a whole call to the old generation.
    this.#reader = undefined;
    this.#host.removeStream(this);
    this.#reportDrained();
    const listeners = this.#closeListeners;
    this.#closeListeners = [];
    for (const listener of listeners) listener();
  }

  sendHeaders(headers: OutgoingHttpHeaders, isLast: boolean): void {
    if (this.#isClosed || this.#hasResponseEnded) return;
    this.#host.writer.headers(this.id, headers, isLast);
    if (isLast) this.#end();
  }

  data(bytes: Buffer): boolean {
    if (this.#isClosed || this.#hasResponseEnded) return true;
    this.#sendQueue.push(bytes);
    this.#queuedBytes += bytes.length;
    this.send();
    return this.#queuedBytes < highWaterMark;
  }

  drained(): Promise<void> {
    if (this.#isClosed || this.#queuedBytes < highWaterMark) return Promise.resolve();
    return new Promise((resolve) => this.#drainListeners.push(resolve));
  }

  trailers(headers: OutgoingHttpHeaders): void {
    this.#trailers = headers;
    this.send();
  }

  sendUnary(head: OutgoingHttpHeaders, bytes: Buffer, trailers: OutgoingHttpHeaders): void {
    if (this.#isClosed || this.#hasResponseEnded) return;
    const { writer } = this.#host;
    if (bytes.length <= writer.sendCapacity(this)) {
      writer.unaryResponse(this, head, bytes, trailers);
      this.#end();
      return;
    }
    this.sendHeaders(head, false);
    this.data(bytes);
    this.trailers(trailers);
  }

  reset(code: number): void {
    if (this.#isClosed) return;
    this.#host.writer.reset(this.id, code);
    this.close();
  }

  /** Sends as much pending data as flow control and the socket allow. */
  send(): void {
    if (this.#isClosed || this.#hasResponseEnded) return;
    const { writer } = this.#host;
    while (this.#sendQueue.length > 0) {
      const first = this.#sendQueue[0] as Buffer;
      const size = Math.min(first.length, writer.sendCapacity(this));
      if (size === 0 && first.length > 0) break;
      writer.data(this, size === first.length ? first : first.subarray(0, size));
      this.#queuedBytes -= size;
      if (size === first.length) this.#sendQueue.shift();
      else this.#sendQueue[0] = first.subarray(size);
    }
    if (this.#sendQueue.length > 0) writer.enqueue(this);
    else if (this.#trailers !== undefined) {
      writer.headers(this.id, this.#trailers, true);
      this.#end();
    }
    if (this.#queuedBytes < highWaterMark) this.#reportDrained();
  }

  /**
   * Ends the response. Resets the stream unless the client half-closes in this event loop
   * iteration.
   */
  #end(): void {
    this.#hasResponseEnded = true;
    if (this.#isHalfClosed) {
      this.close();
      return;
    }
    setImmediate(() => {
      if (this.#isHalfClosed) this.close();
      else this.reset(errorCodes.noError);
    });
  }

  #isBlocked(): boolean {
    return this.#isPaused || (this.#reader === undefined && !this.#isDiscarded);
  }

  #deliver(): void {
    while (this.#unreadChunks.length > 0 && !this.#isBlocked()) {
      const bytes = this.#unreadChunks.shift() as Buffer;
      this.#host.consumed(this, bytes.length);
      if (!this.#isDiscarded) this.#reader?.data(bytes);
    }
    this.#reportEnd();
  }

  #reportEnd(): void {
    if (!this.#isHalfClosed || this.#isEndReported || this.#unreadChunks.length > 0) return;
    if (this.#reader === undefined && !this.#isDiscarded) return;
    this.#isEndReported = true;
    if (this.#hasResponseEnded) this.close();
    else this.#reader?.end();
  }

  #reportDrained(): void {
    if (this.#drainListeners.length === 0) return;
    const listeners = this.#drainListeners;
    this.#drainListeners = [];
    for (const listener of listeners) listener();
  }
}
