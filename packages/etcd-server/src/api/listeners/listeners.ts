import {
  type Accept,
  createGrpcListener,
  createHttpListener,
  createJsonGateway,
  type GrpcListenerOptions,
  type MuxTls,
  type PortMux,
  type Router,
  startPortMux,
} from "@leaderlab/rpc";
import { describeError, type Log, silentLog } from "../../common/log.ts";
import { type AccessRules, defaultAccessRules, originHeaders } from "../http/access-control.ts";
import type { HttpHandler } from "../http/exchange.ts";
import { etcdDialect } from "../http/gateway-endpoint.ts";
import { createHttpEndpoints } from "../http/http-endpoints.ts";
import { createMonitoringEndpoints } from "../http/monitoring-endpoints.ts";
import { etcdWebSockets } from "../http/web-sockets.ts";
import type { Freezer } from "./freezer.ts";
import { logRejected } from "./log-rejected.ts";

/** An address to listen on. */
export interface ListenAddress {
  /** An IP address or `localhost`; absent with `socketPath`. */
  readonly host?: string;
  /** 0: the system chooses. */
  readonly port?: number;
  /** A unix socket instead of a port. */
  readonly socketPath?: string;
  readonly tls?: MuxTls;
  /** With `tls`: also accept connections without TLS. */
  readonly alsoPlain?: boolean;
  /** Default: everything that etcd serves to clients. "metrics": the monitoring endpoints, over HTTP only. */
  readonly serves?: ServedTraffic;
}

/** What is served on an address. */
export type ServedTraffic = "grpc+http" | "grpc" | "http" | "metrics";

export interface ListenersOptions {
  readonly listen?: readonly ListenAddress[];
  readonly host?: string;
  readonly port?: number;
  readonly maxRequestBytes?: number;
  readonly maxConcurrentStreams?: number;
  /** How long a gRPC connection may be silent before it is pinged; default: never. */
  readonly keepaliveIntervalMs?: number;
  readonly keepaliveTimeoutMs?: number;
  /** A gRPC client that pings more often is disconnected; default: no limit. */
  readonly minPingIntervalMs?: number;
  readonly hasGateway?: boolean;
  /** Which HTTP requests are allowed; default: all. */
  readonly access?: AccessRules;
  readonly log?: Log;
}

/** The open ports of a server. */
export interface Listeners {
  /** Closes the ports and cuts every connection; with `graceMs` as `StopOptions` says. */
  stop(graceMs?: number): Promise<void>;
}

/** etcd's default limit for a request. */
export const defaultMaxRequestBytes = 1.5 * 1024 * 1024;

/**
 * The allowance for gRPC's framing and metadata on top of etcd's request limit. Mirrors: etcd embed grpcOverheadBytes.
 */
const grpcOverheadBytes = 512 * 1024;

/** What is served on every address, and the addresses. */
export interface ServedParts {
  readonly router: Router;
  /** HTTP endpoints beside the gateway, by path. */
  readonly handlers: ReadonlyMap<string, HttpHandler>;
  /** Each address is added when it is open. */
  readonly endpoints: string[];
  /** See `HttpEndpointsOptions`; default: never. */
  readonly namesUsers?: () => boolean;
  /** Clients can connect, and get no answer until then; only monitoring addresses answer at once. */
  readonly untilReady?: Promise<void> | undefined;
  /** Holds clients while the process is frozen; default: it never is. */
  readonly freezer?: Freezer | undefined;
}

/**
 * Serves a router over gRPC, JSON and etcd's HTTP endpoints on every address. Rejects with Node's error when one is not
 * available; then nothing stays open.
 */
