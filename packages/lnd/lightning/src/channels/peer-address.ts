import { GoValueError, goQuote, splitGoHostPort } from "@leaderlab/golang";
import type { LedgerNode } from "@leaderlab/ledger";
import { defaultPeerPort, LndError } from "@leaderlab/lnd-node";

/** The address that a node dials. */
export interface PeerAddress {
  readonly port: number;
  /** False for any other host, such as the name or address of a container. */
  readonly isLoopback: boolean;
  /** `HOST:PORT`, as lnd prints it. */
  readonly text: string;
}

/**
 * Parses ConnectPeer's host. Throws an `LndError` for an invalid port. Mirrors: lnd parseAddr.
 * Deviates: only `localhost` is resolved.
 */
export function parsePeerAddress(address: string): PeerAddress {
  const { host, port: digits } = splitOrDefault(address);
  if (!/^[+-]?\d+$/.test(digits)) throw new LndError("peerPortSyntax", goQuote(digits));
  const port = Number(digits);
  if (port < 0 || port > 65_535) throw new LndError("peerPortRange", digits);
  const resolved = host === "localhost" ? "127.0.0.1" : host;
  const isLoopback = /^(127\.[\d.]+|::1?|0\.0\.0\.0|)$/.test(resolved);
  return {
    port,
    isLoopback,
    text: resolved.includes(":") ? `[${resolved}]:${port}` : `${resolved}:${port}`,
  };
}

/**
 * Returns whether a node accepts peers at an address. Any host reaches it, because clients in
 * containers know a lab's nodes under other names. A lab gives each node a port of its own on
 * loopback, but in its own container a node without `--listen` has the default port.
 */
export function acceptsPeersAt(
  { ports = [], address, addresses = [] }: LedgerNode,
  { port, isLoopback }: PeerAddress,
): boolean {
  if (!isLoopback && ports.length === 0 && port === defaultPeerPort) return true;
  return ports.includes(port) || [address, ...addresses].some((text) => text.endsWith(`:${port}`));
}

function splitOrDefault(address: string): ReturnType<typeof splitGoHostPort> {
  try {
    return splitGoHostPort(address);
  } catch (error) {
    if (!(error instanceof GoValueError)) throw error;
    return { host: address, port: String(defaultPeerPort) };
  }
}
