import type { Socket } from "node:net";
import type { Readable, Writable } from "node:stream";
import { connect, type TLSSocket } from "node:tls";
import type { RelayListener } from "./relayed-call.ts";

/** The port of lnd that a relay stands in front of. */
export interface Upstream extends RelayListener {
  /** lnd's address, as `IP:PORT`. */
  readonly address: string;
  /** lnd's certificate. */
  readonly cert: Buffer;
  /** Registers a socket, so that it closes with the relay. */
  track<S extends Socket>(socket: S): S;
}

/** Opens a TLS connection to lnd. */
export function dial({ address, cert, track }: Upstream, protocol: string): TLSSocket {
  const { hostname: host, port } = new URL(`tcp://${address}`);
  const socket = connect({ host, port: Number(port), ca: cert, ALPNProtocols: [protocol] });
  return track(socket.setNoDelay());
}

/** Returns a client's address as `Call.peer` has it. */
export const formatPeer = (socket: Socket) => `${socket.remoteAddress}:${socket.remotePort}`;

/** Writes bytes, and stops reading from `source` until `sink` has room again. */
export function forward(bytes: Buffer, source: Readable, sink: Writable): void {
  if (!sink.writable || sink.write(bytes) || source.isPaused()) return;
  source.pause();
  sink.once("drain", () => source.resume());
}

/** Errors of a connection need no handling, because its `close` event follows. */
export const ignore = () => {};
