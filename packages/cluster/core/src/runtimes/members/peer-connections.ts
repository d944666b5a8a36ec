import { nothingSettled } from "@leaderlab/clock";
import {
  ConnectionPool,
  type DialEvents,
  type Packet,
  type PeerHost,
  type PeerTransport,
} from "@leaderlab/etcd-member";
import type { ConnectionEnd, NetworkHost } from "../memory/memory-connection.ts";
import type { MemoryNetwork } from "../memory/memory-network.ts";

/** Connects etcd members over the in-memory network, so that every link fault also applies to them. */
export class PeerConnections extends ConnectionPool {
  constructor(network: MemoryNetwork) {
    super(new MemoryTransport(network));
  }
}

class MemoryTransport implements PeerTransport {
  readonly #network: MemoryNetwork;
  /** Host names by member id. Faults refer to links by these names. */
  readonly #names = new Map<bigint, string>();

  constructor(network: MemoryNetwork) {
    this.#network = network;
  }

  listen(peer: PeerHost): () => void {
    const { process } = peer;
    for (const { id, name } of process.core.members.list()) {
      if (name !== "") this.#names.set(id, name);
    }
    const acceptedEndpoints = new Set<ConnectionEnd>();
    const stopListening = this.#network.listen(
      this.#address(process.id),
      this.#host(peer),
      (endpoint) => {
        acceptedEndpoints.add(endpoint);
        endpoint.onClose = () => {
          acceptedEndpoints.delete(endpoint);
          return nothingSettled;
        };
        endpoint.onMessage = (packet) => (packet as Packet).deliver(process);
      },
    );
    return () => {
      stopListening();
      for (const endpoint of acceptedEndpoints) endpoint.close();
    };
  }

  dial(from: PeerHost, to: bigint, { onOpen, onClose }: DialEvents): () => void {
    return this.#network.dial(this.#host(from), this.#address(to), {
      onOpen: (endpoint) => {
        endpoint.onClose = onClose;
        onOpen((packet) => endpoint.send(packet));
        return nothingSettled;
      },
      onRefused: onClose,
    });
  }

  #host({ process, clock }: PeerHost): NetworkHost {
    return { name: this.#name(process.id), clock };
  }

  #name(member: bigint): string {
    return this.#names.get(member) ?? member.toString(16);
  }

  #address(member: bigint): string {
    return `${this.#name(member)}:2380`;
  }
}
