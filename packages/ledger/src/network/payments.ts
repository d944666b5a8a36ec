import type { Channel } from "../channels/channel.ts";
import { chooseChannel } from "../htlcs/choose-channel.ts";
import type {
  FailedHtlc,
  ForwardChanges,
  Forwarder,
  HeldForward,
  HtlcAmount,
  HtlcKey,
  HtlcProgress,
  SentPayment,
} from "../htlcs/htlc-progress.ts";
import { type HtlcRefusal, refusalFromCode, type WireFailure } from "../htlcs/htlc-refusal.ts";
import { type CustomRecords, directionOf, type RouteHop } from "../routes/route.ts";
import type { ChannelLookup } from "../routes/route-graph.ts";
import { listTable, type StateTables, TrackedMap } from "../state/state-table.ts";
import { type Attempt, attemptTable, type Leg } from "./attempt-table.ts";
import type { HtlcNotice, LedgerEvent } from "./events.ts";

/** An entry in a node's forwarding history. */
export interface Forwarding {
  readonly node: string;
  /** When it settled, in Unix milliseconds. */
  readonly atMs: number;
  readonly incomingChannel: string;
  readonly outgoingChannel: string;
  readonly incomingIndex: number;
  readonly outgoingIndex: number;
  readonly incomingMsat: bigint;
  readonly outgoingMsat: bigint;
}

/** Reports that an attempt has started or ended. */
export interface AttemptChange extends SentPayment {
  readonly status: "sent" | "settled" | "failed";
}

type Outcome = Exclude<HtlcProgress, HtlcKey>;
type Change = HtlcNotice["change"];

/** How many forwards and attempt results to keep. The oldest are evicted first. */
const maxHistory = 100_000;
const zeroAmount: HtlcAmount = { amountMsat: 0n, timeLock: 0 };

/** The ledger state and functions that `Payments` needs. */
export interface PaymentsDeps {
  readonly channels: ChannelLookup;
  readonly getForwarder: (identity: string) => Forwarder | undefined;
  readonly height: () => number;
  readonly emit: (to: string, event: LedgerEvent) => void;
  readonly unixNow: () => number;
}

/** Moves payments over channels, hop by hop. All HTLCs of an attempt settle or fail together. */
export class Payments {
  readonly #deps: PaymentsDeps;
  /** Attempts in flight, keyed by the HTLC at which they are waiting. */
  readonly #waiting = new Map<string, Attempt>();
  /**
   * The state of each attempt by ID. Finished attempts are kept, because a new leader queries them
   * after a failover.
   */
  readonly #progress = new TrackedMap<HtlcProgress>();
  readonly forwardings: Forwarding[] = [];

  /** Called when an attempt starts and when it ends. */
  onChange: (change: AttemptChange) => void = () => {};

  constructor(deps: PaymentsDeps) {
    this.#deps = deps;
  }

  /** Sends an attempt as far as it can go. If the ID is known, only returns its current state. */
  send(sent: SentPayment): HtlcProgress {
    const existing = this.#progress.get(sent.id);
    if (existing !== undefined) return existing;
    if (this.#progress.size >= maxHistory) this.#evictOldest();
    this.onChange({ ...sent, status: "sent" });
    const attempt = { ...sent, legs: [], watchers: new Set<() => void>() };
    return this.#offer(attempt, { wireRecords: sent.wireRecords ?? {} });
  }

  /** Whether an HTLC is still pending at its node. */
  has(key: HtlcKey): boolean {
    return this.#waiting.has(this.#resolveKey(key));
  }

  /**
   * Calls `onMoved` once, when a pending HTLC is forwarded or resolved. Returns a function that
   * unsubscribes.
   */
  watch(key: HtlcKey, onMoved: () => void): () => void {
    const watchers = this.#waiting.get(this.#resolveKey(key))?.watchers.add(onMoved);
    return () => watchers?.delete(onMoved);
  }

  /** Returns the HTLCs held by a node's interceptor. */
  heldAt(node: string): readonly HeldForward[] {
    return [...this.#waiting.values()].flatMap(({ id }) => {
      const progress = this.#progress.get(id);
      return progress?.status === "held" && progress.node === node ? [progress] : [];
    });
  }

  /** Forwards a held HTLC. */
  resume(held: HeldForward, changes: ForwardChanges = {}): void {
    this.#advance(formatHtlcKey(held), (attempt) => this.#offer(attempt, changes));
  }

