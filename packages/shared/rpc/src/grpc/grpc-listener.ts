import type { IncomingHttpHeaders, OutgoingHttpHeaders, ServerHttp2Stream } from "node:http2";
import type { Duplex } from "node:stream";
import type { TLSSocket } from "node:tls";
import type { Clock } from "@leaderlab/clock";
import { createRealClock } from "@leaderlab/clock/real";
import type { CallStream } from "../http2/call-stream.ts";
import { errorCodes } from "../http2/frames.ts";
import { Http2Connection } from "../http2/http2-connection.ts";
import type { Endpoint } from "../routing/handler.ts";
import type { Router } from "../routing/router.ts";
import { RpcError } from "../routing/status.ts";
import { clientOf, isTls } from "./grpc-connection.ts";
import { type ConnectionContext, Exchange } from "./grpc-exchange.ts";
import { GrpcReply, rejectHeaders } from "./grpc-reply.ts";
import { type GrpcRequest, readGrpcRequest } from "./grpc-request.ts";
import { serveStreaming } from "./grpc-streaming.ts";
import { deadlineExceeded } from "./grpc-timeout.ts";
import { serveUnary } from "./grpc-unary.ts";
import { type KeepaliveOptions, keepAlive } from "./keepalive.ts";
import { NodeCallStream } from "./node-call-stream.ts";
import { openNodeHttp2 } from "./node-http2.ts";
import { PingPolicy, type PingPolicyOptions } from "./ping-policy.ts";

export interface GrpcListenerOptions {
  /**
   * The maximum size of a request message. Larger ones fail with RESOURCE_EXHAUSTED. Default: 4
   * MiB.
   */
  readonly maxRequestBytes?: number;
  /**
   * The pre-authentication read limit: how many bytes of a request may be read before the router's
   * guards have accepted the call. By default the whole request is read first, as grpc-go does for
   * unary calls.
   */
  readonly maxUngatedBytes?: number;
  /** The maximum number of concurrent calls per connection. Default: unlimited. */
  readonly maxConcurrentStreams?: number;
  /** The keepalive enforcement policy. By default clients may ping as often as they like. */
  readonly pings?: PingPolicyOptions;
  /** Server-side keepalive. By default idle clients are not pinged. */
  readonly keepalive?: KeepaliveOptions;
  /**
   * Serves non-gRPC HTTP/2 requests on TLS connections, like a Go server that mounts grpc-go behind
   * net/http. Without it they get status 415, as they always do on plaintext connections.
   */
  readonly http?: BehindHttp;
  /**
   * The clock for call deadlines and ping intervals. Defaults to the real clock, which clients use
   * too.
   */
  readonly clock?: Pick<Clock, "now" | "setTimer">;
}

/** The HTTP handlers of a server that mounts gRPC behind an HTTP server, as etcd does under TLS. */
export interface BehindHttp {
  /** Returns the headers to add to every response to this request, including gRPC responses. */
  headers(request: IncomingHttpHeaders): OutgoingHttpHeaders;
  /** Serves a non-gRPC request. */
  serve(
    stream: ServerHttp2Stream,
    headers: IncomingHttpHeaders,
    rawHeaders: readonly string[],
  ): void;
}

/** Serves gRPC on connections that were accepted, and if necessary decrypted, elsewhere. */
export interface GrpcListener {
  accept(connection: Duplex): void;
  /**
   * Shuts down gracefully: sends GOAWAY, gives open calls `graceMs` to finish, then closes the
   * remaining connections. Resolves when all are closed.
   */
  drain(graceMs: number): Promise<void>;
  /** Closes every connection immediately. */
  destroy(): void;
}

/** The maximum size of a call's headers. Mirrors: grpc-go defaultServerMaxHeaderListSize. */
const maxHeaderBytes = 16 * 1024 * 1024;
/** The flow-control window of each stream and each connection, as in Go's HTTP/2 server. */
const windowBytes = 1024 * 1024;

/**
 * Creates a gRPC listener for the router's endpoints. It uses our own HTTP/2 server, which behaves
 * like grpc-go's transport, except for TLS connections with `options.http`, which use Node's.
 */
