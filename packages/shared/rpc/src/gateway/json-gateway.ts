import { settle } from "@leaderlab/clock";
import { BodyTooLargeError, readBody } from "@leaderlab/files/streams";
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
import { type PathPattern, parsePath, parseQueryString, pathPattern } from "./http-rule.ts";
import { JsonCall } from "./json-call.ts";

/** The ways in which the JSON gateways of etcd and lnd differ. */
export interface JsonDialect {
  /** The JSON format of unary responses. */
  readonly unary: JsonStyle;
  /** The JSON format of each line in a streaming response. */
  readonly stream: JsonStyle;
  /** Whether unknown request fields are ignored instead of rejected. */
  readonly ignoreUnknown: boolean;
  readonly errorSpace: JsonReadOptions["errorSpace"];
  /** Whether error bodies contain `"details":[]`. */
  readonly errorDetails: boolean;
  /** The maximum size of a request body. Larger ones fail with RESOURCE_EXHAUSTED. */
  readonly maxBodyBytes: number;
  /**
   * The maximum size of the protobuf-encoded request, which the gRPC server behind a real gateway
   * enforces. By default only the body is limited.
   */
  readonly maxMessageBytes?: number;
  /** Maps a lower-case header name to a metadata key, or to undefined if it is not forwarded. */
  readonly metadataKey: (header: string) => string | undefined;
  /** Schedules the deadline from a `Grpc-Timeout` header. Without it, the header is ignored. */
  readonly setTimer?: (delayMs: number, callback: () => void) => { cancel(): void };
}

/** Handles a request and returns true, or returns false if no route matches the path. */
export type JsonGateway = (request: GatewayRequest, response: GatewayResponse) => boolean;

interface Route {
  readonly binding: HttpBinding;
  readonly pattern: PathPattern;
  readonly endpoint: Endpoint;
}

function compileRoutes(endpoint: Endpoint): Route[] {
  const { bindings } = endpoint.method;
  return bindings.map((binding) => ({ binding, pattern: pathPattern(binding), endpoint }));
}

/**
 * Serves the router's endpoints as JSON over HTTP/1.1, at the routes given by their HTTP bindings.
 * Mirrors: grpc-gateway v2.
 */
export function createJsonGateway(router: Router, dialect: JsonDialect): JsonGateway {
  let routes: readonly Route[] | undefined;
  return (request, response) => {
    // Compile routes lazily: most clients only use gRPC, and compiling slows down startup.
    routes ??= router.endpoints.flatMap(compileRoutes);
    const path = parsePath(request.url ?? "/");
    const pathMatches = routes.filter((route) => route.pattern.matches(path));
    const route = pathMatches.find((candidate) => candidate.binding.verb === request.method);
    if (route === undefined) {
      router.view?.onUnknown?.("route", `${request.method} ${path}`);
      if (pathMatches.length === 0) return false;
      sendError(response, new RpcError("UNIMPLEMENTED", "Method Not Allowed"), dialect);
    } else {
      void handleRequest({ router, dialect, route, path, request, response });
    }
    return true;
  };
}

/** Sends an error in the gateway's JSON format. Also use it for unknown paths, with `NOT_FOUND`. */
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

/** Handles one request. Never rejects. */
async function handleRequest(exchange: Exchange): Promise<void> {
  const { router, dialect, route, request, response } = exchange;
  const { endpoint } = route;
  const { method } = endpoint;
  const call = new JsonCall(method, request, response, dialect.metadataKey);
  let hasReadRequest = false;
  let timer: { cancel(): void } | undefined;
  try {
    timer = startTimeout(exchange, call);
    if (method.kind === "bidi") {
      hasReadRequest = true;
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
      hasReadRequest = true;
      if (method.kind === "unary") {
        await sendMessage(exchange, await router.answerUnary(endpoint, decoded, call), call.signal);
      } else {
        await sendStream(exchange, router.answerServerStream(endpoint, decoded, call), call.signal);
      }
    }
    if (call.isExpired && !response.writableEnded) throw deadlineExceeded();
  } catch (thrown) {
    const error = call.isExpired ? deadlineExceeded() : toRpcError(thrown);
    if (response.destroyed) return;
    const isStreaming = method.kind === "serverStream" || method.kind === "bidi";
    // Part of the message has been sent, so closing the connection is the only way to signal the
    // error.
    if (!isStreaming && response.headersSent) response.destroy();
    else if (hasReadRequest && isStreaming) endStream(response, error, dialect);
    else sendError(response, error, dialect);
  } finally {
    timer?.cancel();
  }
}

/** Starts the timer for `Grpc-Timeout`. Throws if the timeout is invalid or has already expired. */
function startTimeout({ request, dialect }: Exchange, call: JsonCall) {
  const { setTimer } = dialect;
  const timeoutMs = setTimer && parseGrpcTimeout(String(request.headers["grpc-timeout"] ?? ""));
  if (setTimer === undefined || timeoutMs === undefined) return undefined;
  if (timeoutMs >= 1) return setTimer(Math.min(timeoutMs, maxTimerMs), () => call.expire());
  call.expire();
  throw deadlineExceeded();
}

/** The longest delay that Node's timers support, about 24 days. */
const maxTimerMs = 2 ** 31 - 1;

async function readRequest(exchange: Exchange): Promise<unknown> {
  const { dialect, route, request } = exchange;
  const { hasBody } = route.binding;
  const body = hasBody ? await readRequestBody(request, dialect.maxBodyBytes) : undefined;
  return decodeRequest(exchange, body);
}

