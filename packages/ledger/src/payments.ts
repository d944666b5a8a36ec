import type { Channel, Htlc } from "./channels/channel.ts";
import type { HtlcAmount, HtlcNotice, LedgerEvent } from "./events.ts";
import { chooseChannel } from "./htlcs/choose-channel.ts";
import type {
  ForwardChanges,
  Forwarder,
  HeldForward,
  HtlcKey,
  HtlcProgress,
  SentPayment,
} from "./htlcs/htlc-progress.ts";
import { type HtlcRefusal, plainRefusal, type WireFailure } from "./htlcs/htlc-refusal.ts";
import { type CustomRecords, directionOf, type RouteHop } from "./routes/route.ts";
import type { ChannelLookup } from "./routes/route-graph.ts";

/** A payment that a node has forwarded, for its history. */
export interface Forwarding {
  readonly node: string;
  /** Unix milliseconds. */
  readonly atMs: number;
  readonly incomingChannel: string;
  readonly outgoingChannel: string;
  readonly incomingIndex: number;
  readonly outgoingIndex: number;
  readonly incomingMsat: bigint;
  readonly outgoingMsat: bigint;
}

/** An attempt has begun or ended. */
export interface AttemptChange extends SentPayment {
  readonly status: "sent" | "settled" | "failed";
}

interface Leg {
  readonly channel: Channel;
  readonly htlc: Htlc;
}

/** An attempt with the HTLCs that it has so far. */
interface Flight extends SentPayment {
  readonly legs: Leg[];
  readonly watchers: Set<() => void>;
}

type Ended = Exclude<HtlcProgress, HtlcKey>;
type Change = HtlcNotice["change"];

/** The most forwardings, and results of attempts, that are remembered; the oldest go first. */
const maxRemembered = 100_000;
const nothing: HtlcAmount = { amountMsat: 0n, timeLock: 0 };

/** What payments need of their ledger. */
export interface PaymentsParts {
  readonly channels: ChannelLookup;
  readonly forwarderOf: (identity: string) => Forwarder | undefined;
  readonly height: () => number;
  readonly emit: (to: string, event: LedgerEvent) => void;
  readonly unixNow: () => number;
}

/** Moves payments over channels, hop by hop. All HTLCs of an attempt settle or fail together. */
export class Payments {
  readonly #parts: PaymentsParts;
  /** By the HTLC at which they wait. */
  readonly #waiting = new Map<string, Flight>();
  /** By id, ended attempts too: the successor of a payer asks again. */
  readonly #progress = new Map<string, HtlcProgress>();
  readonly forwardings: Forwarding[] = [];

  /** Called when an attempt begins, and when it ends. */
  onChange: (change: AttemptChange) => void = () => {};

  constructor(parts: PaymentsParts) {
    this.#parts = parts;
  }

  /** Sends an attempt as far as it gets. For a known id it only reports the progress. */
  send(sent: SentPayment): HtlcProgress {
    const known = this.#progress.get(sent.id);
    if (known !== undefined) return known;
    if (this.#progress.size >= maxRemembered) this.#forgetOldest();
    this.onChange({ ...sent, status: "sent" });
    const flight = { ...sent, legs: [], watchers: new Set<() => void>() };
    return this.#offer(flight, { wireRecords: sent.wireRecords ?? {} });
  }

  /** Whether an HTLC still waits for its node. */
  has(key: HtlcKey): boolean {
    return this.#waiting.has(this.#resolve(key));
  }

  /** Calls back once when a waiting HTLC moves on or ends; the returned function cancels that. */
  watch(key: HtlcKey, onMoved: () => void): () => void {
    const watchers = this.#waiting.get(this.#resolve(key))?.watchers.add(onMoved);
    return () => watchers?.delete(onMoved);
  }

  /** The HTLCs that wait for a node's interceptor. */
  heldAt(node: string): readonly HeldForward[] {
    return [...this.#waiting.values()].flatMap(({ id }) => {
      const progress = this.#progress.get(id);
      return progress?.status === "held" && progress.node === node ? [progress] : [];
    });
  }

  /** Forwards a held HTLC. */
  resume(held: HeldForward, changes: ForwardChanges = {}): void {
    this.#move(keyText(held), (flight) => this.#offer(flight, changes));
  }

  /** Settles a waiting HTLC and those before it; has no effect the second time. */
  settle(key: HtlcKey, preimage: string): void {
    this.#move(this.#resolve(key), (flight) => this.#end(flight, { status: "settled", preimage }));
  }

