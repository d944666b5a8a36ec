import type { OutgoingHttpHeaders } from "node:http2";
import { gzipSync } from "node:zlib";
import type { CallStream } from "../http2/call-stream.ts";
import { errorCodes } from "../http2/frames.ts";
import { type RpcError, statusCodes } from "../routing/status.ts";
import { encodeGrpcMessage } from "./grpc-message.ts";
import type { GrpcRequest, HeaderError } from "./grpc-request.ts";
import { frameMessage } from "./message-reader.ts";
import { NodeCallStream } from "./node-call-stream.ts";

/**
 * Selects which Go server a reply imitates. By default it is grpc-go's own transport. If `headers`
 * is set, it is grpc-go behind net/http, like etcd under TLS. In that mode `headers` are sent
 * first, the status always goes in trailers, and invalid request headers get a plain-text error.
 */
export interface ReplyStyle {
  readonly headers?: OutgoingHttpHeaders;
  /** Called for each message and each status that is sent. */
  readonly onSend?: () => void;
}

/**
 * The values of the `trailer` header. Node sends one header per array element, but its types only
 * allow a string here.
 */
const announcedTrailers = [
  "Grpc-Status",
  "Grpc-Message",
  "Grpc-Status-Details-Bin",
] as unknown as string;
const plainHeaders: OutgoingHttpHeaders = { ":status": 200, "content-type": "application/grpc" };
const gzipHeaders: OutgoingHttpHeaders = { ...plainHeaders, "grpc-encoding": "gzip" };
const okTrailers = {
  native: { "grpc-status": "0", "grpc-message": "" },
  http: { "grpc-status": "0" },
};

/** The reply to one call: at most one set of headers, then messages, then exactly one status. */
export class GrpcReply {
  readonly #stream: CallStream;
  readonly #request: GrpcRequest;
  readonly #style: ReplyStyle;
  readonly #isGzip: boolean;
  #headersSent = false;
  #isFinished = false;

  constructor(stream: CallStream, request: GrpcRequest, style: ReplyStyle) {
    this.#stream = stream;
    this.#request = request;
    this.#style = style;
    this.#isGzip = request.encoding === "gzip";
  }

  /** Whether the status has been sent or the client has disconnected. */
  get isFinished(): boolean {
    return this.#isFinished || this.#stream.isClosed;
  }

  /** Sends a single message, followed by status OK. */
  sendUnary(message: Uint8Array): void {
    if (this.isFinished) return;
    this.#isFinished = true;
    this.#style.onSend?.();
    const trailers = this.#style.headers === undefined ? okTrailers.native : okTrailers.http;
    this.#stream.sendUnary(
      this.#responseHeaders(this.#isGzip),
      this.#frameMessage(message),
      trailers,
    );
  }

  /**
   * Sends a message. Returns false if the caller should wait for `drained`. Messages sent in the
   * same tick are batched.
   */
  send(message: Uint8Array): boolean {
    if (this.isFinished) return true;
    this.#style.onSend?.();
    if (!this.#headersSent) this.#sendHeaders();
    return this.#stream.data(this.#frameMessage(message));
  }

  /** Resolves when the send buffer has drained or the client has disconnected. */
  drained(): Promise<void> {
    return this.#stream.drained();
  }

  /** Sends the status, which is OK if there is no error. Later calls have no effect. */
  finish(error: RpcError | undefined): void {
    if (this.isFinished) return;
    this.#isFinished = true;
    this.#style.onSend?.();
    const { headers } = this.#style;
    const trailers = statusTrailers(error, headers !== undefined);
    if (headers === undefined && !this.#headersSent) {
      this.#stream.sendHeaders({ ...this.#responseHeaders(false), ...trailers }, true);
    } else {
      if (!this.#headersSent) this.#sendHeaders();
      this.#stream.trailers(trailers);
    }
  }

  /** Resets the stream, as grpc-go's own transport does when the deadline passes. */
  cancel(): void {
    if (this.isFinished) return;
    this.#isFinished = true;
    this.#stream.reset(errorCodes.cancel);
  }

  #sendHeaders(): void {
    this.#headersSent = true;
    this.#stream.sendHeaders(this.#responseHeaders(this.#isGzip), false);
  }

  #responseHeaders(isCompressed: boolean): OutgoingHttpHeaders {
    const { contentSubtype, contentType } = this.#request;
    const { headers } = this.#style;
    if (headers === undefined && contentSubtype === "") {
      return isCompressed ? gzipHeaders : plainHeaders;
    }
    return {
      ":status": 200,
      ...headers,
      "content-type": headers === undefined ? `application/grpc+${contentSubtype}` : contentType,
      ...(isCompressed && { "grpc-encoding": "gzip" }),
      ...(headers !== undefined && { trailer: announcedTrailers }),
    };
  }

  #frameMessage(message: Uint8Array): Buffer {
    return frameMessage(this.#isGzip ? gzipSync(message) : message, this.#isGzip);
  }
}

function statusTrailers(error: RpcError | undefined, isBehindHttp: boolean): OutgoingHttpHeaders {
  const ok = isBehindHttp ? okTrailers.http : okTrailers.native;
  if (error === undefined) return ok;
  const status = { "grpc-status": String(statusCodes[error.code]) };
  const message = { "grpc-message": encodeGrpcMessage(error.message) };
  return isBehindHttp ? { ...message, ...status } : { ...status, ...message };
}

/** Rejects a request whose headers are not valid for gRPC. */
export function rejectHeaders(
  stream: CallStream,
  { status, error }: HeaderError,
  { headers }: ReplyStyle,
): void {
  if (stream.isClosed) return;
  if (headers === undefined || !(stream instanceof NodeCallStream)) {
    const head = { ":status": status, "content-type": "application/grpc" };
    stream.sendHeaders({ ...head, ...statusTrailers(error, false) }, true);
    return;
  }
  const verb = /:method (".*") which/.exec(error.message)?.[1];
  const text = verb === undefined ? error.message : `invalid gRPC request method ${verb}`;
  const head = {
    ":status": status,
    ...headers,
    ...(status === 405 && { allow: "POST" }),
    "content-type": "text/plain; charset=utf-8",
    "x-content-type-options": "nosniff",
    "content-length": Buffer.byteLength(text) + 1,
  };
  stream.sendText(head, `${text}\n`);
}
