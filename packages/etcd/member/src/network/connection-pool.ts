import type { HostClock } from "@leaderlab/clock";
import type { MemberNetwork, MemberPeers, MemberProcess } from "../protocol/member-process.ts";
import { PeerConnection } from "./peer-connection.ts";
import type { PeerHost, PeerTransport } from "./transport.ts";

/** Keeps a connection in each direction between all running members, over any transport. */
export class ConnectionPool implements MemberNetwork {
  readonly #transport: PeerTransport;
  readonly #hosts = new Map<bigint, PeerHost & { readonly stopListening: () => void }>();
  /** Connections by sender, then by receiver. */
  readonly #connections = new Map<bigint, Map<bigint, PeerConnection>>();

  constructor(transport: PeerTransport) {
    this.#transport = transport;
  }

  join(process: MemberProcess, clock: HostClock): void {
    const stopListening = this.#transport.listen({ process, clock });
    this.#hosts.set(process.id, { process, clock, stopListening });
    for (const peer of this.#hosts.keys()) {
      if (peer === process.id) continue;
      this.#connection(process.id, peer).open();
      this.#connection(peer, process.id).open();
    }
  }

  leave(process: MemberProcess): void {
    const host = this.#hosts.get(process.id);
    if (host?.process !== process) return;
    this.#hosts.delete(process.id);
    host.stopListening();
    for (const connection of this.#outgoing(process.id).values()) connection.close();
  }

  peersOf(id: bigint): MemberPeers {
    return {
      send: (to, envelope) => this.#connection(id, to).send(envelope),
      connectedSince: (to) => this.#connection(id, to).connectedSince,
    };
  }

  #outgoing(from: bigint): Map<bigint, PeerConnection> {
    let outgoing = this.#connections.get(from);
    if (outgoing === undefined) {
      outgoing = new Map();
      this.#connections.set(from, outgoing);
    }
    return outgoing;
  }

  #connection(from: bigint, to: bigint): PeerConnection {
    const outgoing = this.#outgoing(from);
    let connection = outgoing.get(to);
    if (connection === undefined) {
      connection = new PeerConnection(from, to, {
        transport: this.#transport,
        findHost: (id) => this.#hosts.get(id),
      });
      outgoing.set(to, connection);
    }
    return connection;
  }
}