export async function startListeners(
  { router, handlers, endpoints, namesUsers, ...gate }: ServedParts,
  options: ListenersOptions,
): Promise<Listeners> {
  const { log = silentLog, maxRequestBytes = defaultMaxRequestBytes } = options;
  const { hasGateway = true, access = defaultAccessRules } = options;
  const maxMessageBytes = maxRequestBytes + grpcOverheadBytes;
  const dialect = { ...etcdDialect, maxMessageBytes };
  const gateway = hasGateway ? createJsonGateway(router, dialect) : undefined;
  const answer = createHttpEndpoints({
    gateway,
    access,
    ...(namesUsers && { namesUsers }),
    handlers,
  });
  const onFault = (error: unknown) =>
    log("error", "an HTTP request failed", { error: describeError(error) });
  const answerOrHold = gate.freezer?.answering(answer) ?? answer;
  const http = createHttpListener(
    answerOrHold,
    onFault,
    gateway && etcdWebSockets(gateway, access),
  );
  const metrics = createHttpListener(createMonitoringEndpoints(handlers), onFault);
  const grpcOptions = grpcOptionsOf(options, maxMessageBytes);
  const grpcAlone = createGrpcListener(router, grpcOptions);
  const grpc = createGrpcListener(router, {
    ...grpcOptions,
    http: { headers: (request) => originHeaders(request, access), serve: http.serve },
  });
  const accepts = {
    grpc: gated(grpc.accept, "grpc", gate),
    grpcAlone: gated(grpcAlone.accept, "grpc", gate),
    http: gated(http.accept, "http", gate),
    metrics: metrics.accept,
  };
  const muxes: PortMux[] = [];
  const stop = async (graceMs?: number) => {
    for (const mux of muxes) mux.close();
    if (graceMs !== undefined) {
      await Promise.all([grpc.drain(graceMs), grpcAlone.drain(graceMs)]);
    }
    grpc.destroy();
    grpcAlone.destroy();
    await Promise.all(muxes.map((mux) => mux.stop()));
  };
  try {
    for (const place of placesOf(options)) {
      const mux = await startPortMux({
        ...place,
        ...acceptsOf(place, accepts),
        closesPlain: true,
        onTlsError: (error, peer, socket) => logRejected(log, { error, peer, socket }),
      });
      muxes.push(mux);
      if (place.serves !== "metrics") endpoints.push(endpointOf(place, mux));
    }
  } catch (error) {
    await stop();
    throw error;
  }
  return { stop };
}

function grpcOptionsOf(options: ListenersOptions, maxRequestBytes: number): GrpcListenerOptions {
  const { keepaliveIntervalMs, keepaliveTimeoutMs, minPingIntervalMs } = options;
  return {
    maxRequestBytes,
    ...(options.maxConcurrentStreams !== undefined && {
      maxConcurrentStreams: options.maxConcurrentStreams,
    }),
    ...(minPingIntervalMs !== undefined && { pings: { minIntervalMs: minPingIntervalMs } }),
    ...(keepaliveIntervalMs !== undefined &&
      keepaliveTimeoutMs !== undefined && {
        keepalive: { intervalMs: keepaliveIntervalMs, timeoutMs: keepaliveTimeoutMs },
      }),
  };
}

/** Connections wait until the server is ready, and while its process is frozen. */
function gated(
  accept: Accept,
  protocol: "grpc" | "http",
  { untilReady, freezer }: Pick<ServedParts, "untilReady" | "freezer">,
): Accept {
  const running = freezer?.accepting(accept, protocol) ?? accept;
  return untilReady === undefined
    ? running
    : (socket) => void untilReady.then(() => running(socket));
}

/** Rejects with Node's error when a port is taken. Nothing stays open. */
export async function requireFreePorts(options: ListenersOptions): Promise<void> {
  for (const { host, port } of placesOf(options)) {
    if (host !== undefined && port) await (await startPortMux({ host, port })).stop();
  }
}

const placesOf = ({ listen, host = "127.0.0.1", port = 0 }: ListenersOptions) =>
  listen ?? [{ host, port }];

/** The protocols of an address, and their handlers. */
function acceptsOf(
  { serves = "grpc+http" }: ListenAddress,
  accepts: Readonly<Record<"grpc" | "grpcAlone" | "http" | "metrics", Accept>>,
): { readonly grpc?: Accept; readonly http?: Accept } {
  if (serves === "metrics") return { http: accepts.metrics };
  if (serves === "grpc") return { grpc: accepts.grpcAlone };
  return { http: accepts.http, ...(serves !== "http" && { grpc: accepts.grpc }) };
}

function endpointOf(place: ListenAddress, mux: PortMux): string {
  const secure = place.tls !== undefined;
  if (place.socketPath !== undefined) return `${secure ? "unixs" : "unix"}://${mux.address}`;
  return `${secure ? "https" : "http"}://${mux.address}`;
}
