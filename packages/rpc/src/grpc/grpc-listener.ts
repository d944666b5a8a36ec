import type { IncomingHttpHeaders, OutgoingHttpHeaders, ServerHttp2Stream } from "node:http2";
import type { Duplex } from "node:stream";
import type { TLSSocket } from "node:tls";
import type { Clock } from "@leaderlab/clock";
import { createRealClock } from "@leaderlab/clock/real";
import { errorCodes } from "../http2/frames.ts";
import { Http2Connection } from "../http2/http2-connection.ts";
import type { Endpoint } from "../routing/handler.ts";
import type { Router } from "../routing/router.ts";
import { RpcError } from "../routing/status.ts";
import type { CallStream } from "./call-stream.ts";
import { clientOf, isTls } from "./grpc-connection.ts";
import { type ConnectionContext, deadlineExceeded, Exchange } from "./grpc-exchange.ts";
import { GrpcReply, refuseHeaders } from "./grpc-reply.ts";
import { type GrpcRequest, readGrpcRequest } from "./grpc-request.ts";
import { serveStreaming } from "./grpc-streaming.ts";
import { serveUnary } from "./grpc-unary.ts";
import { type KeepaliveOptions, keepAlive } from "./keepalive.ts";
import { NodeCallStream } from "./node-call-stream.ts";
import { openNodeHttp2 } from "./node-http2.ts";
import { PingPolicy, type PingPolicyOptions } from "./ping-policy.ts";

export interface GrpcListenerOptions {
  /** The largest request message in bytes; a larger one is refused with RESOURCE_EXHAUSTED. Default 4 MiB. */
  readonly maxRequestBytes?: number;
  /**
   * How much of a request message is read before the router's guards have let its call pass. Default: all of it, like
   * grpc-go for calls that do not stream.
   */
  readonly maxUngatedBytes?: number;
  /** The maximum number of open calls of one connection; further ones are refused. Default: no limit. */
  readonly maxConcurrentStreams?: number;
  /** Default: clients may ping as often as they like. */
  readonly pings?: PingPolicyOptions;
  /** Default: silent clients are not pinged. */
  readonly keepalive?: KeepaliveOptions;
  /**
   * Answers HTTP/2 requests other than gRPC on TLS connections, like a Go server with grpc-go behind net/http. Default:
   * grpc-go's own transport, which refuses them with 415, as it does on plain connections.
   */
  readonly http?: BehindHttp;
  /** For clients' deadlines and the time between pings. Default: the machine's clock, which clients use, too. */
  readonly clock?: Pick<Clock, "now" | "setTimer">;
}

/** The HTTP handlers in front of a gRPC server. */
export interface BehindHttp {
  /** Headers of every response, also of gRPC, to a request with these headers. */
  headers(request: IncomingHttpHeaders): OutgoingHttpHeaders;
  /** Answers a request that is not gRPC. */
  serve(
    stream: ServerHttp2Stream,
    headers: IncomingHttpHeaders,
    rawHeaders: readonly string[],
  ): void;
}

/** Answers gRPC on connections that it is given; accepting and decrypting them happens elsewhere. */
export interface GrpcListener {
  accept(connection: Duplex): void;
  /**
   * Asks clients to leave by a GOAWAY, lets open calls finish for `graceMs`, then cuts the rest. Resolves when every
   * connection has ended.
   */
  drain(graceMs: number): Promise<void>;
  /** Cuts every connection. */
  destroy(): void;
}

/** The largest headers of a call. Mirrors: grpc-go defaultServerMaxHeaderListSize. */
const maxHeaderBytes = 16 * 1024 * 1024;
/** How much a client may send per call, and in total, before it has to wait: like Go's HTTP/2 server. */
const windowBytes = 1024 * 1024;

/**
 * A listener for the router's endpoints: on our own HTTP/2, which behaves like grpc-go's own transport, or on Node's
 * for connections where gRPC is behind HTTP.
 */
export function createGrpcListener(
  router: Router,
  options: GrpcListenerOptions = {},
): GrpcListener {
  const { clock = createRealClock(), maxRequestBytes = 4 * 1024 * 1024 } = options;
  const served = new Map(router.endpoints.map((endpoint) => [endpoint.method.path, endpoint]));
  const parts: ServedParts = { ...options, clock, maxRequestBytes, router, served };
  const connections = new Set<Closable>();
  let onLastClose: (() => void) | undefined;
  const begin = (connection: Duplex) => {
    const { http } = options;
    const onClose = () => {
      connections.delete(opened);
      if (connections.size === 0) onLastClose?.();
    };
    const opened: Closable =
      http !== undefined && isTls(connection)
        ? serveBehindHttp(connection, http, { ...parts, onClose })
        : serveNative(connection, { ...parts, onClose });
    connections.add(opened);
  };
  const destroy = () => {
    for (const connection of [...connections]) connection.destroy();
  };
  return {
    accept: begin,
    async drain(graceMs) {
      if (connections.size === 0) return;
      const closed = new Promise<void>((resolve) => {
        onLastClose = resolve;
      });
      for (const connection of [...connections]) connection.drain();
      const timer = clock.setTimer(graceMs, destroy);
      await closed;
      timer.cancel();
    },
    destroy,
  };
}

/** A connection that can be closed. */
interface Closable {
  drain(): void;
  destroy(): void;
}

