import {
  type Clock,
  type HostClock,
  nothingSettled,
  type Random,
  type Timer,
} from "@leaderlab/clock";
import type { LinkName } from "../../faults/link-name.ts";
import {
  type ChunkContent,
  type Direction,
  type Judge,
  strictest,
  type Toxic,
  type Verdict,
} from "../../faults/toxic.ts";

/** A machine on the network. Its clock is that of its current process. */
export interface NetworkHost {
  readonly name: string;
  readonly clock: HostClock;
}

/** One side of a connection. */
export interface ConnectionEnd {
  /** The name of the other side. */
  readonly peer: string;
  readonly isClosed: boolean;
  /** Sends a message; has no effect on a closed connection. */
  send(message: object, content?: ChunkContent): void;
  /**
   * Sends a request that is answered at once, without its travel time. Undefined if it was not sent, because something
   * can delay it, or because the other side has no such answer.
   */
  ask(request: object): object | undefined;
  /** Closes this side; the other learns of it later. */
  close(): void;
  /** May return `nothingSettled`, like the callback of a timer. */
  onMessage: (message: object) => unknown;
  /** Answers a request at once, or returns undefined. */
  onAsk: (request: object) => object | undefined;
  /** Called once, when the other side has closed or the connection broke; never after `close`. */
  onClose: () => unknown;
}

/** The travel time of a piece, in one direction. */
export type Latency = () => number;

/** What a connection needs. */
export interface ConnectionParts {
  readonly link: LinkName;
  readonly client: NetworkHost;
  readonly server: NetworkHost;
  readonly latency: Latency;
  /** Whether the travel time may be left out where the order of messages does not matter. */
  readonly isNear: boolean;
  /** The network's time. */
  readonly clock: Clock;
  /** Randomness for its toxics. */
  readonly random: Random;
  readonly onOver: (connection: MemoryConnection) => void;
}

/** Something in transit: a message, the end of a side, a reset, or half of the opening. */
interface Parcel {
  readonly kind: "message" | "end" | "reset" | "handshake";
  readonly message: object | undefined;
  readonly content: ChunkContent | undefined;
}

const parcelOf = (kind: Parcel["kind"], message?: object, content?: ChunkContent): Parcel => ({
  kind,
  message,
  content,
});

const headerBytes = 40;

/**
 * A connection with TCP's guarantees: what one side sends arrives on the other in order and once, however late; a toxic
 * that loses packets delays it, one that holds makes it wait. A side that a process has closed answers later messages
 * with a reset.
 *
 * A host reads what has arrived by its own clock: while it is frozen, messages wait until it continues.
 */
export class MemoryConnection {
  readonly link: LinkName;
  readonly clientSide: Side;
  readonly serverSide: Side;
  readonly #parts: ConnectionParts;
  readonly #flows: { readonly [D in Direction]: Flow };
  readonly #toxics = new Map<object, PlacedToxic>();
  /** How many pieces are in transit; the flows count them. */
  inTransit = 0;
  #opened: () => unknown = () => {};