  /** Settles a pending HTLC and all earlier HTLCs on its route. A second call has no effect. */
  settle(key: HtlcKey, preimage: string): void {
    this.#advance(this.#resolveKey(key), (attempt) =>
      this.#finish(attempt, { status: "settled", preimage }),
    );
  }

  /**
   * Fails a pending HTLC back to the payer. A payee passes an `HtlcRefusal`, and an interceptor
   * passes only a failure code.
   */
  fail(key: HtlcKey, refusal: HtlcRefusal | WireFailure): void {
    this.#advance(this.#resolveKey(key), (attempt) => this.#refuse(attempt, refusal));
  }

  /** Fails all attempts with an HTLC in a channel that is closing. */
  failThrough(channel: Channel): void {
    for (const [key, { legs }] of [...this.#waiting]) {
      const sourceIndex = legs.findIndex((leg) => leg.channel === channel);
      if (sourceIndex < 0) continue;
      this.#advance(key, (attempt) =>
        this.#finish(attempt, failureAt(attempt, sourceIndex, "PERMANENT_CHANNEL_FAILURE")),
      );
    }
  }

  /** Returns the state to save. The channels must be restored first. */
  stateTables(): StateTables {
    return {
      attempts: attemptTable(this.#waiting, this.#deps.channels),
      attemptProgress: this.#progress,
      forwardings: listTable(this.forwardings, (entry) => this.forwardings.push(entry)),
    };
  }

  #advance(key: string, step: (attempt: Attempt) => void): void {
    const attempt = this.#waiting.get(key);
    if (attempt === undefined) return;
    this.#waiting.delete(key);
    const watchers = [...attempt.watchers];
    attempt.watchers.clear();
    step(attempt);
    for (const onMoved of watchers) onMoved();
  }

  /** Offers the next HTLC of an attempt, from the last node that the attempt has reached. */
  #offer(attempt: Attempt, changes: ForwardChanges): HtlcProgress {
    const { channels, getForwarder, height } = this.#deps;
    const { legs, route, hash } = attempt;
    const [previous, payload] = [legs.at(-1), route.hops[legs.length - 1]];
    const hop = route.hops[legs.length] as RouteHop;
    const node = nodeAt(attempt, legs.length);
    const amountMsat = changes.outgoingMsat ?? payload?.forwardMsat ?? route.totalMsat;
    const outgoing = { amountMsat, timeLock: payload?.expiry ?? route.totalTimeLock };
    const channel = chooseChannel(channels, {
      node,
      channelId: hop.channelId,
      outgoing,
      incoming: previous && {
        channel: previous.channel,
        amountMsat: changes.incomingMsat ?? previous.htlc.amountMsat,
        timeLock: previous.htlc.expiry,
      },
      forwarder: getForwarder(node),
      height: height(),
    });
    if ("detail" in channel) return this.#refuse(attempt, channel, outgoing);
    // The onion is encrypted for a node other than the channel's peer.
    if (channel.peerOf(node) !== hop.to)
      return this.#finish(attempt, failureAt(attempt, legs.length, "INVALID_ONION_HMAC"));
    const origin = previous && { channelId: previous.channel.id, index: previous.htlc.index };
    const htlc = channel.addHtlc({
      from: node,
      amountMsat,
      hash,
      expiry: outgoing.timeLock,
      origin,
    });
    legs.push({ channel, htlc });
    this.#notify(attempt, legs.length - 1, {
      kind: "forward",
      incoming: htlcAmount(previous),
      outgoing,
    });
    this.#notifyUpdate(channel, [hop.to, node]);
    return this.#receive(attempt, hop, changes.wireRecords ?? {});
  }

  /** Processes the onion payload at the node that received the newest HTLC. */
  #receive(attempt: Attempt, hop: RouteHop, wireRecords: CustomRecords): HtlcProgress {
    const { legs, route, hash } = attempt;
    const leg = legs.at(-1) as Leg;
    const key = { node: hop.to, channelId: leg.channel.id, htlcIndex: leg.htlc.index };
    const received = { ...key, ...htlcAmount(leg), wireRecords };
    const nextChannel = route.hops[legs.length]?.channelId;
    if (nextChannel !== undefined) {
      const held = { ...received, status: "held", hash, hop, nextChannel } as const;
      const verdict = this.#deps.getForwarder(hop.to)?.intercept(held) ?? "resume";
      if (verdict === "resume") return this.#offer(attempt, {});
      return verdict === "hold" ? this.#wait(attempt, held) : this.#refuse(attempt, verdict);
    }
    if (received.amountMsat < hop.forwardMsat) {
      return this.#refuse(attempt, refusalFromCode("FINAL_INCORRECT_HTLC_AMOUNT"));
    }
    if (received.timeLock < hop.expiry) {
      return this.#refuse(attempt, refusalFromCode("FINAL_INCORRECT_CLTV_EXPIRY"));
    }
    return this.#wait(attempt, { ...received, status: "arrived" });
  }

  /** Returns the key into `#waiting`. Without a node, tries both sides of the channel. */
  #resolveKey({ node, channelId, htlcIndex }: HtlcKey): string {
    if (node !== undefined) return formatHtlcKey({ node, channelId, htlcIndex });
    const suffix = `:${channelId}:${htlcIndex}`;
    return [...this.#waiting.keys()].find((key) => key.endsWith(suffix)) ?? suffix;
  }

  #wait(attempt: Attempt, progress: HtlcProgress & Required<HtlcKey>): HtlcProgress {
    this.#waiting.set(formatHtlcKey(progress), attempt);
    this.#progress.set(attempt.id, progress);
    return progress;
  }

  #refuse(attempt: Attempt, refusal: HtlcRefusal | WireFailure, outgoing = zeroAmount): Outcome {
    const position = attempt.legs.length;
    if (typeof refusal === "string")
      return this.#finish(attempt, {
        ...failureAt(attempt, position, refusal),
        isIntercepted: true,
      });
    const incoming = htlcAmount(attempt.legs.at(-1));
    const { code = "INCORRECT_OR_UNKNOWN_PAYMENT_DETAILS" } = refusal;
    const change = { kind: "linkFail", incoming, outgoing, refusal: { ...refusal, code } } as const;
    return this.#finish(attempt, failureAt(attempt, position, code), change);
  }

  /** Propagates the result back to the payer and removes the HTLCs. */
  #finish(attempt: Attempt, outcome: Outcome, lastNodeChange?: Change): Outcome {
    const { legs, watchers: _watchers, ...sent } = attempt;
    const isSettled = outcome.status === "settled";
    const change: Change = isSettled
      ? { kind: "settle", preimage: outcome.preimage }
      : { kind: "forwardFail" };
    this.#progress.set(sent.id, outcome);
    this.#notify(attempt, legs.length, lastNodeChange ?? change);
    for (let position = legs.length - 1; position >= 0; position--) {
      this.#notify(attempt, position, change);
      if (isSettled && position > 0) this.#recordForward(attempt, position);
    }
    for (const { channel, htlc } of legs) {
      channel.removeHtlc(htlc, isSettled);
      this.#notifyUpdate(channel, [htlc.from, channel.peerOf(htlc.from)]);
    }
    for (let position = legs.length; position > 0; position--) {
      const circuit = { ...circuitAt(attempt, position), outgoingChannel: "0", outgoingIndex: 0 };
      const htlc = { ...circuit, type: "UNKNOWN", change: { kind: "final", isSettled } } as const;
      this.#deps.emit(nodeAt(attempt, position), { kind: "htlc", htlc });
    }
    this.onChange({ ...sent, status: outcome.status });
    return outcome;
  }

  #notify(attempt: Attempt, position: number, change: Change): void {
    const isPayee = position === attempt.route.hops.length;
    const type = position === 0 ? "SEND" : isPayee ? "RECEIVE" : "FORWARD";
    const htlc = { ...circuitAt(attempt, position), type, change } as const;
    this.#deps.emit(nodeAt(attempt, position), { kind: "htlc", htlc });
  }

  #notifyUpdate(channel: Channel, sides: readonly string[]): void {
    for (const side of sides) {
      this.#deps.emit(side, { kind: "channel", change: "CHANNEL_UPDATE", channel });
    }
  }

  #recordForward(attempt: Attempt, position: number): void {
    this.forwardings.push({
      ...circuitAt(attempt, position),
      node: nodeAt(attempt, position),
      atMs: this.#deps.unixNow(),
      incomingMsat: htlcAmount(attempt.legs[position - 1]).amountMsat,
      outgoingMsat: htlcAmount(attempt.legs[position]).amountMsat,
    });
    if (this.forwardings.length > maxHistory) this.forwardings.shift();
  }

  /** Evicts the oldest finished attempt. */
  #evictOldest(): void {
    for (const [id, { status }] of this.#progress) {
      if (status === "held" || status === "arrived") continue;
      this.#progress.delete(id);
      return;
    }
  }
}

