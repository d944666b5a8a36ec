import {
  type Clock,
  type HostClock,
  nothingSettled,
  type Random,
  type Timer,
} from "@leaderlab/clock";
import {
  type ChunkContent,
  type Direction,
  type Judge,
  type LinkName,
  strictest,
  type Toxic,
  type Verdict,
} from "@leaderlab/cluster-faults";

/** A machine on the network. `clock` belongs to the process that currently runs on it. */
export interface NetworkHost {
  readonly name: string;
  readonly clock: HostClock;
}

/** One side of a connection. */
export interface ConnectionEnd {
  /** The name of the other side. */
  readonly peer: string;
  readonly isClosed: boolean;
  /** Sends a message. Does nothing if the connection is closed. */
  send(message: object, content?: ChunkContent): void;
  /**
   * Sends a request and returns the response synchronously, skipping the network latency. Returns
   * undefined without sending if something could delay the request or the peer cannot answer
   * synchronously.
   */
  trySendSync(request: object): object | undefined;
  /** Closes this side. The peer is notified when the FIN arrives. */
  close(): void;
  /**
   * Called for each incoming message. May return `nothingSettled` to tell the virtual clock that it
   * resolved no promise.
   */
  onMessage: (message: object) => unknown;
  /** Handles a request from `trySendSync`. Returns undefined if it cannot respond synchronously. */
  onSyncRequest: (request: object) => object | undefined;
  /**
   * Called once when the peer closes or the connection is reset. Not called after a local `close`.
   */
  onClose: () => unknown;
}

/** Returns the one-way latency of the next packet, in milliseconds. */
export type Latency = () => number;

export interface ConnectionOptions {
  readonly link: LinkName;
  readonly client: NetworkHost;
  readonly server: NetworkHost;
  readonly latency: Latency;
  /** Whether the latency is low enough to skip where message order does not matter. */
  readonly isLowLatency: boolean;
  /** The network's clock. */
  readonly clock: Clock;
  /** The source of randomness for the connection's toxics. */
  readonly random: Random;
  readonly onClosed: (connection: MemoryConnection) => void;
}

/** A packet in transit: a message, a FIN, an RST, or one leg of the handshake. */
interface Packet {
  readonly kind: "message" | "end" | "reset" | "handshake";
  readonly message: object | undefined;
  readonly content: ChunkContent | undefined;
}

const createPacket = (kind: Packet["kind"], message?: object, content?: ChunkContent): Packet => ({
  kind,
  message,
  content,
});

const headerBytes = 40;

/**
 * A connection with TCP's guarantees: messages arrive in order and exactly once, however late.
 * Packet loss only delays them. A side that has been closed answers further messages with a reset.
 *
 * Each host receives on its own clock, so messages wait while it is paused.
 */
export class MemoryConnection {
  readonly link: LinkName;
  readonly clientSide: Side;
  readonly serverSide: Side;
  readonly #options: ConnectionOptions;
  readonly #flows: { readonly [D in Direction]: Flow };
  readonly #toxics = new Map<object, ActiveToxic>();
  /** The number of packets in transit, maintained by the flows. */
  inTransit = 0;
  #onOpen: () => unknown = () => {};

