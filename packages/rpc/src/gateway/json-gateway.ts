import { settle } from "@leaderlab/clock";
import type { HttpBinding } from "@leaderlab/proto";
import { deadlineExceeded, parseGrpcTimeout } from "../grpc/grpc-timeout.ts";
import { JsonStreamSplitter } from "../json/json-stream-splitter.ts";
import type { JsonReadOptions } from "../json/proto-json-read.ts";
import { type JsonStyle, protoJsonPieces } from "../json/proto-json-write.ts";
import type { Endpoint } from "../routing/handler.ts";
import { canceled } from "../routing/interceptor.ts";
import type { Router } from "../routing/router.ts";
import { httpStatus, RpcError, statusCodes, toRpcError } from "../routing/status.ts";
import { readGatewayRequest } from "./gateway-request.ts";
import type { GatewayRequest, GatewayResponse } from "./http-exchange.ts";
import { type PathPattern, pathOf, pathPattern, queryOf } from "./http-rule.ts";
import { JsonCall } from "./json-call.ts";

/** The differences in JSON between products that use the same gateway library. */
export interface JsonDialect {
  /** For responses of unary calls. */
  readonly unary: JsonStyle;
  /** For each line of a stream. */
  readonly stream: JsonStyle;
  /** See JsonReadOptions. */
  readonly ignoreUnknown: boolean;
  readonly errorSpace: JsonReadOptions["errorSpace"];
  /** Whether error bodies contain `"details":[]`. */
  readonly errorDetails: boolean;
  /** The largest request body in bytes; a larger one is refused with RESOURCE_EXHAUSTED. */
  readonly maxBodyBytes: number;
  /**
   * The largest request message in bytes, as encoded by gRPC; a larger one is refused as the gRPC server behind a
   * gateway does. Default: only the body is limited.
   */
  readonly maxMessageBytes?: number;
  /** The metadata key for a request header (a lower-case name), or undefined for one that is not forwarded. */
  readonly metadataKey: (header: string) => string | undefined;
  /** Sets the timer of a request with a Grpc-Timeout; if absent, the header has no effect. */
  readonly setTimer?: (delayMs: number, callback: () => void) => { cancel(): void };
}

/** Answers a request and returns true, or returns false for an unknown path. */
export type JsonGateway = (request: GatewayRequest, response: GatewayResponse) => boolean;

interface Route {
  readonly binding: HttpBinding;
  readonly pattern: PathPattern;
  readonly endpoint: Endpoint;
}

function routesOf(endpoint: Endpoint): Route[] {
  const { bindings } = endpoint.method;
  return bindings.map((binding) => ({ binding, pattern: pathPattern(binding), endpoint }));
}

/** Serves the router's endpoints as JSON over HTTP/1.1, by their bindings. Mirrors: grpc-gateway v2. */
export function createJsonGateway(router: Router, dialect: JsonDialect): JsonGateway {
  let routes: readonly Route[] | undefined;
  return (request, response) => {
    // Not before there is a request: most clients speak gRPC only, and patterns take their part of a server's start.
    routes ??= router.endpoints.flatMap(routesOf);
    const path = pathOf(request.url ?? "/");
    const onPath = routes.filter((route) => route.pattern.matches(path));
    const route = onPath.find((candidate) => candidate.binding.verb === request.method);
    if (route === undefined) {
      router.view?.onUnknown?.("route", `${request.method} ${path}`);
      if (onPath.length === 0) return false;
      sendError(response, new RpcError("UNIMPLEMENTED", "Method Not Allowed"), dialect);
    } else {
      void answer({ router, dialect, route, path, request, response });
    }
    return true;
  };
}

/** The error body of a gateway, also for unknown paths: `NOT_FOUND` "Not Found". */
export function sendError(response: GatewayResponse, error: RpcError, dialect: JsonDialect): void {
  const body = errorBody(error, dialect, dialect.unary.separator);
  response.removeHeader("Connection");
  response.writeHead(httpStatus[error.code], {
    "Content-Type": "application/json",
    "Content-Length": Buffer.byteLength(body),
  });
  response.end(response.req.method === "HEAD" ? undefined : body);
}

interface Exchange {
  readonly router: Router;
  readonly dialect: JsonDialect;
  readonly route: Route;
  readonly path: string;
  readonly request: GatewayRequest;
  readonly response: GatewayResponse;
}