function formatHtlcKey({ node, channelId, htlcIndex }: Required<HtlcKey>): string {
  return `${node}:${channelId}:${htlcIndex}`;
}

/** Returns the node at a position in the route. The payer is 0. */
function nodeAt({ from, route }: Attempt, position: number): string {
  return route.hops[position - 1]?.to ?? from;
}

function failureAt(attempt: Attempt, sourceIndex: number, code: WireFailure): FailedHtlc {
  const { outgoingChannel } = circuitAt(attempt, sourceIndex);
  const direction = directionOf(outgoingChannel, nodeAt(attempt, sourceIndex));
  return { status: "failed", code, sourceIndex, direction };
}

function htlcAmount(leg: Leg | undefined): HtlcAmount {
  return leg ? { amountMsat: leg.htlc.amountMsat, timeLock: leg.htlc.expiry } : zeroAmount;
}

/** Describes the incoming and outgoing HTLCs at a position in the route. */
function circuitAt(
  { legs, route }: Attempt,
  position: number,
): Omit<HtlcNotice, "type" | "change"> {
  const [incoming, outgoing] = [legs[position - 1], legs[position]];
  return {
    incomingChannel: incoming?.channel.id ?? "0",
    incomingIndex: incoming?.htlc.index ?? 0,
    outgoingChannel: outgoing?.channel.id ?? route.hops[position]?.channelId ?? "0",
    outgoingIndex: outgoing?.htlc.index ?? 0,
  };
}
