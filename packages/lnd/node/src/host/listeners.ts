import { type Clock, createRealClock } from "@leaderlab/clock";
import { goListenError } from "@leaderlab/golang";
import {
  createGrpcListener,
  createHttpListener,
  createWebSocketGateway,
  type GrpcListenerOptions,
  type HttpListener,
  type MuxTls,
  type PortMux,
  type Router,
  startPortMux,
} from "@leaderlab/rpc";
import { formatAddress, type ListenAddress } from "../config/listen-address.ts";
import { startupTexts } from "../errors/index.ts";
import type { Log } from "../log/log.ts";
import { allowOrigins } from "./allow-origins.ts";
import type { OpenPorts } from "./host-environment.ts";
import { createRestHandler } from "./rest-handler.ts";

/** The WebSocket protocol of lnd's REST proxy. */
const webSocketProtocol = {
  forwardedHeaders: ["origin", "referer", "grpc-metadata-macaroon"],
  protocolHeaders: ["grpc-metadata-macaroon"],
  requestStreams: [
    /^\/v1\/channels\/transaction-stream$/,
    /^\/v1\/channels\/acceptor$/,
    /^\/v2\/router\/htlcinterceptor$/,
    /^\/v1\/middleware$/,
  ],
  pingContent: "are you there?",
} as const;

function webSocketTimeouts({ wsPingIntervalMs, wsPongWaitMs, clock }: RestOptions) {
  return {
    pingIntervalMs: wsPingIntervalMs,
    pongWaitMs: wsPongWaitMs,
    setTimer: (delayMs: number, callback: () => void) => clock.setTimer(delayMs, callback),
  };
}

/** lnd accepts messages of up to 200 MiB. */
const maxMessageBytes = 200 * 1024 * 1024;

/** How much of a request is read before its macaroon has been checked. */
const maxPreAuthBytes = 64 * 1024;

export interface ListenersOptions extends Pick<GrpcListenerOptions, "keepalive" | "pings"> {
  readonly rpc: readonly ListenAddress[];
  readonly rest: readonly ListenAddress[];
  readonly tls: MuxTls;
  /** Whether REST uses TLS. False with `--no-rest-tls`. */
  readonly restTls: boolean;
  /** The origins that CORS allows, or `*` for any. */
  readonly corsOrigins: readonly string[];
  readonly wsPingIntervalMs: number;
  readonly wsPongWaitMs: number;
  /** How long a REST client may take to send its first headers. Default: 0, for no limit. */
  readonly httpHeaderTimeoutMs?: number;
  readonly clock: Pick<Clock, "setTimer">;
  readonly log: Log;
}

type RestOptions = Pick<
  ListenersOptions,
  "corsOrigins" | "wsPingIntervalMs" | "wsPongWaitMs" | "httpHeaderTimeoutMs" | "clock" | "log"
>;

/** Serves REST and its WebSocket proxy on connections that were accepted elsewhere. */
export function createRestListener(router: Router, options: RestOptions): HttpListener {
  const handle = createRestHandler(router);
  const { httpHeaderTimeoutMs: ms = 0 } = options;
  return createHttpListener(
    allowOrigins(handle, options.corsOrigins),
    (error) => options.log("ERR", "RPCS", `REST request failed: ${error}`),
    createWebSocketGateway({ ...webSocketProtocol, ...webSocketTimeouts(options), handle }),
    // A client's speed does not follow the lab's clock, which may run fast.
    ms > 0 ? { ms, clock: createRealClock() } : undefined,
  );
}

/** A port could not be opened. The message is the one that lnd prints. */
export class ListenError extends Error {
  override readonly name = "ListenError";
  /** The listen address that could not be bound, and the flag that set that address. */
  readonly place: { readonly address: string; readonly flag: "rpclisten" | "restlisten" };

  constructor(message: string, place: ListenError["place"]) {
    super(message);
    this.place = place;
  }
}

/**
 * Opens the node's ports. If one is unavailable, closes the others and rejects with a
 * `ListenError`.
 */
export async function startListeners(
  router: Router,
  options: ListenersOptions,
): Promise<OpenPorts> {
  const { tls, restTls, log } = options;
  const { keepalive, pings } = options;
  const grpc = createGrpcListener(router, {
    maxRequestBytes: maxMessageBytes,
    maxUngatedBytes: maxPreAuthBytes,
    ...(keepalive !== undefined && { keepalive }),
    ...(pings !== undefined && { pings }),
  });
  const http = createRestListener(router, options);
  const onTlsError = (error: Error, peer: string) =>
    log("DBG", "RPCS", `TLS handshake error from ${peer}: ${error.message}`);
  const rpcMuxes: PortMux[] = [];
  const restMuxes: PortMux[] = [];
  const stop = async () => {
    const restClosed = restMuxes.map((mux) => mux.stop());
    grpc.destroy();
    await Promise.all([...restClosed, ...rpcMuxes.map((mux) => mux.stop())]);
  };
  try {
    for (const listener of options.rpc) {
      const mux = startPortMux({ ...toMuxAddress(listener), tls, grpc: grpc.accept, onTlsError });
      rpcMuxes.push(await mux.catch((error) => throwListenError("rpclisten", listener, error)));
    }
    for (const listener of options.rest) {
      // An open gRPC listener has already validated the certificate and key.
      const isProven = rpcMuxes.length > 0;
      const security = restTls ? { tls: { ...tls, alpn: false, isProven } } : {};
      const mux = startPortMux({
        ...toMuxAddress(listener),
        ...security,
        http: http.accept,
        onTlsError,
      });
      restMuxes.push(await mux.catch((error) => throwListenError("restlisten", listener, error)));
    }
  } catch (error) {
    await stop();
    throw error;
  }
  return {
    rpcAddresses: rpcMuxes.map((mux) => mux.address),
    restAddresses: restMuxes.map((mux) => mux.address),
    stop,
  };
}

/** In lnd, an empty host means IPv6 only, like Go's "tcp6". */
function toMuxAddress(listener: ListenAddress) {
  if ("socketPath" in listener) return listener;
  if (listener.host === "") return { host: "::", ipv6Only: true, port: listener.port };
  return { host: listener.host, port: listener.port, ipv6Only: listener.family === 6 };
}

/** Returns whether OpenSSL rejected the certificate or key. */
export function isKeyPairError(error: unknown): error is Error {
  return /^ERR_(OSSL|SSL)_/.test((error as NodeJS.ErrnoException).code ?? "");
}

function throwListenError(
  flag: "rpclisten" | "restlisten",
  listener: ListenAddress,
  error: unknown,
): never {
  if (isKeyPairError(error)) throw error;
  const address = formatAddress(listener);
  const network = "family" in listener && listener.family === 6 ? "tcp6" : "tcp4";
  const reason = goListenError(`${network} ${address}`, error);
  const text =
    flag === "rpclisten" ? startupTexts.grpcPort(reason, address) : startupTexts.restPort(reason);
  throw new ListenError(text, { address, flag });
}
