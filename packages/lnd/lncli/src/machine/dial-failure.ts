import { getServers } from "node:dns";
import { lookup } from "node:dns/promises";
import { connect as connectTcp, isIP, type Socket } from "node:net";
import { connect as connectTls, type TLSSocket } from "node:tls";
import type { Clock } from "@leaderlab/clock";
import { goDialError, goErrorReason, goQuote, goTexts } from "@leaderlab/golang";
import type { ConnectionOptions } from "../core/connection.ts";
import { lncliTexts } from "../core/lncli-texts.ts";
import type { RpcServer } from "../core/rpc-server.ts";
import { pemCertificates } from "./pem-certificates.ts";
import { verifyCertificate } from "./verify-certificate.ts";

/** The timeout for the TCP connection and for the TLS handshake. */
const stepTimeoutMs = 5000;

/**
 * Diagnoses a failed connection and returns grpc-go's error message, or undefined if connecting now
 * succeeds. It redials step by step, because grpc-js's error messages differ from grpc-go's and
 * omit part of the cause.
 */
export async function dialFailure(
  { server, tls }: Pick<ConnectionOptions, "server" | "tls">,
  clock: Clock,
): Promise<string | undefined> {
  using sockets = new DisposableStack();
  try {
    const socket = await dial(server, clock, sockets);
    if (tls === undefined) throw new DialError(lncliTexts.plaintextOnTlsPort);
    await tlsHandshake(socket, { server, tls, clock, sockets });
    return undefined;
  } catch (error) {
    if (error instanceof DialError) return lncliTexts.connectionError(goQuote(error.message));
    throw error;
  }
}

class DialError extends Error {
  override readonly name = "DialError";
}

async function dial(server: RpcServer, clock: Clock, sockets: DisposableStack): Promise<Socket> {
  const dialError = (reason: string) => new DialError(lncliTexts.dialing(reason));
  if (server.kind === "none") throw dialError(server.reason);
  const isUnix = server.kind === "unix";
  const address = isUnix ? "" : await resolveHost(server.host);
  const socket = isUnix ? connectTcp(server.path) : connectTcp(server.port, address);
  sockets.defer(() => socket.destroy());
  const target = isUnix ? `unix ${server.path}` : `tcp ${formatAddress(server, address)}`;
  try {
    await waitForEvent(socket, "connect", clock);
    return socket;
  } catch (error) {
    const isTimeout = error === timeoutError;
    throw dialError(
      isTimeout ? goTexts.socket("dial", target, goTexts.ioTimeout) : goDialError(target, error),
    );
  }
}

/** Resolves a host name to the address that Go would dial, preferring IPv4. */
async function resolveHost(host: string): Promise<string> {
  if (isIP(host) !== 0) return host;
  try {
    const addresses = await lookup(host, { all: true });
    return (addresses.find(({ family }) => family === 4) ?? addresses[0])?.address ?? host;
  } catch (error) {
    const isNotFound = (error as NodeJS.ErrnoException).code === "ENOTFOUND";
    const [server] = getServers();
    const serverSuffix =
      server !== undefined && /^[\w.-]+$/.test(host) ? ` on ${withPort(server)}` : "";
    const reason = isNotFound ? goTexts.noSuchHost : goTexts.serverMisbehaving;
    throw new DialError(lncliTexts.dialing(goTexts.lookup(`${host}${serverSuffix}`, reason)));
  }
}

function withPort(server: string): string {
  return isIP(server) === 0 ? server : server.includes(":") ? `[${server}]:53` : `${server}:53`;
}

function formatAddress(server: RpcServer & { readonly kind: "tcp" }, address: string): string {
  if (server.shown.startsWith(":")) return server.shown;
  return `${address.includes(":") ? `[${address}]` : address}:${server.port}`;
}

interface Handshake {
  readonly server: RpcServer;
  readonly tls: { readonly ca?: Buffer };
  readonly clock: Clock;
  readonly sockets: DisposableStack;
}

async function tlsHandshake(socket: Socket, { server, tls, clock, sockets }: Handshake) {
  const host = server.kind === "tcp" ? server.host : "localhost";
  const tlsSocket = connectTls({
    socket,
    ALPNProtocols: ["h2"],
    rejectUnauthorized: false,
    checkServerIdentity: () => undefined,
    ...(tls.ca !== undefined && { ca: tls.ca }),
    ...(isIP(host) === 0 && { servername: host }),
  });
  sockets.defer(() => tlsSocket.destroy());
  try {
    await waitForEvent(tlsSocket, "secureConnect", clock);
  } catch (error) {
    throw new DialError(lncliTexts.handshake(handshakeReason(error)));
  }
  const certificateError = verifyPeer(tlsSocket, { host, tls, clock });
  if (certificateError !== undefined) {
    throw new DialError(
      lncliTexts.handshake(`${lncliTexts.unverifiedCertificate}${certificateError}`),
    );
  }
  if (tlsSocket.alpnProtocol !== "h2") throw new DialError(lncliTexts.noHttp2);
}

function verifyPeer(
  tlsSocket: TLSSocket,
  {
    host,
    tls,
    clock,
  }: { readonly host: string; readonly tls: Handshake["tls"]; readonly clock: Clock },
): string | undefined {
  const certificate = tlsSocket.getPeerX509Certificate();
  if (certificate === undefined) return undefined;
  return verifyCertificate(certificate, {
    trusted: tls.ca === undefined ? [] : pemCertificates(tls.ca),
    isAuthorized: tlsSocket.authorized,
    host,
    nowUnixMs: clock.unixNow(),
  });
}

function handshakeReason(error: unknown): string {
  if (error === timeoutError) return "context deadline exceeded";
  const { code } = error as NodeJS.ErrnoException;
  if (code === "ERR_SSL_WRONG_VERSION_NUMBER") return lncliTexts.notTls;
  return code === "ECONNRESET" ? "EOF" : goErrorReason(error);
}

const timeoutError = new Error("timed out");

/** Waits for a socket event. Rejects with the socket's error or with `timeoutError`. */
function waitForEvent(
  socket: Socket,
  event: "connect" | "secureConnect",
  clock: Clock,
): Promise<void> {
  return new Promise((resolve, reject) => {
    const timer = clock.setTimer(stepTimeoutMs, () => reject(timeoutError));
    socket.once(event, () => {
      timer.cancel();
      resolve();
    });
    // The listener stays attached, so that a later error cannot crash the process.
    socket.on("error", (error) => {
      timer.cancel();
      reject(error);
    });
  });
}
