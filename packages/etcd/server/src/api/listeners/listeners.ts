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
import { type AccessRules, corsHeaders, defaultAccessRules } from "../http/access-control.ts";
import type { HttpHandler } from "../http/exchange.ts";
import { etcdDialect } from "../http/gateway-endpoint.ts";
import { createHttpEndpoints } from "../http/http-endpoints.ts";
import { createMonitoringEndpoints } from "../http/monitoring-endpoints.ts";
import { etcdWebSockets } from "../http/web-sockets.ts";
import type { Freezer } from "./freezer.ts";
import { logRejected } from "./log-rejected.ts";

/** An address to listen on. */
export interface ListenAddress {
  /** An IP address or `localhost`. Omit it when using `socketPath`. */
  readonly host?: string;
  /** The TCP port. 0 picks a free one. */
  readonly port?: number;
  /** A Unix socket to listen on instead of a port. */
  readonly socketPath?: string;
  readonly tls?: MuxTls;
  /** Accepts plaintext connections on the same port as `tls`. */
  readonly alsoPlain?: boolean;
  /** The traffic to serve. Default: "grpc+http". "metrics" serves only the monitoring endpoints. */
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
  /** How long a gRPC connection may be idle before the server pings it. Default: no pings. */
  readonly keepaliveIntervalMs?: number;
  readonly keepaliveTimeoutMs?: number;
  /** Disconnects a gRPC client that pings more often than this. Default: no limit. */
  readonly minPingIntervalMs?: number;
  readonly hasGateway?: boolean;
  /** Which HTTP requests are allowed. Default: all. */
  readonly access?: AccessRules;
  readonly log?: Log;
}

/** The open ports of a server. */
export interface Listeners {
  /**
   * Closes the ports and all connections. If `graceMs` is set, open calls get that long to finish.
   */
  stop(graceMs?: number): Promise<void>;
}

/** etcd's default limit for a request. */
export const defaultMaxRequestBytes = 1.5 * 1024 * 1024;

/**
 * The allowance for gRPC's framing and metadata on top of etcd's request limit. Mirrors: etcd embed grpcOverheadBytes.
 */
const grpcOverheadBytes = 512 * 1024;

/** The request handlers for all listeners, and the conditions that delay serving. */
export interface ListenerDeps {
  readonly router: Router;
  /** The HTTP endpoints other than the gateway, by path. */
  readonly handlers: ReadonlyMap<string, HttpHandler>;
  /** Receives each client endpoint's URL once it is listening. */
  readonly endpoints: string[];
  /** See `HttpEndpointsOptions`. */
  readonly usesCommonNameAuth?: () => boolean;
  /**
   * Until this resolves, client connections are accepted but not served. Metrics listeners are
   * exempt.
   */
  readonly untilReady?: Promise<void> | undefined;
  /** Suspends clients while the member is frozen. */
  readonly freezer?: Freezer | undefined;
}

/**
 * Serves gRPC, the JSON gateway and etcd's HTTP endpoints on every address. If one cannot be bound,
 * it closes the others and rejects with Node's error.
 */
export async function startListeners(
  { router, handlers, endpoints, usesCommonNameAuth, ...gate }: ListenerDeps,
  options: ListenersOptions,
): Promise<Listeners> {
  const { log = silentLog, maxRequestBytes = defaultMaxRequestBytes } = options;
  const { hasGateway = true, access = defaultAccessRules } = options;
  const maxMessageBytes = maxRequestBytes + grpcOverheadBytes;
  const dialect = { ...etcdDialect, maxMessageBytes };
  const gateway = hasGateway ? createJsonGateway(router, dialect) : undefined;
  const handleHttp = createHttpEndpoints({
    gateway,
    access,
    ...(usesCommonNameAuth && { usesCommonNameAuth }),
    handlers,
  });
  const onFault = (error: unknown) =>
    log("error", "an HTTP request failed", { error: describeError(error) });
  const gatedHttp = gate.freezer?.wrapHandler(handleHttp) ?? handleHttp;
  const http = createHttpListener(gatedHttp, onFault, gateway && etcdWebSockets(gateway, access));
  const metrics = createHttpListener(createMonitoringEndpoints(handlers), onFault);
  const grpcOptions = toGrpcOptions(options, maxMessageBytes);
  const grpcOnly = createGrpcListener(router, grpcOptions);
  const grpc = createGrpcListener(router, {
    ...grpcOptions,
    http: { headers: (request) => corsHeaders(request, access), serve: http.serve },
  });
  const acceptors = {
    grpc: gateAccept(grpc.accept, "grpc", gate),
    grpcOnly: gateAccept(grpcOnly.accept, "grpc", gate),
    http: gateAccept(http.accept, "http", gate),
    metrics: metrics.accept,
  };
  const muxes: PortMux[] = [];
  const stop = async (graceMs?: number) => {
    for (const mux of muxes) mux.close();
    if (graceMs !== undefined) {
      await Promise.all([grpc.drain(graceMs), grpcOnly.drain(graceMs)]);
    }
    grpc.destroy();
    grpcOnly.destroy();
    await Promise.all(muxes.map((mux) => mux.stop()));
  };
  try {
    for (const address of resolveAddresses(options)) {
      const mux = await startPortMux({
        ...address,
        ...selectHandlers(address, acceptors),
        closesPlain: true,
        onTlsError: (error, peer, socket) => logRejected(log, { error, peer, socket }),
      });
      muxes.push(mux);
      if (address.serves !== "metrics") endpoints.push(formatEndpoint(address, mux));
    }
  } catch (error) {
    await stop();
    throw error;
  }
  return { stop };
}

function toGrpcOptions(options: ListenersOptions, maxRequestBytes: number): GrpcListenerOptions {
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

/** Wraps `accept` so that connections wait until the server is ready and not frozen. */
function gateAccept(
  accept: Accept,
  protocol: "grpc" | "http",
  { untilReady, freezer }: Pick<ListenerDeps, "untilReady" | "freezer">,
): Accept {
  const whenUnfrozen = freezer?.wrapAccept(accept, protocol) ?? accept;
  return untilReady === undefined
    ? whenUnfrozen
    : (socket) => void untilReady.then(() => whenUnfrozen(socket));
}

/** Probes the configured ports, and rejects with Node's error if one is in use. */
export async function requireFreePorts(options: ListenersOptions): Promise<void> {
  for (const { host, port } of resolveAddresses(options)) {
    if (host !== undefined && port) await (await startPortMux({ host, port })).stop();
  }
}

const resolveAddresses = ({ listen, host = "127.0.0.1", port = 0 }: ListenersOptions) =>
  listen ?? [{ host, port }];

/** Selects the protocol handlers for an address. */
function selectHandlers(
  { serves = "grpc+http" }: ListenAddress,
  acceptors: Readonly<Record<"grpc" | "grpcOnly" | "http" | "metrics", Accept>>,
): { readonly grpc?: Accept; readonly http?: Accept } {
  if (serves === "metrics") return { http: acceptors.metrics };
  if (serves === "grpc") return { grpc: acceptors.grpcOnly };
  return { http: acceptors.http, ...(serves !== "http" && { grpc: acceptors.grpc }) };
}

function formatEndpoint(address: ListenAddress, mux: PortMux): string {
  const secure = address.tls !== undefined;
  if (address.socketPath !== undefined) return `${secure ? "unixs" : "unix"}://${mux.address}`;
  return `${secure ? "https" : "http"}://${mux.address}`;
}