  constructor(options: ConnectionOptions) {
    this.#options = options;
    this.link = options.link;
    this.clientSide = new Side(this, "toServer", options.server.name);
    this.serverSide = new Side(this, "toClient", options.client.name);
    this.#flows = {
      toServer: new Flow(options, options.server, this, "toServer"),
      toClient: new Flow(options, options.client, this, "toClient"),
    };
  }

  /** Performs the handshake. `onOpen` runs on the client once the server's host has responded. */
  open(onOpen: () => unknown): void {
    this.#onOpen = onOpen;
    this.#flows.toServer.push(createPacket("handshake"));
  }

  /** Adds a toxic for everything sent from now on. */
  addToxic(key: object, toxic: Toxic, direction: Direction | "both"): void {
    const judge = toxic.openJudge?.(this.#options.random);
    this.#toxics.set(key, {
      judge,
      direction,
      closeDelayMs: toxic.closeDelayMs ?? 0,
      onHit: toxic.onHit,
    });
    if (!toxic.resetsConnections) return;
    toxic.onHit?.();
    this.reset();
  }

  /** Removes a toxic and releases the packets that it held. */
  removeToxic(key: object): void {
    if (!this.#toxics.delete(key)) return;
    this.#flows.toServer.release();
    this.#flows.toClient.release();
  }

  /** Resets both sides immediately. */
  reset(): void {
    for (const [side, host] of this.#sides()) {
      if (!side.isClosed) host.clock.setTimer(0, () => side.abort());
    }
  }

  /** Sends a packet. Called by the sides. */
  transmit(direction: Direction, packet: Packet): void {
    this.#flows[direction].push(packet);
  }

  /** Implements `ConnectionEnd.trySendSync`. */
  trySendSync(direction: Direction, request: object): object | undefined {
    const { isLowLatency, client, server } = this.#options;
    if (!isLowLatency || this.inTransit > 0 || this.#toxics.size > 0) return undefined;
    const isToServer = direction === "toServer";
    const receiver = isToServer ? this.serverSide : this.clientSide;
    const { clock } = isToServer ? server : client;
    return receiver.isClosed || clock.isPaused ? undefined : receiver.onSyncRequest(request);
  }

  /** Delivers a packet. Called by the flows. */
  deliver(direction: Direction, packet: Packet): unknown {
    if (packet.kind === "handshake") {
      if (direction === "toClient") return this.#onOpen();
      this.#flows.toClient.push(packet);
      return nothingSettled;
    }
    const receiver = direction === "toServer" ? this.serverSide : this.clientSide;
    if (packet.kind !== "message") return receiver.abort();
    if (!receiver.isClosed) return receiver.onMessage(packet.message as object);
    // As in TCP, a message to a closed socket or an exited process triggers a reset.
    this.transmit(receiver.direction, createPacket("reset"));
    return nothingSettled;
  }

  /** Called when a side closes. */
  onSideClosed(): void {
    if (this.clientSide.isClosed && this.serverSide.isClosed) this.#options.onClosed(this);
  }

  #sides(): readonly (readonly [Side, NetworkHost])[] {
    const { client, server } = this.#options;
    return [
      [this.clientSide, client],
      [this.serverSide, server],
    ];
  }

  /** Returns the toxics' verdict on a packet. Called by the flows. */
  judge(direction: Direction, packet: Packet): Verdict {
    if (this.#toxics.size === 0) return "pass";
    const nowMs = this.#options.clock.now();
    const verdicts: Verdict[] = [];
    for (const toxic of this.#toxics.values()) {
      if (toxic.direction !== "both" && toxic.direction !== direction) continue;
      if (packet.kind === "end" && toxic.closeDelayMs > 0) {
        toxic.onHit?.();
        verdicts.push({ delayMs: toxic.closeDelayMs });
      }
      const verdict = toxic.judge?.({
        direction,
        byteLength: headerBytes + estimateBytes(packet.message),
        nowMs,
        ...(packet.content !== undefined && { content: packet.content }),
      });
      if (verdict !== undefined) verdicts.push(verdict);
    }
    const verdict = strictest(verdicts);
    if (verdict === "reset") this.reset();
    return verdict;
  }
}

interface ActiveToxic {
  readonly judge: Judge | undefined;
  readonly direction: Direction | "both";
  readonly closeDelayMs: number;
  readonly onHit: Toxic["onHit"];
}

/** One side of a connection, as its process sees it. */
class Side implements ConnectionEnd {
  readonly peer: string;
  readonly direction: Direction;
  onMessage: (message: object) => unknown = () => {};
  onSyncRequest: (request: object) => object | undefined = () => undefined;
  onClose: () => unknown = () => {};
  readonly #connection: MemoryConnection;
  #isClosed = false;

  constructor(connection: MemoryConnection, direction: Direction, peer: string) {
    this.#connection = connection;
    this.direction = direction;
    this.peer = peer;
  }

  get isClosed(): boolean {
    return this.#isClosed;
  }

  send(message: object, content?: ChunkContent): void {
    if (this.#isClosed) return;
    this.#connection.transmit(this.direction, createPacket("message", message, content));
  }

  trySendSync(request: object): object | undefined {
    return this.#isClosed ? undefined : this.#connection.trySendSync(this.direction, request);
  }

  close(): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    this.#connection.transmit(this.direction, createPacket("end"));
    this.#connection.onSideClosed();
  }

  /** Closes this side because the peer closed or the connection was reset. */
  abort(): unknown {
    if (this.#isClosed) return nothingSettled;
    this.#isClosed = true;
    this.#connection.onSideClosed();
    return this.onClose();
  }
}

/** One direction of a connection. Packets arrive in the order in which they were sent. */
class Flow {
  readonly #options: ConnectionOptions;
  readonly #receiver: NetworkHost;
  readonly #connection: MemoryConnection;
  readonly #direction: Direction;
  /** Packets held by a toxic, and those queued behind them. */
  readonly #heldPackets: Packet[] = [];
  /** Packets in transit. Whichever timer fires delivers the oldest one, which preserves order. */
  readonly #inFlight: Packet[] = [];
  #lastDueMs = 0;
  /** The receiver's clock at the last send, and a reusable timer on that clock. */
  #clock: HostClock | undefined;
  #timer: Timer | undefined;
  #isTimerFree = false;

  constructor(
    options: ConnectionOptions,
    receiver: NetworkHost,
    connection: MemoryConnection,
    direction: Direction,
  ) {
    this.#options = options;
    this.#receiver = receiver;
    this.#connection = connection;
    this.#direction = direction;
  }

  push(packet: Packet): void {
    if (this.#heldPackets.length > 0 || !this.#trySend(packet)) this.#heldPackets.push(packet);
  }

  release(): void {
    for (let next = this.#heldPackets[0]; next !== undefined; next = this.#heldPackets[0]) {
      if (!this.#trySend(next)) return;
      this.#heldPackets.shift();
    }
  }

  /** Sends or drops a packet. Returns false if a toxic holds it. */
  #trySend(packet: Packet): boolean {
    const verdict = this.#connection.judge(this.#direction, packet);
    if (verdict === "hold") return false;
    if (verdict === "lose" || verdict === "reset") return true;
    const { latency, clock: network } = this.#options;
    const delayMs = verdict === "pass" ? 0 : verdict.delayMs;
    const sentMs = network.now();
    const dueMs = Math.max(this.#lastDueMs, sentMs + latency() + delayMs);
    this.#lastDueMs = dueMs;
    this.#inFlight.push(packet);
    this.#connection.inTransit += 1;
    if (packet.kind === "handshake") {
      // The kernel accepts connections even for a paused process.
      network.setTimer(dueMs - sentMs, this.#deliverNext);
      return true;
    }
    // Latency is in network time, so scale it for a receiver whose clock drifts.
    const rate = 1 + this.#receiver.clock.driftPartsPerMillion / 1_000_000;
    this.#setTimer((dueMs - sentMs) * rate);
    return true;
  }

  /**
   * Schedules a delivery. In the common case of one packet in transit, the last timer is reused.
   */
  #setTimer(delayMs: number): void {
    const { clock } = this.#receiver;
    if (this.#clock !== clock) {
      this.#clock = clock;
      this.#timer = clock.setTimer(delayMs, this.#onReusableTimer);
    } else if (this.#isTimerFree) this.#timer?.reset(delayMs);
    else clock.setTimer(delayMs, this.#deliverNext);
    this.#isTimerFree = false;
  }

  readonly #onReusableTimer = (): unknown => {
    this.#isTimerFree = true;
    return this.#deliverNext();
  };

  readonly #deliverNext = (): unknown => {
    const packet = this.#inFlight.shift();
    if (packet === undefined) return nothingSettled;
    this.#connection.inTransit -= 1;
    return this.#connection.deliver(this.#direction, packet);
  };
}

/**
 * Estimates a message's size on the wire from its strings and buffers, unless it has its own
 * `byteLength`.
 */
function estimateBytes(value: unknown): number {
  if (typeof value === "string") return value.length;
  if (typeof value !== "object" || value === null) return 2;
  if ("byteLength" in value) return Number(value.byteLength);
  return Object.values(value).reduce((sum: number, part) => sum + estimateBytes(part), 0);
}
