import { connect as connectTcp } from "node:net";
import { connect as connectTls } from "node:tls";
import { type Clock, poll } from "@leaderlab/clock";
import { noCaContext } from "./no-ca-context.ts";

/** An address at which clients reach lnd through a proxy. */
export interface ProxyEndpoint {
  readonly host: string;
  readonly port: number;
  readonly isTls: boolean;
  /** A prefix for lnd's REST paths, without a trailing slash. */
  readonly prefix?: string;
  /** @internal The name that clients send as Host and SNI. Default: none. */
  readonly serverName?: string;
}

/** The endpoints of a proxy under test. At least one must be present. */
export interface ProxyEndpoints {
  readonly grpc?: ProxyEndpoint;
  readonly rest?: ProxyEndpoint;
}

/** Resolves with whether a TCP connection to this address succeeds. */
export function isListening(host: string, port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connectTcp({ host, port });
    socket.once("connect", () => {
      socket.destroy();
      resolve(true);
    });
    socket.on("error", () => resolve(false));
  });
}

/**
 * Detects whether a port speaks TLS. A proxy in TCP mode does not respond while no backend is up,
 * so this retries until the timeout, and then assumes TLS as on lnd's own ports.
 */
export async function detectTls(
  { host, port }: { host: string; port: number },
  clock: Clock,
  limitMs = 10_000,
): Promise<boolean> {
  const attempt = async () => {
    const isTls = await tryTls(host, port, clock);
    if (isTls !== undefined) return { isTls };
    // A port for only HTTP/2, such as HAProxy's with `proto h2`, closes without answering a ClientHello.
    return (await speaksPlainHttp2(host, port, clock)) && { isTls: false };
  };
  return (await poll(clock, attempt, { timeoutMs: limitMs, intervalMs: 100 }))?.isTls ?? true;
}

function tryTls(host: string, port: number, clock: Clock): Promise<boolean | undefined> {
  return new Promise((resolve) => {
    const socket = connectTls({
      host,
      port,
      rejectUnauthorized: false,
      secureContext: noCaContext(),
      ALPNProtocols: ["h2", "http/1.1"],
    });
    const timer = clock.setTimer(1000, () => settle(undefined));
    const settle = (isTls: boolean | undefined) => {
      timer.cancel();
      socket.destroy();
      resolve(isTls);
    };
    socket.once("secureConnect", () => settle(true));
    socket.on("error", (error: NodeJS.ErrnoException) => {
      // A plain HTTP server answers a ClientHello with something that is not TLS.
      const isPlain = /WRONG_VERSION_NUMBER|PACKET_LENGTH|wrong version|packet length/i.test(
        `${error.code} ${error.message}`,
      );
      settle(isPlain ? false : undefined);
    });
    socket.once("close", () => settle(undefined));
  });
}

/** A client's preface, and its empty SETTINGS frame. */
const http2Preface = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\0\0\0\x04\0\0\0\0\0";
const settingsFrameType = 4;

function speaksPlainHttp2(host: string, port: number, clock: Clock): Promise<boolean> {
  return new Promise((resolve) => {
    const socket = connectTcp({ host, port });
    const timer = clock.setTimer(1000, () => settle(false));
    const settle = (isHttp2: boolean) => {
      timer.cancel();
      socket.destroy();
      resolve(isHttp2);
    };
    socket.once("data", (data: Buffer) => settle(data[0] === 0 && data[3] === settingsFrameType));
    socket.on("error", () => settle(false)).once("close", () => settle(false));
    socket.write(http2Preface);
  });
}
