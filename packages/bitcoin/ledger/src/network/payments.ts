import type { Channel, Htlc } from "../channels/channel.ts";
import { chooseChannel } from "../htlcs/choose-channel.ts";
import type {
  AttemptChange,
  ForwardChanges,
  HeldForward,
  HtlcKey,
  HtlcProgress,
  SentPayment,
  StuckPayment,
} from "../htlcs/htlc-progress.ts";
import { type HtlcRefusal, refusalFromCode, type WireFailure } from "../htlcs/htlc-refusal.ts";
import type { CustomRecords, RouteHop } from "../routes/route.ts";
import { listTable, type StateTables, TrackedMap } from "../state/state-table.ts";
import { type Attempt, attemptTable, evictOldest, type Leg } from "./attempt-table.ts";
import {
  describeForward,
  failureAt,
  formatHtlcKey,
  getFirstPosition,
  htlcAmount,
  isBlocked,
  isOnChain,
  nodeAt,
  recordDecision,
  resolveKey,
  toFinalEvent,
  toHtlcEvent,
  zeroAmount,
} from "./circuit.ts";
import type { HtlcNotice } from "./events.ts";
import { describeForwarding, type Forwarding } from "./forwardings.ts";
import type { PaymentsDeps } from "./payments-deps.ts";
import { Splits } from "./splits.ts";

type Outcome = Exclude<HtlcProgress, HtlcKey>;
type Change = HtlcNotice["change"];

/** How many forwards and attempt results to keep. The oldest are evicted first. */
const maxHistory = 100_000;

/**
 * Moves payments over channels, hop by hop. A result travels back to the payer at once, but stops
 * at a force-closed channel until that HTLC is resolved on chain.
 */
