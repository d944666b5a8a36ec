import type { OutgoingHttpHeaders } from "node:http2";

/** Receives what a client sends on a stream. */
export interface StreamReader {
  data(chunk: Buffer): void;
  /** Called when the client half-closes the stream. */
  end(): void;
}

/** The HTTP/2 stream of one call. Our own HTTP/2 server and Node's both implement it. */
export interface CallStream {
  /** Whether the stream has closed, for any reason. */
  readonly isClosed: boolean;
  readonly isPaused: boolean;
  /** Whether the current socket read contains frames for this stream only. */
  readonly isOnlyStreamInRead: boolean;
  /** Starts delivering the client's data to `reader`. */
  read(reader: StreamReader): void;
  /** Discards all further data from the client. */
  discard(): void;
  /** Stops reading, so that the client blocks once its flow-control window is used up. */
  pause(): void;
  resume(): void;
  /** Registers a listener that is called once, when the stream closes. */
  onClose(listener: () => void): void;
  /** Sends the response headers. `isLast` also ends the stream. */
  sendHeaders(headers: OutgoingHttpHeaders, isLast: boolean): void;
  /** Sends data after the headers. Returns false if the caller should wait for `drained`. */
  data(bytes: Buffer): boolean;
  /** Resolves when the send buffer has drained or the client has disconnected. */
  drained(): Promise<void>;
  /**
   * Sends trailers after any buffered data and ends the stream. Resets it if the client is still
   * sending.
   */
  trailers(headers: OutgoingHttpHeaders): void;
  /** Sends headers, data and trailers in one step. */
  sendUnary(head: OutgoingHttpHeaders, bytes: Buffer, trailers: OutgoingHttpHeaders): void;
  /** Resets the stream with an HTTP/2 error code. */
  reset(code: number): void;
}
