import {
  type AddressInfo,
  createServer,
  type ListenOptions,
  type Server,
  type Socket,
} from "node:net";
import {
  createServer as createTlsServer,
  type TLSSocket,
  type TlsOptions,
  type Server as TlsServer,
} from "node:tls";
import { plainHttpRefusal } from "./gateway/plain-http-refusal.ts";

/**
 * Takes over a connection once its protocol is known. The bytes read for detection are pushed back
 * first.
 */
export type Accept = (connection: Socket) => void;

export interface PortMuxOptions {
  /** The IP address or host name to bind. Undefined binds all interfaces. */
  readonly host?: string | undefined;
  /** The port to bind, or 0 for any free port. Ignored if `socketPath` is set. */
  readonly port?: number;
  /** Disables IPv4 when binding the IPv6 host `::`. */
  readonly ipv6Only?: boolean;
  /** Listens on this Unix socket instead of a port. */
  readonly socketPath?: string;
  /** Enables TLS. Plain HTTP requests then get the same 400 response as from a Go server. */
  readonly tls?: MuxTls;
  /** With `tls`, also accepts plaintext connections. */
  readonly alsoPlain?: boolean;
  /** With `tls`, closes plaintext connections without a response. */
  readonly closesPlain?: boolean;
  /** Serves HTTP/2 connections. Without it, the port only supports HTTP/1.1. */
  readonly grpc?: Accept;
  /** Serves HTTP/1.1 connections. Without it, the port only supports HTTP/2. */
  readonly http?: Accept;
  /** Called when a TLS handshake fails. The connection is then closed. */
  readonly onTlsError?: (error: Error, peer: string, socket: Socket | TLSSocket) => void;
}

/** Reported when a client sends plaintext to a TLS port. */
export class NoTlsRecordError extends Error {
  override readonly name = "NoTlsRecordError";
}

/** The TLS configuration of a port. */
export interface MuxTls
  extends Pick<
    TlsOptions,
    "key" | "cert" | "ca" | "requestCert" | "minVersion" | "maxVersion" | "ciphers"
  > {
  /** Set to false to disable ALPN, as on lnd's REST port. Default: true. */
  readonly alpn?: boolean;
  /**
   * Set to true if the key and certificate have already been validated, for example by another port
   * that uses them. Loading them is then deferred until the first connection.
   */
  readonly isProven?: boolean;
  /**
   * Called before each handshake. Returns a replacement key and certificate, or undefined to keep
   * the current ones. If it throws, the connection is closed.
   */
  readonly refresh?: () => Pick<TlsOptions, "key" | "cert"> | undefined;
  /**
   * Verifies a client after the handshake, in place of Node's own verification. Returning an error
   * closes the connection.
   */
  readonly refuse?: (socket: TLSSocket) => Error | undefined;
}

/** A listening port. */
export interface PortMux extends AsyncDisposable {
  readonly port: number;
  /** The bound address, such as `127.0.0.1:2379`, or the path of a Unix socket. */
  readonly address: string;
  /** Closes the port and destroys all open connections. */
  stop(): Promise<void>;
  /** Stops accepting connections, but leaves existing ones open. */
  close(): void;
}

/** How long a new connection may be idle before its protocol is detected. */
const detectionTimeoutMs = 120_000;
const http2Preface = Buffer.from("PRI * HTTP/2.0");
/**
 * The error for a client without ALPN on a gRPC-only port. Mirrors: grpc-go
 * credentials.tlsCreds.ServerHandshake.
 */
const missingAlpnMessage = "credentials: cannot check peer: missing selected ALPN property";
const emptyPemMessage = "tls: failed to find any PEM data in certificate or key input";
const tlsHandshakeByte = 0x16;

/**
 * Serves both HTTP/2 (gRPC) and HTTP/1.1 on one port. The protocol is detected from the first
 * bytes, or by ALPN under TLS.
 *
 * As with Go servers, a client that offers both protocols gets HTTP/2, so under TLS the HTTP/2
 * handler must serve every route. Rejects with Node's error, such as EADDRINUSE, if the port is
 * unavailable.
 */
export async function startPortMux(options: PortMuxOptions): Promise<PortMux> {
  const connections = new Set<Socket>();
  const track = (socket: Socket) => {
    connections.add(socket);
    socket.once("close", () => connections.delete(socket));
    socket.on("error", () => socket.destroy());
  };
  const dispatch =
    options.tls === undefined
      ? createPlaintextDispatcher(options)
      : createTlsDispatcher(options, options.tls);
  const server = createServer({ noDelay: true, pauseOnConnect: false }, (socket) => {
    track(socket);
    dispatch(socket);
  });
  await listen(server, options);
  const close = () => {
    if (server.listening) server.close();
  };
  const stop = async () => {
    const closed = new Promise<void>((resolve) => {
      if (server.listening) server.close(() => resolve());
      else resolve();
    });
    for (const socket of connections) socket.destroy();
    await closed;
  };
  return { ...boundAddress(server), close, stop, [Symbol.asyncDispose]: stop };
}

function listen(server: Server, options: PortMuxOptions): Promise<void> {
  const listenOptions: ListenOptions = options.socketPath
    ? { path: options.socketPath }
    : {
        port: options.port ?? 0,
        ...(options.host !== undefined && { host: options.host }),
        ...(options.ipv6Only !== undefined && { ipv6Only: options.ipv6Only }),
      };
  return new Promise((resolve, reject) => {
    server.once("error", reject);
    server.listen(listenOptions, () => {
      server.off("error", reject);
      server.on("error", () => {});
      resolve();
    });
  });
}