  /** Gives the locked amounts back. A payee gives a whole refusal, an interceptor only a code. */
  fail(key: HtlcKey, refusal: HtlcRefusal | WireFailure): void {
    this.#move(this.#resolve(key), (flight) => this.#refuse(flight, refusal));
  }

  /** Fails what is locked in a channel that closes. */
  failThrough(channel: Channel): void {
    for (const [key, { legs }] of [...this.#waiting]) {
      const sourceIndex = legs.findIndex((leg) => leg.channel === channel);
      if (sourceIndex < 0) continue;
      this.#move(key, (flight) =>
        this.#end(flight, stoppedAt(flight, sourceIndex, "PERMANENT_CHANNEL_FAILURE")),
      );
    }
  }

  #move(key: string, move: (flight: Flight) => void): void {
    const flight = this.#waiting.get(key);
    if (flight === undefined) return;
    this.#waiting.delete(key);
    const watchers = [...flight.watchers];
    flight.watchers.clear();
    move(flight);
    for (const onMoved of watchers) onMoved();
  }

  /** The last node that was reached adds the next HTLC. */
  #offer(flight: Flight, changes: ForwardChanges): HtlcProgress {
    const { channels, forwarderOf, height } = this.#parts;
    const { legs, route, hash } = flight;
    const [before, payload] = [legs.at(-1), route.hops[legs.length - 1]];
    const hop = route.hops[legs.length] as RouteHop;
    const node = nodeAt(flight, legs.length);
    const amountMsat = changes.outgoingMsat ?? payload?.forwardMsat ?? route.totalMsat;
    const outgoing = { amountMsat, timeLock: payload?.expiry ?? route.totalTimeLock };
    const channel = chooseChannel(channels, {
      node,
      channelId: hop.channelId,
      outgoing,
      incoming: before && {
        channel: before.channel,
        amountMsat: changes.incomingMsat ?? before.htlc.amountMsat,
        timeLock: before.htlc.expiry,
      },
      forwarder: forwarderOf(node),
      height: height(),
    });
    if ("detail" in channel) return this.#refuse(flight, channel, outgoing);
    // The onion is encrypted for another node than the channel's peer.
    if (channel.peerOf(node) !== hop.to) return this.#refuse(flight, "INVALID_ONION_HMAC");
    const origin = before && { channelId: before.channel.id, index: before.htlc.index };
    const htlc = channel.addHtlc({
      from: node,
      amountMsat,
      hash,
      expiry: outgoing.timeLock,
      origin,
    });
    legs.push({ channel, htlc });
    this.#notify(flight, legs.length - 1, {
      kind: "forward",
      incoming: amountOf(before),
      outgoing,
    });
    this.#notifyUpdate(channel, [hop.to, node]);
    return this.#receive(flight, hop, changes.wireRecords ?? {});
  }

  /** The node at the end of the newest HTLC reads its part of the onion. */
  #receive(flight: Flight, hop: RouteHop, wireRecords: CustomRecords): HtlcProgress {
    const { legs, route, hash } = flight;
    const leg = legs.at(-1) as Leg;
    const key = { node: hop.to, channelId: leg.channel.id, htlcIndex: leg.htlc.index };
    const received = { ...key, ...amountOf(leg), wireRecords };
    const nextChannel = route.hops[legs.length]?.channelId;
    if (nextChannel !== undefined) {
      const held = { ...received, status: "held", hash, hop, nextChannel } as const;
      const verdict = this.#parts.forwarderOf(hop.to)?.intercept(held) ?? "resume";
      if (verdict === "resume") return this.#offer(flight, {});
      return verdict === "hold" ? this.#wait(flight, held) : this.#refuse(flight, verdict);
    }
    if (received.amountMsat < hop.forwardMsat) {
      return this.#refuse(flight, plainRefusal("FINAL_INCORRECT_HTLC_AMOUNT"));
    }
    if (received.timeLock < hop.expiry) {
      return this.#refuse(flight, plainRefusal("FINAL_INCORRECT_CLTV_EXPIRY"));
    }
    return this.#wait(flight, { ...received, status: "arrived" });
  }

  /** Returns the key into `#waiting`. Without a node, tries both sides of the channel. */
  #resolve({ node, channelId, htlcIndex }: HtlcKey): string {
    if (node !== undefined) return keyText({ node, channelId, htlcIndex });
    const suffix = `:${channelId}:${htlcIndex}`;
    return [...this.#waiting.keys()].find((key) => key.endsWith(suffix)) ?? suffix;
  }

  #wait(flight: Flight, progress: HtlcProgress & Required<HtlcKey>): HtlcProgress {
    this.#waiting.set(keyText(progress), flight);
    this.#progress.set(flight.id, progress);
    return progress;
  }

  #refuse(flight: Flight, refusal: HtlcRefusal | WireFailure, outgoing = nothing): Ended {
    const position = flight.legs.length;
    if (typeof refusal === "string") return this.#end(flight, stoppedAt(flight, position, refusal));
    const incoming = amountOf(flight.legs.at(-1));
    const { code = "INCORRECT_OR_UNKNOWN_PAYMENT_DETAILS" } = refusal;
    const change = { kind: "linkFail", incoming, outgoing, refusal: { ...refusal, code } } as const;
    return this.#end(flight, stoppedAt(flight, position, code), change);
  }

  /** Passes the result back to the payer, and removes the HTLCs. */
  #end(flight: Flight, ended: Ended, atLastNode?: Change): Ended {
    const { legs, watchers: _watchers, ...sent } = flight;
    const isSettled = ended.status === "settled";
    const change: Change = isSettled
      ? { kind: "settle", preimage: ended.preimage }
      : { kind: "forwardFail" };
    this.#progress.set(sent.id, ended);
    this.#notify(flight, legs.length, atLastNode ?? change);
    for (let position = legs.length - 1; position >= 0; position--) {
      this.#notify(flight, position, change);
      if (isSettled && position > 0) this.#remember(flight, position);
    }
    for (const { channel, htlc } of legs) {
      channel.removeHtlc(htlc, isSettled);
      this.#notifyUpdate(channel, [htlc.from, channel.peerOf(htlc.from)]);
    }
    for (let position = legs.length; position > 0; position--) {
      const circuit = { ...circuitAt(flight, position), outgoingChannel: "0", outgoingIndex: 0 };
      const htlc = { ...circuit, type: "UNKNOWN", change: { kind: "final", isSettled } } as const;
      this.#parts.emit(nodeAt(flight, position), { kind: "htlc", htlc });
    }
    this.onChange({ ...sent, status: ended.status });
    return ended;
  }

  #notify(flight: Flight, position: number, change: Change): void {
    const isPayee = position === flight.route.hops.length;
    const type = position === 0 ? "SEND" : isPayee ? "RECEIVE" : "FORWARD";
    const htlc = { ...circuitAt(flight, position), type, change } as const;
    this.#parts.emit(nodeAt(flight, position), { kind: "htlc", htlc });
  }

  #notifyUpdate(channel: Channel, sides: readonly string[]): void {
    for (const side of sides) {
      this.#parts.emit(side, { kind: "channel", change: "CHANNEL_UPDATE", channel });
    }
  }

  #remember(flight: Flight, position: number): void {
    this.forwardings.push({
      ...circuitAt(flight, position),
      node: nodeAt(flight, position),
      atMs: this.#parts.unixNow(),
      incomingMsat: amountOf(flight.legs[position - 1]).amountMsat,
      outgoingMsat: amountOf(flight.legs[position]).amountMsat,
    });
    if (this.forwardings.length > maxRemembered) this.forwardings.shift();
  }

  /** An attempt in flight is never forgotten. */
  #forgetOldest(): void {
    for (const [id, { status }] of this.#progress) {
      if (status === "held" || status === "arrived") continue;
      this.#progress.delete(id);
      return;
    }
  }
}