/** Answers one request. Never rejects. */
async function answer(exchange: Exchange): Promise<void> {
  const { router, dialect, route, request, response } = exchange;
  const { endpoint } = route;
  const { method } = endpoint;
  const call = new JsonCall(method, request, response, dialect.metadataKey);
  let isRead = false;
  let timer: { cancel(): void } | undefined;
  try {
    timer = startTimeout(exchange, call);
    if (method.kind === "bidi") {
      isRead = true;
      const requests = readRequests(exchange);
      await sendStream(exchange, router.answerBidi(endpoint, requests, call), call.signal);
    } else if (method.kind === "clientStream") {
      const requests = readRequests(exchange);
      await sendMessage(
        exchange,
        await router.answerClientStream(endpoint, requests, call),
        call.signal,
      );
    } else {
      const decoded = await readRequest(exchange);
      isRead = true;
      if (method.kind === "unary") {
        await sendMessage(exchange, await router.answerUnary(endpoint, decoded, call), call.signal);
      } else {
        await sendStream(exchange, router.answerServerStream(endpoint, decoded, call), call.signal);
      }
    }
    if (call.isOverdue && !response.writableEnded) throw deadlineExceeded();
  } catch (thrown) {
    const error = call.isOverdue ? deadlineExceeded() : toRpcError(thrown);
    if (response.destroyed) return;
    const streams = method.kind === "serverStream" || method.kind === "bidi";
    // Of a long message the client has a part, and no way to learn of the error but its end.
    if (!streams && response.headersSent) response.destroy();
    else if (isRead && streams) endStream(response, error, dialect);
    else sendError(response, error, dialect);
  } finally {
    timer?.cancel();
  }
}

/** Starts the client's timeout; throws when it has already passed or is invalid. */
function startTimeout({ request, dialect }: Exchange, call: JsonCall) {
  const { setTimer } = dialect;
  const timeoutMs = setTimer && parseGrpcTimeout(String(request.headers["grpc-timeout"] ?? ""));
  if (setTimer === undefined || timeoutMs === undefined) return undefined;
  if (timeoutMs >= 1) return setTimer(Math.min(timeoutMs, longestTimerMs), () => call.expire());
  call.expire();
  throw deadlineExceeded();
}

/** The longest delay of a system timer; some 24 days. */
const longestTimerMs = 2 ** 31 - 1;

async function readRequest(exchange: Exchange): Promise<unknown> {
  const { dialect, route, request } = exchange;
  const { hasBody } = route.binding;
  const body = hasBody ? await readBody(request, dialect.maxBodyBytes) : undefined;
  return requestOf(exchange, body);
}

/**
 * Each JSON value of a body as it arrives. An invalid one ends them silently, as in grpc-gateway, which then sends the
 * server that no request follows.
 */
async function* readRequests(exchange: Exchange): AsyncIterable<unknown> {
  const { request, dialect } = exchange;
  const splitter = new JsonStreamSplitter();
  const values = async function* () {
    for await (const chunk of chunksOf(request)) {
      yield* splitter.push(chunk);
      if (splitter.waitingBytes > dialect.maxBodyBytes) throw bodyTooLarge(dialect.maxBodyBytes);
    }
    const last = splitter.finish();
    if (last !== undefined) yield last;
  };
  for await (const value of values()) {
    try {
      yield requestOf(exchange, value);
    } catch (error) {
      if (error instanceof RpcError && error.code === "INVALID_ARGUMENT") return;
      throw error;
    }
  }
}

function requestOf(exchange: Exchange, body: Buffer | undefined): unknown {
  const { router, dialect, route, path, request } = exchange;
  const { endpoint, pattern } = route;
  const { maxMessageBytes } = dialect;
  const message = readGatewayRequest({
    endpoint,
    pattern,
    path,
    query: queryOf(request.url ?? ""),
    body,
    options: { ...dialect, ...router.view },
    ...(maxMessageBytes !== undefined && { maxMessageBytes }),
  });
  return endpoint.method.decodeRequest(message);
}

async function readBody(request: GatewayRequest, maxBytes: number): Promise<Buffer> {
  const chunks: Buffer[] = [];
  let size = 0;
  for await (const chunk of chunksOf(request)) {
    size += chunk.length;
    if (size > maxBytes) {
      throw bodyTooLarge(maxBytes);
    }
    chunks.push(chunk);
  }
  return Buffer.concat(chunks);
}

/** The chunks of a body; if it breaks off, the client is gone. */
async function* chunksOf(request: GatewayRequest): AsyncIterable<Buffer> {
  try {
    yield* request;
  } catch {
    throw canceled();
  }
}

function bodyTooLarge(maxBytes: number): RpcError {
  return new RpcError("RESOURCE_EXHAUSTED", `request body larger than max (${maxBytes} bytes)`);
}

