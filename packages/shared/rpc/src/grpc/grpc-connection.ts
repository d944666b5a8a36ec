import type { Socket } from "node:net";
import type { Duplex } from "node:stream";
import type { TLSSocket } from "node:tls";

/** The client of a connection. */
export interface Client {
  /** The client's `host:port`. Empty if the socket is closed or has no address. */
  readonly peer: string;
  /** The common name in the client's verified certificate, if it presented one. */
  readonly commonName: string | undefined;
}

/** Returns the connection's client. Its properties are computed lazily. */
export function clientOf(connection: Duplex): Client {
  let peer: string | undefined;
  let name: string | undefined | null = null;
  return {
    get peer() {
      peer ??= formatPeer(connection);
      return peer;
    },
    get commonName() {
      if (name === null) name = isTls(connection) ? verifiedName(connection) : undefined;
      return name;
    },
  };
}

/**
 * Whether a connection uses TLS. Avoids `instanceof`, which would load `node:tls` in plaintext
 * servers.
 */
export function isTls(connection: Duplex): connection is TLSSocket {
  return (connection as Partial<TLSSocket>).encrypted === true;
}

function formatPeer(connection: Duplex): string {
  const { remoteAddress, remotePort } = connection as Partial<Socket>;
  return remoteAddress === undefined ? "" : `${remoteAddress}:${remotePort}`;
}

function verifiedName(socket: TLSSocket): string | undefined {
  if (!socket.authorized) return undefined;
  // If there are several common names, Go uses the last.
  const { CN = "" } = socket.getPeerCertificate().subject ?? {};
  return Array.isArray(CN) ? CN.at(-1) : CN;
}