function keyText({ node, channelId, htlcIndex }: Required<HtlcKey>): string {
  return `${node}:${channelId}:${htlcIndex}`;
}

/** Position 0 is the payer. */
function nodeAt({ from, route }: Flight, position: number): string {
  return route.hops[position - 1]?.to ?? from;
}

function stoppedAt(flight: Flight, sourceIndex: number, code: WireFailure): Ended {
  const { outgoingChannel } = circuitAt(flight, sourceIndex);
  const direction = directionOf(outgoingChannel, nodeAt(flight, sourceIndex));
  return { status: "failed", code, sourceIndex, direction };
}

function amountOf(leg: Leg | undefined): HtlcAmount {
  return leg ? { amountMsat: leg.htlc.amountMsat, timeLock: leg.htlc.expiry } : nothing;
}

/** The HTLCs on both sides of a node. */
function circuitAt({ legs, route }: Flight, position: number): Omit<HtlcNotice, "type" | "change"> {
  const [incoming, outgoing] = [legs[position - 1], legs[position]];
  return {
    incomingChannel: incoming?.channel.id ?? "0",
    incomingIndex: incoming?.htlc.index ?? 0,
    outgoingChannel: outgoing?.channel.id ?? route.hops[position]?.channelId ?? "0",
    outgoingIndex: outgoing?.htlc.index ?? 0,
  };
}