/** Go's net/http sends the length of a body that fits its buffer; a longer one is chunked. */
const maxBufferedBytes = 2048;

async function sendMessage(
  { router, dialect, route, response }: Exchange,
  message: unknown,
  signal: AbortSignal,
): Promise<void> {
  const { responseType } = route.endpoint.method;
  const style = { ...dialect.unary, ...router.view };
  const pieces = protoJsonPieces(message as object, responseType, style);
  response.removeHeader("Connection");
  const rest = await writePieces(response, pieces, signal);
  const bytes = Buffer.byteLength(rest);
  if (!response.headersSent) {
    response.writeHead(200, {
      ...successHeaders,
      ...(bytes <= maxBufferedBytes && { "Content-Length": bytes }),
    });
  }
  response.end(rest);
}

const successHeaders = {
  "Content-Type": "application/json",
  "Grpc-Metadata-Content-Type": "application/grpc",
};

/** How much text is collected before it is sent. */
const maxWaitingText = 64 * 1024;

/**
 * Sends long text no faster than the client reads it, with a turn of the event loop between its parts, and returns what
 * is left of it: most often all.
 */
async function writePieces(
  response: GatewayResponse,
  pieces: Iterable<() => string>,
  signal: AbortSignal,
): Promise<string> {
  const left = pieces[Symbol.iterator]();
  for (;;) {
    const text = collectText(left);
    if (typeof text === "string") return text;
    if (!response.headersSent) response.writeHead(200, successHeaders);
    if (response.write(text)) await settle();
    else await drained(response, signal);
    if (signal.aborted) return "";
  }
}

/** The next pieces as one. Long text is a Buffer: while the client is slow, it waits outside of V8's heap. */
function collectText(pieces: Iterator<() => string>): string | Buffer {
  let text = "";
  for (let next = pieces.next(); !next.done; next = pieces.next()) {
    text += next.value();
    if (text.length >= maxWaitingText) return Buffer.from(text);
  }
  return text;
}

/** One `{"result":…}` line per message, no faster than the client reads them. */
async function sendStream(
  { router, dialect, route, response }: Exchange,
  messages: AsyncIterable<unknown>,
  signal: AbortSignal,
): Promise<void> {
  const { responseType } = route.endpoint.method;
  const style = { ...dialect.stream, ...router.view };
  for await (const message of messages) {
    if (signal.aborted) return;
    startStream(response);
    const pieces = protoJsonPieces(message as object, responseType, style);
    const rest = await writePieces(response, resultLine(pieces), signal);
    if (signal.aborted) return;
    if (!response.write(rest)) await drained(response, signal);
  }
  if (signal.aborted) return;
  // An empty stream has no Connection header either.
  if (!response.headersSent) response.removeHeader("Connection");
  response.end();
}

function* resultLine(pieces: Iterable<() => string>): Iterable<() => string> {
  yield () => '{"result":';
  for (const piece of pieces) yield () => escapeHtml(piece());
  yield () => "}\n";
}

function startStream(response: GatewayResponse): void {
  if (response.headersSent) return;
  response.removeHeader("Connection");
  response.writeHead(200, successHeaders);
  response.flushHeaders();
}

/** A stream's error is its last line; if nothing was sent before, it also decides the status. */
function endStream(response: GatewayResponse, error: RpcError, dialect: JsonDialect): void {
  if (!response.headersSent) {
    response.removeHeader("Connection");
    response.writeHead(httpStatus[error.code], { "Content-Type": "application/json" });
  }
  response.end(`{"error":${escapeHtml(errorBody(error, dialect, dialect.stream.separator))}}\n`);
}

/** Waits until the client has taken what was written, or is gone. */
function drained(response: GatewayResponse, signal: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    const done = () => {
      response.off("drain", done);
      signal.removeEventListener("abort", done);
      resolve();
    };
    if (signal.aborted) return resolve();
    response.once("drain", done);
    signal.addEventListener("abort", done);
  });
}

function errorBody(error: RpcError, dialect: JsonDialect, separator: string): string {
  const members = [
    `"code":${statusCodes[error.code]}`,
    `"message":${JSON.stringify(error.message)}`,
  ];
  if (dialect.errorDetails) members.push('"details":[]');
  return `{${members.join(separator)}}`;
}

/** Lines of a stream pass through Go's encoding/json again, which escapes these three characters. */
function escapeHtml(json: string): string {
  return json.replace(/[<>&]/g, (character) => `\\u00${character.charCodeAt(0).toString(16)}`);
}