interface ServedParts extends GrpcListenerOptions {
  readonly clock: Pick<Clock, "now" | "setTimer">;
  readonly maxRequestBytes: number;
  readonly router: Router;
  /** By path. */
  readonly served: ReadonlyMap<string, Endpoint>;
}

type ConnectionParts = ServedParts & { readonly onClose: () => void };

/** Serves like grpc-go's own transport. */
function serveNative(transport: Duplex, parts: ConnectionParts): Closable {
  const { router, clock, served, maxRequestBytes, maxConcurrentStreams, onClose } = parts;
  const strikes = parts.pings && new PingPolicy(parts.pings);
  const onSend = () => strikes?.forgive();
  const shared: ConnectionContext = {
    router,
    clock,
    maxRequestBytes,
    maxUngatedBytes: parts.maxUngatedBytes,
    client: clientOf(transport),
    style: { onSend },
  };
  const connection = new Http2Connection(transport, {
    windowBytes,
    maxHeaderBytes,
    ...(maxConcurrentStreams !== undefined && { maxConcurrentStreams }),
    clock,
    onSend,
    onCall: (stream, headers, rawHeaders) =>
      startCall(stream, { headers, rawHeaders }, served, shared),
    onPing() {
      if (strikes?.isTooMany(clock.now(), connection.openStreams > 0) === true) {
        connection.closeWithError(errorCodes.enhanceYourCalm, "too_many_pings");
      }
    },
    onClose() {
      stopAsking?.();
      onClose();
    },
  });
  const stopAsking = parts.keepalive && keepAlive(connection, transport, parts.keepalive, clock);
  return connection;
}

/** Serves like a grpc-go server behind net/http: whatever comes over HTTP/2, gRPC or not. */
function serveBehindHttp(
  transport: TLSSocket,
  http: BehindHttp,
  { router, clock, served, maxRequestBytes, maxConcurrentStreams, onClose }: ConnectionParts,
): Closable {
  const client = clientOf(transport);
  const common = { router, clock, maxRequestBytes, client };
  const options = {
    clock,
    windowBytes,
    ...(maxConcurrentStreams !== undefined && { maxConcurrentStreams }),
  };
  return openNodeHttp2(transport, options, {
    onStream(stream, headers, rawHeaders) {
      if (!String(headers["content-type"]).includes("application/grpc")) {
        stream.on("error", () => {});
        http.serve(stream, headers, rawHeaders);
        return;
      }
      const style = { headers: http.headers(headers) };
      const received = { headers: asNetHttp(headers), rawHeaders };
      startCall(new NodeCallStream(stream), received, served, { ...common, style });
    },
    onClose,
  });
}

/** Headers as net/http passes them to grpc-go: without the query of the path, and without an empty timeout. */
function asNetHttp(headers: IncomingHttpHeaders): IncomingHttpHeaders {
  const { ":path": path = "", "grpc-timeout": timeout, ...others } = headers;
  if (!path.includes("?") && timeout !== "") return headers;
  const [plainPath = ""] = path.split("?");
  return { ...others, ":path": plainPath, ...(timeout && { "grpc-timeout": timeout }) };
}

interface ReceivedHeaders {
  readonly headers: IncomingHttpHeaders;
  readonly rawHeaders: readonly string[];
}

/** The results of parsing headers; a client's calls often share the same ones. */
const knownRequests = new WeakMap<IncomingHttpHeaders, ReturnType<typeof readGrpcRequest>>();

function requestOf(headers: IncomingHttpHeaders, rawHeaders: readonly string[]) {
  const known = knownRequests.get(headers);
  if (known !== undefined) return known;
  const request = readGrpcRequest(headers, rawHeaders);
  knownRequests.set(headers, request);
  return request;
}

/** Starts to answer a call. Mirrors: grpc-go server.handleStream. */
function startCall(
  stream: CallStream,
  { headers, rawHeaders }: ReceivedHeaders,
  served: ReadonlyMap<string, Endpoint>,
  shared: ConnectionContext,
): void {
  const { router, style } = shared;
  const request = requestOf(headers, rawHeaders);
  if ("error" in request) {
    stream.discard();
    refuseHeaders(stream, request, style);
    return;
  }
  const path = headers[":path"] ?? "";
  const endpoint = served.get(path);
  if (endpoint === undefined) router.view?.onUnknown?.("method", path);
  const error = refusalOf(request) ?? (endpoint === undefined && router.refuseUnknown(path));
  if (error || endpoint === undefined) {
    stream.discard();
    new GrpcReply(stream, { ...request, encoding: "" }, style).finish(error || undefined);
    return;
  }
  const exchange = new Exchange(shared, { stream, rawHeaders, request, endpoint });
  if (endpoint.method.kind === "unary") serveUnary(exchange);
  else serveStreaming(exchange);
}

/** Checks that need no method. */
function refusalOf({ timeoutMs, encoding }: GrpcRequest): RpcError | undefined {
  if (timeoutMs !== undefined && timeoutMs < shortestTimeoutMs) return deadlineExceeded();
  if (encoding === "" || encoding === "identity" || encoding === "gzip") return undefined;
  const text = `grpc: Decompressor is not installed for grpc-encoding "${encoding}"`;
  return new RpcError("UNIMPLEMENTED", text);
}

/** A timeout that has already passed. */
const shortestTimeoutMs = 1e-3;
