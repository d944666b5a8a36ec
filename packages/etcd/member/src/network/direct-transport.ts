import { type Clock, type Duration, type Timer, toMilliseconds } from "@leaderlab/clock";
import { connectionMs } from "../protocol/timing.ts";
import { Inbox } from "./inbox.ts";
import type { DialEvents, Packet, PeerHost, PeerTransport } from "./transport.ts";

/** Fault injection for the link between two members, in both directions. */
export interface PeerLink {
  /** Holds back all traffic, like a firewall that drops packets. */
  partition(): void;
  /**
   * Releases the held traffic. If the partition lasted 5 seconds or more, the connections have timed out
   * and that traffic is lost.
   */
  heal(): void;
  /** Sets the one-way latency, in milliseconds or as text such as "200ms". */
  delay(latency: Duration): void;
}

interface LinkState {
  isPartitioned: boolean;
  delayMs: number;
  readonly sockets: Set<Socket>;
}

/** Hands packets directly to the receiver, unless their link is cut or delayed. */
export class DirectTransport implements PeerTransport {
  readonly #clock: Clock;
  readonly #listeners = new Map<bigint, PeerHost>();
  readonly #links = new Map<string, LinkState>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  listen(host: PeerHost): () => void {
    const { id } = host.process;
    this.#listeners.set(id, host);
    return () => {
      this.#listeners.delete(id);
      for (const { sockets } of this.#links.values()) {
        for (const socket of [...sockets]) if (socket.receiver === host) socket.reset();
      }
    };
  }

  dial(from: PeerHost, to: bigint, events: DialEvents): () => void {
    const receiver = this.#listeners.get(to);
    if (receiver === undefined) return refuseConnection(events);
    const link = this.#getLinkState(from.process.id, to);
    const socket = new Socket({ receiver, link, events, clock: this.#clock });
    link.sockets.add(socket);
    socket.onLinkChange();
    return () => socket.close();
  }

  link(one: bigint, other: bigint): PeerLink {
    const link = this.#getLinkState(one, other);
    const setPartitioned = (isPartitioned: boolean) => {
      if (link.isPartitioned === isPartitioned) return;
      link.isPartitioned = isPartitioned;
      for (const socket of [...link.sockets]) socket.onLinkChange();
    };
    return {
      partition: () => setPartitioned(true),
      heal: () => setPartitioned(false),
      delay: (latency) => {
        link.delayMs = toMilliseconds(latency, "delay");
      },
    };
  }

  #getLinkState(one: bigint, other: bigint): LinkState {
    const key = [one, other].sort().join(":");
    const link = this.#links.get(key) ?? { isPartitioned: false, delayMs: 0, sockets: new Set() };
    this.#links.set(key, link);
    return link;
  }
}

function refuseConnection(events: DialEvents): () => void {
  let isCanceled = false;
  queueMicrotask(() => {
    if (!isCanceled) events.onClose();
  });
  return () => {
    isCanceled = true;
  };
}

interface SocketDeps {
  readonly receiver: PeerHost;
  readonly link: LinkState;
  readonly events: DialEvents;
  readonly clock: Clock;
}

/** One connection over a link. A dial across a cut link completes when the link heals. */
class Socket {
  readonly receiver: PeerHost;
  readonly #deps: SocketDeps;
  readonly #inbox: Inbox;
  /** Packets written while the link is cut. */
  readonly #bufferedPackets: Packet[] = [];
  #isOpen = false;
  #readTimeout: Timer | undefined;

  constructor(deps: SocketDeps) {
    this.receiver = deps.receiver;
    this.#deps = deps;
    this.#inbox = new Inbox(deps.receiver);
  }

  onLinkChange(): void {
    const { link, clock, events } = this.#deps;
    if (link.isPartitioned) {
      // etcd sends keep-alives on idle peer connections, so those time out too.
      if (this.#isOpen) this.#readTimeout = clock.setTimer(connectionMs, () => this.reset());
    } else if (this.#isOpen) {
      this.#readTimeout?.cancel();
      for (const packet of this.#bufferedPackets.splice(0)) this.#write(packet);
    } else {
      this.#isOpen = true;
      events.onOpen(this.#write);
    }
  }

  /** Closes the connection and discards undelivered packets. */
  close(): void {
    this.#deps.link.sockets.delete(this);
    this.#readTimeout?.cancel();
    this.#inbox.clear();
  }

  /** Closes the connection and notifies the member that dialed it. */
  reset(): void {
    this.close();
    this.#deps.events.onClose();
  }

  readonly #write = (packet: Packet): void => {
    const { link } = this.#deps;
    if (link.isPartitioned) this.#bufferedPackets.push(packet);
    else this.#inbox.push(packet, link.delayMs);
  };
}
