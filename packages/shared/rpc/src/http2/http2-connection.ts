import type { IncomingHttpHeaders } from "node:http2";
import type { Duplex } from "node:stream";
import type { Clock, Timer } from "@leaderlab/clock";
import { type Frame, FrameReader, withoutPadding } from "./frame-reader.ts";
import { FrameWriter } from "./frame-writer.ts";
import {
  ConnectionError,
  defaultWindowBytes,
  errorCodes,
  flags,
  frameOf,
  frameTypes,
  maxStreamId,
  maxWindowBytes,
  settingIds,
  uint32,
} from "./frames.ts";
import { HeaderReader } from "./header-reader.ts";
import { Http2Stream, type ReceiveWindow, type StreamHost } from "./http2-stream.ts";
import { buildServerPreface } from "./server-preface.ts";
import { validateFrame } from "./validate-frame.ts";

/** Options for `Http2Connection`. */
export interface Http2ConnectionOptions {
  /** The flow-control window of each stream and of the connection. */
  readonly windowBytes: number;
  /** The maximum size of a header list, including HPACK's per-header overhead. */
  readonly maxHeaderBytes: number;
  /** Default: no limit. */
  readonly maxConcurrentStreams?: number;
  readonly clock: Pick<Clock, "setTimer">;
  /** Called when the client opens a stream. */
  readonly onCall: (
    stream: Http2Stream,
    headers: IncomingHttpHeaders,
    rawHeaders: readonly string[],
  ) => void;
  readonly onPing: () => void;
  /** Called when a HEADERS or DATA frame is sent. */
  readonly onSend: () => void;
  readonly onClose: () => void;
}

/** How long a new client may take to send its SETTINGS. Mirrors: grpc-go ConnectionTimeout. */
const handshakeTimeoutMs = 120_000;
/**
 * How long to keep a connection open after a GOAWAY with an error. Closing it with unread data
 * would send a TCP reset before the client has read the error. Mirrors: grpc-go NewServerTransport.
 */
const lingerMs = 1000;
/** The debug data in the GOAWAY of a graceful shutdown. Mirrors: grpc-go Server.GracefulStop. */
const gracefulStopText = "graceful_stop";
/**
 * The ping sent after that GOAWAY. Its ack proves that the client has read the GOAWAY. Mirrors:
 * grpc-go goAwayPing.
 */
const goAwayPing = Buffer.from([1, 6, 1, 8, 0, 3, 3, 9]);
/** Reading from a client pauses while more than this much output is queued for it. */
const maxQueuedBytes = 256 * 1024;

/**
 * The server side of a plaintext HTTP/2 connection. It implements what gRPC needs, so no server
 * push or priorities. Like grpc-go, it accepts any `:authority`.
 */
export class Http2Connection implements StreamHost {
  readonly writer: FrameWriter;
  readonly #transport: Duplex;
  readonly #options: Http2ConnectionOptions;
  readonly #frameReader = new FrameReader();
  readonly #headerReader: HeaderReader;
  #streams = new Map<number, Http2Stream>();
  #lastStreamId = 0;
  /**
   * The ID of the only stream with frames in the current socket read. It is 0 before the first such
   * frame, and undefined if the read has frames for several streams.
   */
  #onlyStreamId: number | undefined = 0;
  /** The initial window of new streams. */
  #initialWindow = defaultWindowBytes;
  readonly #window: ReceiveWindow = { inFlight: 0, consumed: 0 };
  #hasSettings = false;
  /** Whether the first GOAWAY of a graceful shutdown has been sent. */
  #goAwaySent = false;
  /** Whether new calls are ignored. */
  #isDraining = false;
  /** Set after a GOAWAY with an error, when nothing more is sent. */
  #lingerTimer: Timer | undefined;
  #isClosed = false;