export class Payments {
  readonly #deps: PaymentsDeps;
  /** Attempts in flight, keyed by the HTLC at which they are waiting. */
  readonly #waiting = new TrackedMap<Attempt>();
  /** The state of each attempt by ID. Finished ones are kept, because a new leader queries them. */
  readonly #progress = new TrackedMap<HtlcProgress>();
  /** @internal */
  readonly splits = new Splits({ waiting: this.#waiting, progress: this.#progress });
  readonly forwardings: Forwarding[] = [];
  /** The payments that their payees do not process, keyed by the payer, a space and the hash. */
  readonly stuck: TrackedMap<StuckPayment> = new TrackedMap();

  /** Called when an attempt starts and when it ends. */
  onChange: (change: AttemptChange) => void = () => {};

  constructor(deps: PaymentsDeps) {
    this.#deps = deps;
  }

  /** Sends an attempt as far as it can go. If the ID is known, only returns its current state. */
  send(sent: SentPayment): HtlcProgress {
    const existing = this.#progress.get(sent.id);
    if (existing !== undefined) return existing;
    if (this.#progress.size >= maxHistory) evictOldest(this.#progress);
    this.onChange({ ...sent, status: "sent" });
    const attempt = { ...sent, legs: [], watchers: new Set<() => void>() };
    return this.#offer(attempt, { wireRecords: sent.wireRecords ?? {} });
  }

  /** @internal */
  hasSent(id: string): boolean {
    return this.#progress.has(id);
  }

  /** Whether an HTLC is still pending at its node. */
  has(key: HtlcKey): boolean {
    return this.#waiting.has(resolveKey(this.#waiting, key));
  }

  /**
   * Calls `onMoved` once, when a pending HTLC is forwarded or resolved. Returns a function that
   * unsubscribes.
   */
  watch(key: HtlcKey, onMoved: () => void): () => void {
    const watchers = this.#waiting.get(resolveKey(this.#waiting, key))?.watchers.add(onMoved);
    return () => watchers?.delete(onMoved);
  }

  /** Returns the HTLCs held by a node's interceptor. */
  heldAt(node: string): readonly HeldForward[] {
    return [...this.#waiting.values()]
      .filter(({ legs, route }) => legs.length < route.hops.length)
      .map(({ id }) => this.#progress.get(id))
      .filter((each): each is HeldForward => each?.status === "held" && each.node === node);
  }

  /** Returns the expired HTLCs that get no answer, which their offerers must take on chain. */
  listStuck(height: number): readonly Leg[] {
    const isExpired = ({ htlc }: Leg) => htlc.expiry <= height;
    const expired = [...this.#waiting.values()].filter(({ legs }) => legs.some(isExpired));
    return expired.flatMap((attempt) => {
      const { from, whole } = attempt;
      const legs = attempt.legs.slice(getFirstPosition(attempt));
      const isIgnored = this.stuck.get(`${from} ${whole?.hash}`)?.state === "waiting";
      const isUnanswered = (leg: Leg) =>
        isBlocked(leg, this.#deps.isFrozen) || (isIgnored && leg === legs.at(-1));
      return legs.filter(isUnanswered).filter(isExpired);
    });
  }

  /** Forwards a held HTLC. */
  resume(held: HeldForward, changes: ForwardChanges = {}): void {
    this.#advance(formatHtlcKey(held), (attempt) => this.#offer(attempt, changes));
  }

  /** Settles a pending HTLC and all earlier HTLCs on its route. A second call has no effect. */
  settle(key: HtlcKey, preimage: string): void {
    this.#decide(key, (attempt) => this.#finish(attempt, { status: "settled", preimage }));
  }

  /**
   * Fails a pending HTLC back to the payer. A payee passes an `HtlcRefusal`, and an interceptor
   * passes only a failure code.
   */
  fail(key: HtlcKey, refusal: HtlcRefusal | WireFailure): void {
    this.#decide(key, (attempt) => this.#refuse(attempt, refusal));
  }

  /** Passes on the results that were waiting for a channel's sides to reconnect. */
  resumeBlocked(): void {
    for (const [key, { id, legs, route }] of [...this.#waiting]) {
      const progress = this.#progress.get(id);
      if (progress?.status !== "onChain" || !progress.outcome) continue;
      if (isBlocked(legs.at(-1) as Leg, this.#deps.isFrozen)) continue;
      const { outcome } = progress;
      const change = legs.length < route.hops.length ? "reported" : undefined;
      this.#advance(key, (attempt) => this.#finish(attempt, outcome, change));
    }
  }

  /** Fails all attempts with an HTLC in a channel that is closing cooperatively. */
  failThrough(channel: Channel): void {
    for (const htlc of [...channel.htlcs]) this.resolveOnChain(htlc);
  }

  /** Fails the HTLCs that were offered after a force close, and so are not in its commitment. */
  failDangling(channel: Channel): void {
    for (const leg of [...this.#waiting.values()].flatMap(({ legs }) => legs)) {
      if (leg.channel === channel && !channel.htlcs.includes(leg.htlc))
        this.resolveOnChain(leg.htlc);
    }
  }

  /**
   * Passes on the result of an HTLC that its channel can no longer resolve: a claim with
   * `preimage`, or else a timeout. Later HTLCs on the route that have not been settled fail with it.
   */
  resolveOnChain(htlc: Htlc, preimage?: string): void {
    for (const [key, attempt] of this.#waiting) {
      const { legs } = attempt;
      const position = legs.findIndex((leg) => leg.htlc === htlc);
      if (position < getFirstPosition(attempt)) continue;
      this.#advance(key, () => {
        for (const leg of legs.splice(position + 1)) this.#release(leg, leg.htlc.preimage);
        if (!isOnChain(legs[position])) this.#release(legs[position] as Leg, preimage);
        const failure = failureAt(attempt, position, "PERMANENT_CHANNEL_FAILURE");
        this.#finish(
          attempt,
          preimage ? { status: "settled", preimage } : failure,
          undefined,
          position,
        );
      });
      return;
    }
  }

  /** Returns the state to save. The channels must be restored first. */
  stateTables(): StateTables {
    return {
      attempts: attemptTable(this.#waiting, this.#deps.channels),
      attemptProgress: this.#progress,
      stuckPayments: this.stuck,
      forwardings: listTable(this.forwardings, (entry) => this.forwardings.push(entry)),
    };
  }

  #decide(key: HtlcKey, step: (attempt: Attempt) => void): void {
    const resolvedKey = resolveKey(this.#waiting, key);
    const { id = "" } = this.#waiting.get(resolvedKey) ?? {};
    if (this.#progress.get(id)?.status !== "onChain") this.#advance(resolvedKey, step);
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
    const origin = previous && { channelId: previous.channel.id, index: previous.htlc.index };
    const htlc = channel.addHtlc({
      from: node,
      amountMsat,
      hash,
      expiry: outgoing.timeLock,
      origin,
    });
    const { wireRecords = {} } = changes;
    legs.push({ channel, htlc, ...(Object.keys(wireRecords).length > 0 && { wireRecords }) });
    this.#notify(attempt, legs.length - 1, {
      kind: "forward",
      incoming: htlcAmount(previous),
      outgoing,
    });
    if (channel.closing !== undefined) {
      // The peer has force closed the channel, and will never answer.
      const key = { node: channel.peerOf(node), channelId: channel.id, htlcIndex: htlc.index };
      return this.#wait(attempt, { ...key, status: "onChain" });
    }
    this.#notifyUpdate(channel, [channel.peerOf(node), node]);
    if (channel.peerOf(node) !== hop.to) {
      // The onion is encrypted for another node, so the peer returns the HTLC as malformed.
      const position = legs.length - 1;
      this.#release({ channel, htlc }, undefined);
      return this.#finish(
        attempt,
        failureAt(attempt, position, "INVALID_ONION_HMAC"),
        undefined,
        position,
      );
    }
    return this.#receive(attempt, hop, wireRecords);
  }

  /** Processes the onion payload at the node that received the newest HTLC. */
  #receive(attempt: Attempt, hop: RouteHop, wireRecords: CustomRecords): HtlcProgress {
    const held = describeForward(attempt, attempt.legs.length - 1);
    if (held !== undefined) {
      const verdict = this.#deps.getForwarder(hop.to)?.intercept(held) ?? "resume";
      if (verdict === "resume") return this.#offer(attempt, {});
      return verdict === "hold" ? this.#wait(attempt, held) : this.#refuse(attempt, verdict);
    }
    const leg = attempt.legs.at(-1) as Leg;
    const key = { node: hop.to, channelId: leg.channel.id, htlcIndex: leg.htlc.index };
    const received = { ...key, ...htlcAmount(leg), wireRecords };
    if (received.amountMsat < hop.forwardMsat) {
      return this.#refuse(attempt, refusalFromCode("FINAL_INCORRECT_HTLC_AMOUNT"));
    }
    if (received.timeLock < hop.expiry) {
      return this.#refuse(attempt, refusalFromCode("FINAL_INCORRECT_CLTV_EXPIRY"));
    }
    return this.#wait(attempt, { ...received, status: "arrived" });
  }

  #wait(attempt: Attempt, progress: HtlcProgress & Required<HtlcKey>): HtlcProgress {
    this.#waiting.set(formatHtlcKey(progress), attempt);
    this.#progress.set(attempt.id, progress);
    return progress;
  }

  #refuse(attempt: Attempt, refusal: HtlcRefusal | WireFailure, outgoing = zeroAmount) {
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

  /** Propagates a result from the node at `from` towards the payer, and removes the HTLCs. */
  #finish(
    attempt: Attempt,
    outcome: Outcome,
    lastNodeChange?: Change | "reported",
    from = attempt.legs.length,
  ): HtlcProgress {
    const { legs, watchers: _watchers, split, ...sent } = attempt;
    const first = getFirstPosition(attempt);
    const preimage = outcome.status === "settled" ? outcome.preimage : undefined;
    const isSettled = preimage !== undefined;
    const change: Change = isSettled ? { kind: "settle", preimage } : { kind: "forwardFail" };
    // Propagate the result backward to the blocked leg `stop`, or else all the way to the payer.
    const stop =
      first + legs.slice(first, from).findLastIndex((leg) => isBlocked(leg, this.#deps.isFrozen));
    const blocked = stop < first ? undefined : legs[stop];
    if (blocked === undefined) this.#progress.set(sent.id, outcome);
    const isOwnLegBlocked = blocked !== undefined && stop >= from - 1;
    // A node that has not noticed its peer's force close still takes the channel to be active.
    const hasLink = !isOwnLegBlocked || blocked.channel.isActiveFor(nodeAt(attempt, from));
    if (lastNodeChange !== "reported" && from === legs.length && hasLink) {
      this.#notify(attempt, from, lastNodeChange ?? change);
    }
    for (let position = Math.min(from, legs.length - 1); position > stop; position--) {
      // The node that split the attempt has closed its circuit, and so reports nothing.
      if (position === split?.position) break;
      this.#notify(attempt, position, change);
      if (isSettled && position > 0) this.#recordForward(attempt, position);
    }
    const isKept =
      isSettled && from === legs.length && this.#deps.isKept?.(nodeAt(attempt, from), sent.hash);
    const kept = isKept ? legs[sent.route.hops.length - 1] : undefined;
    if (kept) recordDecision(kept, preimage);
    const removed = legs.slice(stop + 1, from).filter((leg) => leg !== kept);
    for (const leg of removed) this.#release(leg, preimage);
    for (const leg of removed.toReversed())
      this.#deps.emit(leg.channel.peerOf(leg.htlc.from), toFinalEvent(leg, { isSettled }));
    if (blocked === undefined) {
      if (split === undefined) this.onChange({ ...sent, status: outcome.status });
      return outcome;
    }
    legs.length = stop + 1;
    const key = { node: nodeAt(attempt, stop + 1), channelId: blocked.channel.id };
    const progress = this.#wait(attempt, {
      ...key,
      htlcIndex: blocked.htlc.index,
      status: "onChain",
      outcome,
    });
    if (isOnChain(blocked)) this.#release(blocked, preimage);
    else recordDecision(blocked, preimage);
    return progress;
  }

  /** Applies the receiver's decision. A force-closed channel keeps its HTLCs as they were. */
  #release(leg: Leg, preimage: string | undefined): void {
    const { channel, htlc } = leg;
    if (isOnChain(leg)) {
      recordDecision(leg, preimage);
      this.#deps.onDecided?.(channel);
      return;
    }
    channel.removeHtlc(htlc, preimage !== undefined);
    this.#notifyUpdate(channel, [htlc.from, channel.peerOf(htlc.from)]);
  }

  #notify(attempt: Attempt, position: number, change: Change): void {
    this.#deps.emit(nodeAt(attempt, position), toHtlcEvent(attempt, position, change));
  }

  #notifyUpdate(channel: Channel, sides: readonly string[]): void {
    for (const side of sides) {
      this.#deps.emit(side, { kind: "channel", change: "CHANNEL_UPDATE", channel });
    }
  }

  #recordForward(attempt: Attempt, position: number): void {
    this.forwardings.push(describeForwarding(attempt, position, this.#deps.unixNow()));
    if (this.forwardings.length > maxHistory) this.forwardings.shift();
  }
}
