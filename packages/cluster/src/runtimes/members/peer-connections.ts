import { type HostClock, nothingSettled } from "@leaderlab/clock";
import {
  connectionMs,
  type Letter,
  type MemberNetwork,
  type MemberPeers,
  type MemberProcess,
} from "@leaderlab/etcd-member";
import type { ConnectionEnd, NetworkHost } from "../memory/memory-connection.ts";
import type { MemoryNetwork } from "../memory/memory-network.ts";

/** A letter in transit; the network sees only its size. */
interface Parcel {
  readonly byteLength: number;
  readonly letter: Letter;
}

/** A member that runs. */
interface RunningMember {
  readonly process: MemberProcess;
  readonly host: NetworkHost;
  /** Ends its port and every connection to it. */
  readonly close: () => void;
}

/** Connections between the members of an etcd over a network in memory, so that every fault of a link works on them. */
export class PeerConnections implements MemberNetwork {
  readonly #network: MemoryNetwork;
  readonly #names = new Map<bigint, string>();
  readonly #running = new Map<bigint, RunningMember>();
  readonly #connections = new Map<string, PeerConnection>();

  constructor(network: MemoryNetwork) {
    this.#network = network;
  }

  join(process: MemberProcess, clock: HostClock): void {
    for (const { id, name } of process.core.members.list()) {
      if (name !== "") this.#names.set(id, name);
    }
    const host = { name: this.#nameOf(process.id), clock };
    const accepted = new Set<ConnectionEnd>();
    const unlisten = this.#network.listen(this.#addressOf(process.id), host, (end) => {
      accepted.add(end);
      end.onClose = () => {
        accepted.delete(end);
        return nothingSettled;
      };
      end.onMessage = (message) => (message as Parcel).letter.deliver(process);
    });
    const close = () => {
      unlisten();
      for (const end of accepted) end.close();
    };
    this.#running.set(process.id, { process, host, close });
    for (const other of this.#running.keys()) {
      if (other === process.id) continue;
      this.#connection(process.id, other).open();
      this.#connection(other, process.id).open();
    }
  }

  leave(process: MemberProcess): void {
    const running = this.#running.get(process.id);
    if (running?.process !== process) return;
    this.#running.delete(process.id);
    running.close();
    for (const connection of this.#connections.values()) {
      if (connection.from === process.id) connection.close();
    }
  }

  peersOf(id: bigint): MemberPeers {
    return {
      send: (to, letter) => this.#connection(id, to).send(letter),
      connectedSince: (to) => this.#connection(id, to).connectedMs,
    };
  }

  #connection(from: bigint, to: bigint): PeerConnection {
    const name = `${from}:${to}`;
    const known = this.#connections.get(name);
    if (known !== undefined) return known;
    const connection = new PeerConnection(from, {
      host: () => this.#running.get(from)?.host,
      network: this.#network,
      address: () => this.#addressOf(to),
    });
    this.#connections.set(name, connection);
    return connection;
  }

  #nameOf(member: bigint): string {
    return this.#names.get(member) ?? member.toString(16);
  }

  #addressOf(member: bigint): string {
    return `${this.#nameOf(member)}:2380`;
  }
}

interface PeerConnectionParts {
  /** Of the sender; undefined while it does not run. */
  readonly host: () => NetworkHost | undefined;
  readonly network: MemoryNetwork;
  /** Of the receiver, which has a name when it has been started. */
  readonly address: () => string;
}

/** The connection with which one member sends to another. It is opened again when it was lost. */
class PeerConnection {
  readonly from: bigint;
  readonly #parts: PeerConnectionParts;
  /** Sent, or waiting for the connection, with the time; the oldest first. */
  readonly #underway = new Map<Letter, number>();
  #end: ConnectionEnd | undefined;
  #cancel: (() => void) | undefined;
  #openedMs: number | undefined;

  constructor(from: bigint, parts: PeerConnectionParts) {
    this.from = from;
    this.#parts = parts;
  }

  /** Since when it has been open; undefined when it is not, or when nothing has arrived for too long. */
  get connectedMs(): number | undefined {
    return this.#isSilent() ? undefined : this.#openedMs;
  }

  open(): void {
    const host = this.#parts.host();
    if (host === undefined || this.#cancel !== undefined) return;
    this.#cancel = this.#parts.network.dial(host, this.#parts.address(), {
      onOpen: (end) => {
        this.#end = end;
        this.#openedMs = host.clock.now();
        end.onClose = () => this.#lose();
        for (const letter of this.#underway.keys()) this.#transmit(end, letter);
        return nothingSettled;
      },
      onRefused: () => this.#lose(),
    });
  }

  send(letter: Letter): void {
    const host = this.#parts.host();
    if (host === undefined) return;
    if (this.#isSilent()) this.close();
    this.#underway.set(letter, host.clock.now());
    if (this.#end === undefined) this.open();
    else this.#transmit(this.#end, letter);
  }

  /** Ends it from this side; what is underway is lost. */
  close(): void {
    this.#cancel?.();
    this.#lose();
  }

  #transmit(end: ConnectionEnd, letter: Letter): void {
    const deliver: Letter["deliver"] = (receiver) => {
      this.#underway.delete(letter);
      letter.deliver(receiver);
    };
    end.send({ byteLength: letter.bytes, letter: { ...letter, deliver } } satisfies Parcel);
  }

  /** Whether something has been underway for so long that etcd would give the connection up. */
  #isSilent(): boolean {
    const [oldestMs] = this.#underway.values();
    const nowMs = this.#parts.host()?.clock.now() ?? 0;
    return oldestMs !== undefined && nowMs - oldestMs >= connectionMs;
  }

  #lose(): unknown {
    this.#end = undefined;
    this.#cancel = undefined;
    this.#openedMs = undefined;
    const lost = [...this.#underway.keys()];
    this.#underway.clear();
    for (const { onLost } of lost) onLost?.();
    return undefined;
  }
}