  constructor(transport: Duplex, options: Http2ConnectionOptions) {
    this.#transport = transport;
    this.#options = options;
    this.#headerReader = new HeaderReader(options.maxHeaderBytes);
    this.writer = new FrameWriter(transport, options.clock, {
      onSend: options.onSend,
      onWritten: () => this.#resumeReading(),
    });
    this.writer.write(buildServerPreface(options));
    const timer = options.clock.setTimer(handshakeTimeoutMs, () => {
      if (!this.#hasSettings) this.destroy();
    });
    transport.on("data", (bytes: Buffer) => this.writer.batch(() => this.#onData(bytes)));
    // Like grpc-go, treat a half-closed connection as disconnected.
    transport.on("end", () => this.destroy());
    transport.on("error", () => this.destroy());
    transport.on("close", () => {
      timer.cancel();
      this.destroy();
    });
  }

  get isSingleStreamRead(): boolean {
    return this.#onlyStreamId !== undefined && this.#frameReader.isEmpty;
  }

  get openStreams(): number {
    return this.#streams.size;
  }

  /** Sends a keepalive ping. */
  ping(): void {
    this.writer.write(frameOf({ type: frameTypes.ping, stream: 0 }, Buffer.alloc(8)));
  }

  /**
   * Starts a graceful shutdown: sends GOAWAY, and closes once the open calls have finished. Calls
   * that the client started before it saw the GOAWAY are still served. Mirrors: grpc-go
   * http2Server.Drain.
   */
  drain(): void {
    if (this.#isClosed) return;
    if (this.#lingerTimer !== undefined) {
      this.destroy();
      return;
    }
    this.#goAwaySent = true;
    this.#sendGoaway(errorCodes.noError, gracefulStopText, maxStreamId);
    this.writer.write(frameOf({ type: frameTypes.ping, stream: 0 }, goAwayPing));
    this.writer.flush();
  }

  /** Sends the final GOAWAY once the client has read the first. New streams are then ignored. */
  #endDrain(): void {
    if (this.#isDraining) return;
    this.#isDraining = true;
    this.#sendGoaway(errorCodes.noError, gracefulStopText);
    this.#endIfIdle();
  }

  /**
   * Sends a GOAWAY with an error and stops writing. The connection closes when the client closes
   * it, or after `lingerMs`.
   */
  closeWithError(code: number, text: string): void {
    if (this.#isClosed || this.#lingerTimer !== undefined) return;
    this.#isDraining = true;
    this.#sendGoaway(code, text);
    this.writer.flush();
    this.writer.close();
    this.#lingerTimer = this.#options.clock.setTimer(lingerMs, () => this.destroy());
  }

  destroy(): void {
    this.#transport.destroy();
    this.#cleanUp();
  }

  consumed(stream: Http2Stream, bytes: number): void {
    const updateThreshold = this.#options.windowBytes / 2;
    this.#window.consumed += bytes;
    stream.window.consumed += bytes;
    if (this.#window.consumed >= updateThreshold)
      this.writer.windowUpdate(0, releaseWindow(this.#window));
    if (stream.window.consumed < updateThreshold || stream.isHalfClosed || stream.isClosed) return;
    this.writer.windowUpdate(stream.id, releaseWindow(stream.window));
  }

  removeStream(stream: Http2Stream): void {
    this.#streams.delete(stream.id);
    // Once a Map is in V8's old generation, so is every table that it allocates while it churns.
    if (this.#streams.size === 0) this.#streams = new Map();
    this.writer.removeStream(stream);
    this.#endIfIdle();
  }

  #onData(bytes: Buffer): void {
    try {
      this.#frameReader.push(bytes);
      this.#onlyStreamId = 0;
      for (
        let frame = this.#frameReader.next();
        frame !== undefined;
        frame = this.#frameReader.next()
      ) {
        if (this.#isClosed) return;
        this.#receive(frame);
      }
    } catch (error) {
      if (!(error instanceof ConnectionError)) throw error;
      this.writer.flush();
      this.destroy();
    }
    if (this.writer.queuedBytes > maxQueuedBytes) this.#transport.pause();
  }

  #resumeReading(): void {
    if (this.#transport.isPaused() && this.writer.queuedBytes <= maxQueuedBytes) {
      this.#transport.resume();
    }
  }

  #receive(frame: Frame): void {
    const { type } = frame;
    if (!this.#hasSettings && type !== frameTypes.settings) {
      throw new ConnectionError("the first frame must be SETTINGS");
    }
    if (this.#headerReader.expectsContinuation && type !== frameTypes.continuation) {
      throw new ConnectionError("expected a CONTINUATION frame");
    }
    validateFrame(frame);
    if (frame.stream !== 0 && frame.stream !== this.#onlyStreamId) {
      this.#onlyStreamId = this.#onlyStreamId === 0 ? frame.stream : undefined;
    }
    switch (type) {
      case frameTypes.data:
        this.#receiveData(frame);
        break;
      case frameTypes.headers:
      case frameTypes.continuation:
        this.#receiveHeaders(frame);
        break;
      case frameTypes.reset:
        this.#streams.get(frame.stream)?.close();
        break;
      case frameTypes.settings:
        this.#receiveSettings(frame);
        break;
      case frameTypes.ping:
        this.#receivePing(frame);
        break;
      case frameTypes.windowUpdate:
        this.#receiveWindowUpdate(frame);
        break;
      default:
    }
  }

  #receiveData(frame: Frame): void {
    const { stream: id, payload } = frame;
    const size = payload.length;
    this.#window.inFlight += size;
    if (this.#window.inFlight > this.#options.windowBytes) {
      throw new ConnectionError("flow-control window exceeded");
    }
    const bytes = withoutPadding(frame);
    const stream = this.#streams.get(id);
    const code =
      stream === undefined || stream.isHalfClosed
        ? errorCodes.streamClosed
        : stream.window.inFlight + size > this.#options.windowBytes && errorCodes.flowControl;
    if (stream === undefined || code !== false) {
      this.#window.consumed += size;
      if (size > 0) this.writer.windowUpdate(0, releaseWindow(this.#window));
      stream?.reset(code || errorCodes.noError);
      return;
    }
    stream.receive(bytes, size, (frame.flag & flags.endStream) !== 0);
  }

  #receiveHeaders(frame: Frame): void {
    const headerBlock = this.#headerReader.push(frame);
    if (headerBlock === undefined) return;
    const { stream: id, isLast } = headerBlock;
    if (headerBlock.errorCode !== undefined) {
      this.#reset(id, headerBlock.errorCode);
      return;
    }
    // This also rejects client trailers, which grpc-go does not support.
    if (id % 2 !== 1 || id <= this.#lastStreamId) {
      const frameText = this.#headerReader.describeLast(id);
      const reason = `received an illegal stream id: ${id}. headers frame: ${frameText}`;
      this.closeWithError(errorCodes.protocol, reason);
      return;
    }
    this.#lastStreamId = id;
    if (this.#isDraining) return;
    const { maxConcurrentStreams = Number.POSITIVE_INFINITY, onCall } = this.#options;
    if (this.#streams.size >= maxConcurrentStreams) {
      this.writer.reset(id, errorCodes.refusedStream);
      return;
    }
    const stream = new Http2Stream(id, this.#initialWindow, this);
    this.#streams.set(id, stream);
    onCall(stream, headerBlock.headers, headerBlock.raw);
    if (isLast) stream.receive(Buffer.alloc(0), 0, true);
  }

  #reset(id: number, code: number): void {
    const stream = this.#streams.get(id);
    if (stream === undefined) this.writer.reset(id, code);
    else stream.reset(code);
  }

  #receiveSettings({ flag, payload }: Frame): void {
    this.#hasSettings = true;
    const isAck = (flag & flags.ack) !== 0;
    if (isAck ? payload.length > 0 : payload.length % 6 !== 0) {
      throw new ConnectionError("invalid SETTINGS length");
    }
    if (isAck) return;
    for (let at = 0; at < payload.length; at += 6) {
      this.#applySetting(payload.readUInt16BE(at), payload.readUInt32BE(at + 2));
    }
    this.writer.write(
      frameOf({ type: frameTypes.settings, flag: flags.ack, stream: 0 }, Buffer.alloc(0)),
    );
    for (const stream of [...this.#streams.values()]) stream.send();
  }

  #applySetting(id: number, value: number): void {
    if (id === settingIds.headerTableSize) this.writer.limitTable(value);
    if (id !== settingIds.initialWindowSize) return;
    if (value > maxWindowBytes) throw new ConnectionError("initial window size too large");
    for (const stream of this.#streams.values()) stream.sendWindow += value - this.#initialWindow;
    this.#initialWindow = value;
  }

  #receivePing({ flag, payload }: Frame): void {
    if ((flag & flags.ack) !== 0) {
      if (this.#goAwaySent && payload.equals(goAwayPing)) this.#endDrain();
      return;
    }
    this.writer.pong(payload);
    this.#options.onPing();
  }

  #receiveWindowUpdate({ stream: id, payload }: Frame): void {
    const bytes = payload.readUInt32BE(0) & maxWindowBytes;
    if (id === 0) {
      if (bytes === 0) throw new ConnectionError("window increment of 0");
      this.writer.window += bytes;
      this.writer.sendWaiting();
      return;
    }
    if (bytes === 0) {
      this.#reset(id, errorCodes.protocol);
      return;
    }
    const stream = this.#streams.get(id);
    if (stream === undefined) return;
    stream.sendWindow += bytes;
    stream.send();
  }

  #sendGoaway(code: number, text: string, lastStreamId = this.#lastStreamId): void {
    const payload = Buffer.concat([uint32(lastStreamId), uint32(code), Buffer.from(text)]);
    this.writer.write(frameOf({ type: frameTypes.goAway, stream: 0 }, payload));
  }

  #endIfIdle(): void {
    if (!this.#isDraining || this.#lingerTimer !== undefined) return;
    if (this.#streams.size > 0 || this.#isClosed) return;
    this.writer.flush();
    this.#transport.end();
  }

  #cleanUp(): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    this.#lingerTimer?.cancel();
    this.writer.close();
    for (const stream of [...this.#streams.values()]) stream.close();
    this.#options.onClose();
  }
}

/** Releases the consumed part of a window, and returns its size for a WINDOW_UPDATE. */
function releaseWindow(window: ReceiveWindow): number {
  const { consumed } = window;
  window.inFlight -= consumed;
  window.consumed = 0;
  return consumed;
}