/**
 * Yields each JSON value in the body as it arrives. An invalid value silently ends the request
 * stream, as in grpc-gateway, which then half-closes the gRPC call.
 */
async function* readRequests(exchange: Exchange): AsyncIterable<unknown> {
  const { request, dialect } = exchange;
  const splitter = new JsonStreamSplitter();
  const values = async function* () {
    for await (const chunk of readChunks(request)) {
      yield* splitter.push(chunk);
      if (splitter.bufferedBytes > dialect.maxBodyBytes) throw bodyTooLarge(dialect.maxBodyBytes);
    }
    const last = splitter.finish();
    if (last !== undefined) yield last;
  };
  for await (const value of values()) {
    try {
      yield decodeRequest(exchange, value);
    } catch (error) {
      if (error instanceof RpcError && error.code === "INVALID_ARGUMENT") return;
      throw error;
    }
  }
}

function decodeRequest(exchange: Exchange, body: Buffer | undefined): unknown {
  const { router, dialect, route, path, request } = exchange;
  const { endpoint, pattern } = route;
  const { maxMessageBytes } = dialect;
  const message = readGatewayRequest({
    endpoint,
    pattern,
    path,
    query: parseQueryString(request.url ?? ""),
    body,
    options: { ...dialect, ...router.view },
    ...(maxMessageBytes !== undefined && { maxMessageBytes }),
  });
  return endpoint.method.decodeRequest(message);
}

async function readRequestBody(request: GatewayRequest, maxBytes: number): Promise<Buffer> {
  try {
    return await readBody(request, maxBytes);
  } catch (error) {
    throw error instanceof BodyTooLargeError ? bodyTooLarge(maxBytes) : canceled();
  }
}

/** Yields the body's chunks, and reports a truncated body as a cancelled call. */
async function* readChunks(request: GatewayRequest): AsyncIterable<Buffer> {
  try {
    yield* request;
  } catch {
    throw canceled();
  }
}

function bodyTooLarge(maxBytes: number): RpcError {
  return new RpcError("RESOURCE_EXHAUSTED", `request body larger than max (${maxBytes} bytes)`);
}

/** Go's net/http sets Content-Length for bodies that fit this buffer, and chunks larger ones. */
const maxBufferedBytes = 2048;

async function sendMessage(
  { router, dialect, route, response }: Exchange,
  message: unknown,
  signal: AbortSignal,
): Promise<void> {
  const { responseType } = route.endpoint.method;
  const style = { ...dialect.unary, ...router.view };
  const fragments = protoJsonPieces(message as object, responseType, style);
  response.removeHeader("Connection");
  const rest = await writeFragments(response, fragments, signal);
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

/** The number of characters to buffer before writing to the response. */
const batchLength = 64 * 1024;

/**
 * Writes a long response in batches, respecting backpressure and yielding to the event loop.
 * Returns the unwritten remainder, which for most responses is the whole text.
 */
async function writeFragments(
  response: GatewayResponse,
  fragments: Iterable<() => string>,
  signal: AbortSignal,
): Promise<string> {
  const iterator = fragments[Symbol.iterator]();
  for (;;) {
    const text = nextBatch(iterator);
    if (typeof text === "string") return text;
    if (!response.headersSent) response.writeHead(200, successHeaders);
    if (response.write(text)) await settle();
    else await waitForDrain(response, signal);
    if (signal.aborted) return "";
  }
}

/**
 * Joins the next fragments into a batch. A full batch is returned as a Buffer, which keeps it off V8's
 * heap while a slow client reads. A string means that no fragments remain.
 */
function nextBatch(fragments: Iterator<() => string>): string | Buffer {
  let text = "";
  for (let next = fragments.next(); !next.done; next = fragments.next()) {
    text += next.value();
    if (text.length >= batchLength) return Buffer.from(text);
  }
  return text;
}

/** Sends one `{"result":…}` line per message, respecting backpressure. */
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
    const fragments = protoJsonPieces(message as object, responseType, style);
    const rest = await writeFragments(response, resultLine(fragments), signal);
    if (signal.aborted) return;
    if (!response.write(rest)) await waitForDrain(response, signal);
  }
  if (signal.aborted) return;
  // Omit the Connection header for an empty stream too.
  if (!response.headersSent) response.removeHeader("Connection");
  response.end();
}

function* resultLine(fragments: Iterable<() => string>): Iterable<() => string> {
  yield () => '{"result":';
  for (const fragment of fragments) yield () => escapeHtml(fragment());
  yield () => "}\n";
}

function startStream(response: GatewayResponse): void {
  if (response.headersSent) return;
  response.removeHeader("Connection");
  response.writeHead(200, successHeaders);
  response.flushHeaders();
}

/** Sends the error as the stream's last line. If no message was sent, also sets the HTTP status. */
function endStream(response: GatewayResponse, error: RpcError, dialect: JsonDialect): void {
  if (!response.headersSent) {
    response.removeHeader("Connection");
    response.writeHead(httpStatus[error.code], { "Content-Type": "application/json" });
  }
  response.end(`{"error":${escapeHtml(errorBody(error, dialect, dialect.stream.separator))}}\n`);
}

/** Waits until the response has drained or the client has disconnected. */
function waitForDrain(response: GatewayResponse, signal: AbortSignal): Promise<void> {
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

/**
 * Escapes `<`, `>` and `&`, as Go's encoding/json does when it re-encodes each line of a stream.
 */
function escapeHtml(json: string): string {
  return json.replace(/[<>&]/g, (character) => `\\u00${character.charCodeAt(0).toString(16)}`);
}
