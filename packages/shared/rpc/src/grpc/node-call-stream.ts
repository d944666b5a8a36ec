import {
  constants,
  type OutgoingHttpHeaders,
  type ServerHttp2Stream,
  type ServerStreamResponseOptions,
} from "node:http2";
import type { CallStream, StreamReader } from "../http2/call-stream.ts";

/**
 * Omits the Date header, as grpc-go behind net/http does. Node supports this option, but its types
 * lack it.
 */
const withoutDate: ServerStreamResponseOptions & { readonly sendDate: boolean } = {
  sendDate: false,
};

/** Implements `CallStream` on Node's HTTP/2 server, which serves TLS connections. */
export class NodeCallStream implements CallStream {
  /** Always false, because Node does not expose socket reads. */
  readonly isOnlyStreamInRead = false;
  readonly #stream: ServerHttp2Stream;
  #trailers: OutgoingHttpHeaders | undefined;
  #isCorked = false;

  constructor(stream: ServerHttp2Stream) {
    this.#stream = stream;
    stream.on("error", () => {});
  }

  get isClosed(): boolean {
    // After RST_STREAM with NO_ERROR, Node closes the stream but destroys it only once it is read.
    return this.#stream.destroyed || this.#stream.closed;
  }

  get isPaused(): boolean {
    return this.#stream.isPaused();
  }

  read(reader: StreamReader): void {
    this.#stream.on("data", (chunk: Buffer) => reader.data(chunk));
    this.#stream.once("end", () => reader.end());
  }

  discard(): void {
    this.#stream.resume();
  }

  pause(): void {
    this.#stream.pause();
  }

  resume(): void {
    this.#stream.resume();
  }

  onClose(listener: () => void): void {
    this.#stream.once("close", listener);
  }

  sendHeaders(headers: OutgoingHttpHeaders, isLast: boolean): void {
    const stream = this.#stream;
    if (isLast) {
      stream.respond(headers, { ...withoutDate, endStream: true });
      resetIfUnfinished(stream);
      return;
    }
    stream.respond(headers, { ...withoutDate, waitForTrailers: true });
    stream.once("wantTrailers", () => {
      if (this.isClosed || this.#trailers === undefined) return;
      stream.sendTrailers(this.#trailers);
      resetIfUnfinished(stream);
    });
  }

  /** Corks the stream, so that data written in the same tick is sent together. */
  data(bytes: Buffer): boolean {
    if (!this.#isCorked) {
      this.#isCorked = true;
      this.#stream.cork();
      process.nextTick(() => {
        this.#isCorked = false;
        this.#stream.uncork();
      });
    }
    return this.#stream.write(bytes);
  }

  drained(): Promise<void> {
    const stream = this.#stream;
    return new Promise((resolve) => {
      const done = () => {
        stream.off("drain", done);
        stream.off("close", done);
        resolve();
      };
      if (stream.destroyed || !stream.writableNeedDrain) return resolve();
      stream.once("drain", done);
      stream.once("close", done);
    });
  }

  trailers(headers: OutgoingHttpHeaders): void {
    this.#trailers = headers;
    this.#stream.end();
  }

  sendUnary(head: OutgoingHttpHeaders, bytes: Buffer, trailers: OutgoingHttpHeaders): void {
    this.sendHeaders(head, false);
    this.#trailers = trailers;
    this.#stream.end(bytes);
  }

  reset(code: number): void {
    this.#stream.close(code);
  }

  /** Sends a non-gRPC response with a text body. */
  sendText(headers: OutgoingHttpHeaders, text: string): void {
    this.#stream.respond(headers);
    this.#stream.end(text);
    resetIfUnfinished(this.#stream);
  }
}

/** Resets the stream if the client is still sending. */
function resetIfUnfinished(stream: ServerHttp2Stream): void {
  if (stream.readableEnded) return;
  setImmediate(() => {
    if (!stream.readableEnded && !stream.destroyed) stream.close(constants.NGHTTP2_NO_ERROR);
  });
}