  constructor(parts: ConnectionParts) {
    this.#parts = parts;
    this.link = parts.link;
    this.clientSide = new Side(this, "toServer", parts.server.name);
    this.serverSide = new Side(this, "toClient", parts.client.name);
    this.#flows = {
      toServer: new Flow(parts, parts.server, this, "toServer"),
      toClient: new Flow(parts, parts.client, this, "toClient"),
    };
  }

  /** Opens the connection in both directions; `opened` runs at the client, when the server's host has answered. */
  open(opened: () => unknown): void {
    this.#opened = opened;
    this.#flows.toServer.push(parcelOf("handshake"));
  }

  /** Adds a toxic for everything sent from now on. */
  addToxic(key: object, toxic: Toxic, direction: Direction | "both"): void {
    const judge = toxic.openJudge?.(this.#parts.random);
    this.#toxics.set(key, { judge, direction, closeDelayMs: toxic.closeDelayMs ?? 0 });
    if (toxic.resetsConnections) this.reset();
  }

  /** Removes a toxic; what it held continues. */
  cure(key: object): void {
    if (!this.#toxics.delete(key)) return;
    this.#flows.toServer.release();
    this.#flows.toClient.release();
  }

  /** Breaks it at once, on both sides. */
  reset(): void {
    for (const [side, host] of this.#sides()) {
      if (!side.isClosed) host.clock.setTimer(0, () => side.breakOff());
    }
  }

  /** Called by the sides: sends something. */
  transmit(direction: Direction, parcel: Parcel): void {
    this.#flows[direction].push(parcel);
  }

  /** Called by the sides: asks the other one, if nothing on the connection can delay that. */
  ask(direction: Direction, request: object): object | undefined {
    const { isNear, client, server } = this.#parts;
    if (!isNear || this.inTransit > 0 || this.#toxics.size > 0) return undefined;
    const isToServer = direction === "toServer";
    const receiver = isToServer ? this.serverSide : this.clientSide;
    const { clock } = isToServer ? server : client;
    return receiver.isClosed || clock.isPaused ? undefined : receiver.onAsk(request);
  }

  /** Called by the flows: something has arrived. */
  arrive(direction: Direction, parcel: Parcel): unknown {
    if (parcel.kind === "handshake") {
      if (direction === "toClient") return this.#opened();
      this.#flows.toClient.push(parcel);
      return nothingSettled;
    }
    const receiver = direction === "toServer" ? this.serverSide : this.clientSide;
    if (parcel.kind !== "message") return receiver.breakOff();
    if (!receiver.isClosed) return receiver.onMessage(parcel.message as object);
    // For a closed side, or a process that is gone, the host answers with a reset.
    this.transmit(receiver.direction, parcelOf("reset"));
    return nothingSettled;
  }

  /** Called by the sides: one is closed. */
  over(): void {
    if (this.clientSide.isClosed && this.serverSide.isClosed) this.#parts.onOver(this);
  }

  #sides(): readonly (readonly [Side, NetworkHost])[] {
    const { client, server } = this.#parts;
    return [
      [this.clientSide, client],
      [this.serverSide, server],
    ];
  }

  /** Called by the flows: the verdict of the toxics. */
  judge(direction: Direction, parcel: Parcel): Verdict {
    if (this.#toxics.size === 0) return "pass";
    const nowMs = this.#parts.clock.now();
    const verdicts: Verdict[] = [];
    for (const toxic of this.#toxics.values()) {
      if (toxic.direction !== "both" && toxic.direction !== direction) continue;
      if (parcel.kind === "end" && toxic.closeDelayMs > 0) {
        verdicts.push({ delayMs: toxic.closeDelayMs });
      }
      const verdict = toxic.judge?.({
        direction,
        byteLength: headerBytes + roughBytes(parcel.message),
        nowMs,
        ...(parcel.content !== undefined && { content: parcel.content }),
      });
      if (verdict !== undefined) verdicts.push(verdict);
    }
    const verdict = strictest(verdicts);
    if (verdict === "reset") this.reset();
    return verdict;
  }
}

interface PlacedToxic {
  readonly judge: Judge | undefined;
  readonly direction: Direction | "both";
  readonly closeDelayMs: number;
}

/** One side of a connection, as its process sees it. */
class Side implements ConnectionEnd {
  readonly peer: string;
  readonly direction: Direction;
  onMessage: (message: object) => unknown = () => {};
  onAsk: (request: object) => object | undefined = () => undefined;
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
    this.#connection.transmit(this.direction, parcelOf("message", message, content));
  }

  ask(request: object): object | undefined {
    return this.#isClosed ? undefined : this.#connection.ask(this.direction, request);
  }

  close(): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    this.#connection.transmit(this.direction, parcelOf("end"));
    this.#connection.over();
  }

  /** The other side has closed, or the connection broke. */
  breakOff(): unknown {
    if (this.#isClosed) return nothingSettled;
    this.#isClosed = true;
    this.#connection.over();
    return this.onClose();
  }
}

/** One direction of a connection: pieces arrive in order, each no earlier than the one before it. */
class Flow {
  readonly #parts: ConnectionParts;
  readonly #receiver: NetworkHost;
  readonly #connection: MemoryConnection;
  readonly #direction: Direction;
  /** Held pieces, in order, and everything behind them. */
  readonly #waiting: Parcel[] = [];
  /** In transit, in order: whichever timer fires, what was sent first arrives first. */
  readonly #underway: Parcel[] = [];
  #lastDueMs = 0;
  /** The clock of the receiver's process at the last send, and a timer of it. */
  #clock: HostClock | undefined;
  #timer: Timer | undefined;
  #isTimerFree = false;

  constructor(
    parts: ConnectionParts,
    receiver: NetworkHost,
    connection: MemoryConnection,
    direction: Direction,
  ) {
    this.#parts = parts;
    this.#receiver = receiver;
    this.#connection = connection;
    this.#direction = direction;
  }

  push(parcel: Parcel): void {
    if (this.#waiting.length > 0 || !this.#passes(parcel)) this.#waiting.push(parcel);
  }

  release(): void {
    for (let next = this.#waiting[0]; next !== undefined; next = this.#waiting[0]) {
      if (!this.#passes(next)) return;
      this.#waiting.shift();
    }
  }

  /** Whether it need not wait: it is in transit, or will never arrive. */
  #passes(parcel: Parcel): boolean {
    const verdict = this.#connection.judge(this.#direction, parcel);
    if (verdict === "hold") return false;
    if (verdict === "lose" || verdict === "reset") return true;
    const { latency, clock: network } = this.#parts;
    const delayMs = verdict === "pass" ? 0 : verdict.delayMs;
    const sentMs = network.now();
    const dueMs = Math.max(this.#lastDueMs, sentMs + latency() + delayMs);
    this.#lastDueMs = dueMs;
    this.#underway.push(parcel);
    this.#connection.inTransit += 1;
    if (parcel.kind === "handshake") {
      // The kernel accepts connections, even for a frozen process.
      network.setTimer(dueMs - sentMs, this.#arrive);
      return true;
    }
    // The network has its own time; a host with a fast clock must not receive messages early.
    const rate = 1 + this.#receiver.clock.driftPartsPerMillion / 1_000_000;
    this.#setTimer((dueMs - sentMs) * rate);
    return true;
  }

  /** A single piece in transit, the usual case, reuses the last timer. */
  #setTimer(delayMs: number): void {
    const { clock } = this.#receiver;
    if (this.#clock !== clock) {
      this.#clock = clock;
      this.#timer = clock.setTimer(delayMs, this.#arriveByOwnTimer);
    } else if (this.#isTimerFree) this.#timer?.reset(delayMs);
    else clock.setTimer(delayMs, this.#arrive);
    this.#isTimerFree = false;
  }

  readonly #arriveByOwnTimer = (): unknown => {
    this.#isTimerFree = true;
    return this.#arrive();
  };

  readonly #arrive = (): unknown => {
    const parcel = this.#underway.shift();
    if (parcel === undefined) return nothingSettled;
    this.#connection.inTransit -= 1;
    return this.#connection.arrive(this.#direction, parcel);
  };
}

/** The approximate size of a message on the wire: its texts and bytes, and a little for the rest; or what it says itself. */
function roughBytes(value: unknown): number {
  if (typeof value === "string") return value.length;
  if (typeof value !== "object" || value === null) return 2;
  if ("byteLength" in value) return Number(value.byteLength);
  return Object.values(value).reduce((sum: number, part) => sum + roughBytes(part), 0);
}