export function createGrpcListener(
  router: Router,
  options: GrpcListenerOptions = {},
): GrpcListener {
  const { clock = createRealClock(), maxRequestBytes = 4 * 1024 * 1024 } = options;
  const endpoints = new Map(router.endpoints.map((endpoint) => [endpoint.method.path, endpoint]));
  const context: ListenerContext = { ...options, clock, maxRequestBytes, router, endpoints };
  const connections = new Set<Closable>();
  let onLastClose: (() => void) | undefined;
  const acceptConnection = (connection: Duplex) => {
    const { http } = options;
    const onClose = () => {
      connections.delete(serverConnection);
      if (connections.size === 0) onLastClose?.();
    };
    const serverConnection: Closable =
      http !== undefined && isTls(connection)
        ? serveViaHttpServer(connection, http, { ...context, onClose })
        : serveNative(connection, { ...context, onClose });
    connections.add(serverConnection);
  };
  const destroy = () => {
    for (const connection of [...connections]) connection.destroy();
  };
  return {
    accept: acceptConnection,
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

interface Closable {
  drain(): void;
  destroy(): void;
}

interface ListenerContext extends GrpcListenerOptions {
  readonly clock: Pick<Clock, "now" | "setTimer">;
  readonly maxRequestBytes: number;
  readonly router: Router;
  /** Endpoints by method path. */
  readonly endpoints: ReadonlyMap<string, Endpoint>;
}

type ConnectionOptions = ListenerContext & { readonly onClose: () => void };

/** Serves a connection the way grpc-go's own transport does. */
function serveNative(transport: Duplex, context: ConnectionOptions): Closable {
  const { router, clock, endpoints, maxRequestBytes, maxConcurrentStreams, onClose } = context;
  const pingPolicy = context.pings && new PingPolicy(context.pings);
  const onSend = () => pingPolicy?.resetStrikes();
  const connectionContext: ConnectionContext = {
    router,
    clock,
    maxRequestBytes,
    maxPreAuthBytes: context.maxUngatedBytes,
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
      startCall(stream, { headers, rawHeaders }, endpoints, connectionContext),
    onPing() {
      if (pingPolicy?.recordPing(clock.now(), connection.openStreams > 0) === true) {
        connection.closeWithError(errorCodes.enhanceYourCalm, "too_many_pings");
      }
    },
    onClose() {
      stopKeepalive?.();
      onClose();
    },
  });
  const stopKeepalive =
    context.keepalive && keepAlive(connection, transport, context.keepalive, clock);
  return connection;
}

/** Serves a connection the way grpc-go behind net/http does, including non-gRPC requests. */
function serveViaHttpServer(
  transport: TLSSocket,
  http: BehindHttp,
  { router, clock, endpoints, maxRequestBytes, maxConcurrentStreams, onClose }: ConnectionOptions,
): Closable {
  const client = clientOf(transport);
  const baseContext = { router, clock, maxRequestBytes, client };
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
      const received = { headers: normalizeLikeNetHttp(headers), rawHeaders };
      startCall(new NodeCallStream(stream), received, endpoints, { ...baseContext, style });
    },
    onClose,
  });
}

/** Normalizes headers as net/http does for grpc-go: drops the query string and an empty timeout. */
function normalizeLikeNetHttp(headers: IncomingHttpHeaders): IncomingHttpHeaders {
  const { ":path": path = "", "grpc-timeout": timeout, ...otherHeaders } = headers;
  if (!path.includes("?") && timeout !== "") return headers;
  const [plainPath = ""] = path.split("?");
  return { ...otherHeaders, ":path": plainPath, ...(timeout && { "grpc-timeout": timeout }) };
}

interface ReceivedHeaders {
  readonly headers: IncomingHttpHeaders;
  readonly rawHeaders: readonly string[];
}

/** Caches parsed headers, because a client's calls often share the same header object. */
const requestCache = new WeakMap<IncomingHttpHeaders, ReturnType<typeof readGrpcRequest>>();

function parseRequestCached(headers: IncomingHttpHeaders, rawHeaders: readonly string[]) {
  const cached = requestCache.get(headers);
  if (cached !== undefined) return cached;
  const request = readGrpcRequest(headers, rawHeaders);
  requestCache.set(headers, request);
  return request;
}

/** Dispatches a new call. Mirrors: grpc-go server.handleStream. */
function startCall(
  stream: CallStream,
  { headers, rawHeaders }: ReceivedHeaders,
  endpoints: ReadonlyMap<string, Endpoint>,
  connectionContext: ConnectionContext,
): void {
  const { router, style } = connectionContext;
  const request = parseRequestCached(headers, rawHeaders);
  if ("error" in request) {
    stream.discard();
    rejectHeaders(stream, request, style);
    return;
  }
  const path = headers[":path"] ?? "";
  const endpoint = endpoints.get(path);
  if (endpoint === undefined) router.view?.onUnknown?.("method", path);
  const error = validateRequest(request) ?? (endpoint === undefined && router.refuseUnknown(path));
  if (error || endpoint === undefined) {
    stream.discard();
    new GrpcReply(stream, { ...request, encoding: "" }, style).finish(error || undefined);
    return;
  }
  const exchange = new Exchange(connectionContext, { stream, rawHeaders, request, endpoint });
  if (endpoint.method.kind === "unary") serveUnary(exchange);
  else serveStreaming(exchange);
}

/** Runs the checks that do not depend on the method, and returns the first error. */
function validateRequest({ timeoutMs, encoding }: GrpcRequest): RpcError | undefined {
  if (timeoutMs !== undefined && timeoutMs < minTimeoutMs) return deadlineExceeded();
  if (encoding === "" || encoding === "identity" || encoding === "gzip") return undefined;
  const text = `grpc: Decompressor is not installed for grpc-encoding "${encoding}"`;
  return new RpcError("UNIMPLEMENTED", text);
}

/** Timeouts below this have expired by the time they arrive. */
const minTimeoutMs = 1e-3;