function boundAddress(server: Server): { port: number; address: string } {
  const bound = server.address();
  if (typeof bound === "string") return { port: 0, address: bound };
  const { address, port, family } = bound as AddressInfo;
  return { port, address: family === "IPv6" ? `[${address}]:${port}` : `${address}:${port}` };
}

function createPlaintextDispatcher(options: PortMuxOptions): Accept {
  return (socket) =>
    peek(socket, (peeked, unshift) => dispatchPlaintext(socket, peeked, unshift, options));
}

/**
 * Dispatches a plaintext connection by protocol. Returns false if more bytes are needed to decide.
 */
function dispatchPlaintext(
  socket: Socket,
  peeked: Buffer,
  unshift: () => void,
  { grpc, http }: PortMuxOptions,
): boolean {
  const isHttp2 = http2Preface
    .subarray(0, peeked.length)
    .equals(peeked.subarray(0, http2Preface.length));
  if (isHttp2 && peeked.length < http2Preface.length) return false;
  const accept = isHttp2 ? grpc : http;
  unshift();
  if (accept === undefined) socket.destroy();
  else accept(socket);
  return true;
}

function createTlsDispatcher(options: PortMuxOptions, tls: MuxTls): Accept {
  const { grpc, http, onTlsError } = options;
  const { refresh, refuse, isProven = false } = tls;
  const fail = (error: Error, socket: Socket) => {
    const { remoteAddress, remotePort } = socket;
    onTlsError?.(
      error,
      remoteAddress === undefined ? "" : `${remoteAddress}:${remotePort}`,
      socket,
    );
    socket.destroy();
  };
  const onSecureConnection = (socket: TLSSocket) => {
    socket.on("error", () => socket.destroy());
    const clientError = refuse?.(socket);
    if (clientError !== undefined) return fail(clientError, socket);
    const accept = socket.alpnProtocol === "h2" ? grpc : http;
    if (accept === undefined) fail(new Error(missingAlpnMessage), socket);
    else accept(socket);
  };
  const createTlsHandshaker = () =>
    createHandshaker(options, tls)
      .on("secureConnection", onSecureConnection)
      .on("tlsClientError", fail);
  // Node would accept an empty certificate and then fail every handshake.
  if (String(tls.cert) === "" || String(tls.key) === "") throw new Error(emptyPemMessage);
  let server = isProven ? undefined : createTlsHandshaker();
  const handshake = (socket: Socket) => {
    try {
      server ??= createTlsHandshaker();
      const replacement = refresh?.();
      if (replacement !== undefined)
        server.setSecureContext({ ...secureContextOptions(tls), ...replacement });
    } catch (error) {
      return fail(error as Error, socket);
    }
    server.emit("connection", socket);
  };
  return (socket) =>
    peek(socket, (peeked, unshift) => {
      if (peeked[0] === tlsHandshakeByte) {
        unshift();
        handshake(socket);
        return true;
      }
      if (options.alsoPlain === true) return dispatchPlaintext(socket, peeked, unshift, options);
      if (options.closesPlain === true) fail(new NoTlsRecordError("no TLS record"), socket);
      else
        socket.end(
          `HTTP/1.0 ${plainHttpRefusal.status} Bad Request\r\n\r\n${plainHttpRefusal.body}`,
        );
      return true;
    });
}

/** Returns the options for `setSecureContext`. */
function secureContextOptions({ alpn, isProven, refresh, refuse, ...keys }: MuxTls) {
  return { minVersion: "TLSv1.2", ...keys } as const;
}

/**
 * Creates a TLS server that performs handshakes on connections passed to it, without listening.
 * Throws if the key does not match the certificate.
 */
function createHandshaker(options: PortMuxOptions, tls: MuxTls): TlsServer {
  return createTlsServer({
    rejectUnauthorized: tls.requestCert === true && tls.refuse === undefined,
    ...secureContextOptions(tls),
    ...(tls.alpn !== false && {
      ALPNCallback: (hello: { protocols: string[] }) => chooseProtocol(hello.protocols, options),
    }),
  });
}

function chooseProtocol(offered: readonly string[], options: PortMuxOptions): string | undefined {
  if (options.grpc !== undefined && offered.includes("h2")) return "h2";
  return options.http !== undefined && offered.includes("http/1.1") ? "http/1.1" : undefined;
}

/**
 * Reads from the socket until `decide` returns true, which takes at most the length of the HTTP/2
 * preface. Closes the connection if it stays idle.
 */
function peek(socket: Socket, decide: (peeked: Buffer, unshift: () => void) => boolean): void {
  let peeked: Buffer = Buffer.alloc(0);
  socket.setTimeout(detectionTimeoutMs, () => socket.destroy());
  const onReadable = () => {
    const chunk = socket.read() as Buffer | null;
    if (chunk === null) return;
    peeked = peeked.length === 0 ? chunk : Buffer.concat([peeked, chunk]);
    const unshift = () => {
      socket.off("readable", onReadable);
      socket.setTimeout(0);
      socket.removeAllListeners("timeout");
      socket.unshift(peeked);
    };
    if (decide(peeked, unshift)) socket.off("readable", onReadable);
  };
  socket.on("readable", onReadable);
}
