import { defaultCommitmentSatPerKw } from "../chain/fee-estimator.ts";
import type { Transaction } from "../chain/transaction.ts";
import type { Writable } from "../state/state-table.ts";
import {
  type ChannelLimits,
  type ChannelTerms,
  type CommitmentType,
  commitmentFormats,
  defaultLimits,
  dustLimit,
  scaleWithAmount,
} from "./channel-terms.ts";
import type { Closing, DeferredClose, InterruptedClose } from "./closing.ts";
import type { ChannelPolicy } from "./policy.ts";

/** An HTLC: an amount locked in a channel until the payment settles or fails. */
export interface Htlc {
  /** The HTLC index. Each side numbers the HTLCs that it offers from 0. */
  readonly index: number;
  /** The side that offers it. */
  readonly from: string;
  readonly amountMsat: bigint;
  readonly hash: string;
  /** The block height at which it expires. */
  readonly expiry: number;
  /** The incoming HTLC that this one forwards. Undefined if the offering side is the payer. */
  readonly origin: { readonly channelId: string; readonly index: number } | undefined;
  /** Set once the receiver has settled it, if it cannot leave the channel at once. */
  readonly preimage?: string;
  /** Whether the receiver has failed it in a force-closed channel. */
  readonly isCanceled?: boolean;
}

/** A channel is `pending` until its funding confirms, and `closing` until its close is final. */
export type ChannelStatus = "pending" | "open" | "closing" | "closed";

/** Mirrors: lnd input.HTLCWeight, and BOLT 3 for the second-level transactions. */
const weights = {
  htlc: 172n,
  htlcTimeout: 663n,
  htlcSuccess: 703n,
  empty: 428n,
  output: 172n,
  keyPathSaving: 158n,
  keyHashSaving: 48n,
} as const;
/** The minimum number of confirmations for a close to be final. */
const finalAfter = 3;

/** One side's view of a channel. */
export interface ChannelView {
  readonly localMsat: bigint;
  readonly remoteMsat: bigint;
  readonly unsettledMsat: bigint;
  readonly commitFee: bigint;
  readonly commitWeight: bigint;
}

/** A channel as plain data: its public fields, and the private ones named here. */
export interface SavedChannel extends Partial<Channel> {
  readonly terms: ChannelTerms;
  readonly fundeeMsat: bigint;
  readonly nextIndex: ReadonlyMap<string, number>;
}

/**
 * A channel between two nodes. Its capacity always equals both balances plus pending HTLCs plus the
 * commitment fee. Its saved state is read-only, so that every change goes through `edit`.
 */
export class Channel {
  readonly terms: ChannelTerms;
  readonly status: ChannelStatus = "pending";
  /** The short channel ID, or `0` before the funding is confirmed. */
  readonly confirmedId: string = "0";
  /** The ID used in routes: the short channel ID, or the alias of a zero-conf channel. */
  readonly id: string = "0";
  /** The height at which the funding transaction confirmed. */
  readonly fundingHeight: number | undefined;
  /** Whether it has been announced to the network. */
  readonly isAnnounced: boolean = false;
  /** Whether both sides are online and connected. */
  isActive = false;
  readonly htlcs: readonly Htlc[] = [];
  readonly policies: ReadonlyMap<string, ChannelPolicy> = new Map();
  /** Each side's alias for the short channel ID. */
  readonly aliases: ReadonlyMap<string, string> = new Map();
  /** The sides whose database has lost the channel and that have not restored it from a backup. */
  readonly lostBy: ReadonlySet<string> = new Set();
  /** The height at which a side abandoned the channel, keyed by that side's identity. */
  readonly abandonedAt: ReadonlyMap<string, number> = new Map();
  /** Whether a side has asked for a close that its peer rejects. Only a force close ends this. */
  readonly hasStalledClose: boolean = false;
  /** Whether the channel rejects new HTLCs because it will close once the pending HTLCs resolve. */
  readonly isDraining: boolean = false;
  /** The close that a draining channel is waiting for. */
  readonly deferredClose: DeferredClose | undefined;
  /** A close whose negotiation broke off. The two sides start it again when they reconnect. */
  readonly interruptedClose: InterruptedClose | undefined;
  /** The funding transaction, for as long as the mempool has refused it. */
  readonly refusedFunding: Transaction | undefined;
  /** Whether the funder keeps a fee buffer, as lnd does since 0.18. Its node sets this. */
  readonly hasFeeBuffer: boolean = true;
  readonly closing: Closing | undefined;
  /** The number of commitment updates so far. */
  readonly updates: number = 0;
  /** The highest value of `updates` that each side has persisted. */
  readonly saved: ReadonlyMap<string, number> = new Map();
  /** When it opened, in Unix milliseconds. */
  readonly openedAt: number = 0;
  /** The total that each side has sent, in millisatoshis. */
  readonly sentMsat: ReadonlyMap<string, bigint> = new Map();
  readonly #nextIndex = new Map<string, number>();
  #fundeeMsat: bigint;
  #onEdit: (() => void) | undefined;

  constructor(terms: ChannelTerms) {
    this.terms = terms;
    this.#fundeeMsat = terms.pushed * 1000n;
  }

  /** Recreates a saved channel. Fields that did not exist when it was saved keep their defaults. */
  static restore({ fundeeMsat, nextIndex, ...fields }: SavedChannel): Channel {
    const channel = Object.assign(new Channel(fields.terms), fields);
    channel.#fundeeMsat = fundeeMsat;
    for (const [side, index] of nextIndex) channel.#nextIndex.set(side, index);
    return channel;
  }

  /** Returns the state to save. A restored channel is inactive until both sides are back. */
  save(): SavedChannel {
    return { ...this, isActive: false, fundeeMsat: this.#fundeeMsat, nextIndex: this.#nextIndex };
  }

  /**
   * Marks the channel as unsaved, and returns it or one of its parts for writing. Write in the same
   * statement, because a save in between would clear the mark.
   *
   * @example
   * channel.edit().status = "open";
   * channel.edit(channel.lostBy).add(side);
   */
  edit<Part extends object = Channel>(part?: Part): Writable<Part> {
    this.#onEdit?.();
    return (part ?? this) as Writable<Part>;
  }

  /** Sets the function that `edit` calls. */
  onEdit(listener: () => void): void {
    this.#onEdit = listener;
  }

  /** Returns a copy that keeps the current status, balances and HTLCs. */
  snapshot(): Channel {
    const copies = { htlcs: [...this.htlcs], sentMsat: new Map(this.sentMsat) };
    return Channel.restore({ ...this.save(), ...copies, isActive: this.isActive });
  }

  /**
   * Returns a copy in which settled HTLCs are still pending. It leaves out one that this channel
   * has not removed yet, and one whose amount its receiver has spent since.
   */
  beforeSettling(settled: readonly Htlc[]): Channel {
    const copy = this.snapshot();
    for (const htlc of settled) {
      const { from, index, amountMsat } = htlc;
      const isPending = this.htlcs.some((each) => each.from === from && each.index === index);
      const isGone = index < (this.#nextIndex.get(from) ?? 0) && !isPending;
      if (!isGone || copy.balanceOf(this.peerOf(from)) < amountMsat) continue;
      if (from === this.terms.funder) copy.#fundeeMsat -= amountMsat;
      copy.edit(copy.htlcs).push(htlc);
      copy.edit(copy.sentMsat).set(from, (copy.sentMsat.get(from) ?? 0n) - amountMsat);
      copy.edit().updates -= 1;
    }
    return copy;
  }

  /** The funder's CSV delay. See `limitsOf`. */
  get delay(): number {
    return this.limitsOf(this.terms.funder).delay;
  }

  /** The funder's reserve. See `limitsOf`. */
  get reserve(): bigint {
    return this.limitsOf(this.terms.funder).reserve;
  }

  get commitment(): CommitmentType {
    return this.terms.commitment ?? "ANCHORS";
  }

  /** The commitment fee rate, in satoshis per 1000 weight units. */
  get feePerKw(): bigint {
    return this.terms.feePerKw ?? defaultCommitmentSatPerKw;
  }

  /** The satoshis in each anchor output, or 0 if there are none. */
  get anchor(): bigint {
    return commitmentFormats[this.commitment].anchor;
  }

  /** The confirmations that make its close final. Mirrors: lnd lnwallet.CloseConfsForCapacity. */
  get closeConfirmations(): number {
    return this.closing?.confirmations ?? scaleWithAmount(this.terms.capacity, finalAfter, 6);
  }

  /** Returns the constraints that apply to a side. */
  limitsOf(identity: string): ChannelLimits {
    const { sides, capacity } = this.terms;
    return sides?.get(this.peerOf(identity))?.demands ?? defaultLimits(capacity);
  }

  /**
   * Returns the ID by which others ask a side to forward over this channel. With option-scid-alias,
   * a private channel hides its real ID.
   */
  forwardingIdAt(identity: string): string {
    const { isPrivate, hasAliases } = this.terms;
    return (isPrivate && hasAliases && this.aliases.get(identity)) || this.id;
  }

  has(identity: string): boolean {
    return identity === this.terms.funder || identity === this.terms.fundee;
  }

  /** Returns the status as one side sees it. A peer learns of a force close only when it is final. */
  statusFor(identity: string): ChannelStatus {
    if (!this.closing && this.interruptedClose?.isOpenFor?.includes(identity)) return "open";
    const view = this.closing?.by === identity ? undefined : this.closing?.peerView;
    if (view === undefined) return this.status;
    return view === "pending" ? "pending" : "open";
  }

  /** Whether one side lists the channel as active. */
  isActiveFor(identity: string): boolean {
    return (
      (this.isActive && !this.isDraining) ||
      (this.closing?.peerView === "active" && this.closing.by !== identity)
    );
  }

  /** Whether a side offers HTLCs. It still does after its peer's force close, until it notices. */
  hasLink(identity: string): boolean {
    return this.closing === undefined
      ? this.status === "open" && this.isActive
      : this.isActiveFor(identity);
  }

  /** Whether a side has nothing left to resolve on chain after the channel's close. */
  isResolvedFor(identity: string): boolean {
    return this.status === "closed" && this.closing?.unresolved?.has(identity) !== true;
  }

  /** Returns the identity of the other side. */
  peerOf(identity: string): string {
    return identity === this.terms.funder ? this.terms.fundee : this.terms.funder;
  }

  #lockedMsat(): bigint {
    return this.htlcs.reduce((total, { amountMsat }) => total + amountMsat, 0n);
  }

  #feeWith(count: number): bigint {
    const { weight } = commitmentFormats[this.commitment];
    return (this.feePerKw * (weight + weights.htlc * BigInt(count))) / 1000n;
  }

  /** Returns the fee that a second-level transaction takes out of its HTLC. With anchors it is 0. */
  secondLevelFee({ from }: Pick<Htlc, "from">, holder: string): bigint {
    const weight = from === holder ? weights.htlcTimeout : weights.htlcSuccess;
    return this.anchor > 0n ? 0n : (this.feePerKw * weight) / 1000n;
  }

  /** Returns whether an HTLC has an output in `holder`'s commitment. Otherwise it is dust. */
  hasOutput(htlc: Htlc, holder: string): boolean {
    return htlc.amountMsat >= this.#minOutputMsat(htlc.from, holder);
  }

  #minOutputMsat(from: string, holder: string): bigint {
    return (dustLimit + this.secondLevelFee({ from }, holder)) * 1000n;
  }

  #nonDustHtlcs(holder = this.terms.funder): readonly Htlc[] {
    const offered = this.#minOutputMsat(holder, holder);
    const received = this.#minOutputMsat(this.peerOf(holder), holder);
    return this.htlcs.filter(
      ({ from, amountMsat }) => amountMsat >= (from === holder ? offered : received),
    );
  }

  /** The commitment fee, excluding rounding remainders and dust. */
  get commitmentFee(): bigint {
    return this.#feeWith(this.#nonDustHtlcs().length);
  }

  /**
   * Returns a side's balance in millisatoshis. The funder pays the fee of the commitment that
   * `holder` has, which is its own by default.
   */
  balanceOf(identity: string, holder = identity): bigint {
    if (identity === this.terms.fundee) return this.#fundeeMsat;
    const fee = this.#feeWith(this.#nonDustHtlcs(holder).length) + 2n * this.anchor;
    const remaining = (this.terms.capacity - fee) * 1000n - this.#fundeeMsat - this.#lockedMsat();
    return remaining > 0n ? remaining : 0n;
  }

  /**
   * What the funder keeps for the commitment fee when it adds an HTLC: enough for one more HTLC, at
   * twice the fee rate. Without a buffer it keeps only the fee itself.
   * Mirrors: lnd lnwallet.CalcFeeBuffer.
   */
  #feeBuffer(): bigint {
    if (!this.hasFeeBuffer) return this.#feeWith(this.#nonDustHtlcs().length + 1);
    const count = BigInt(this.#nonDustHtlcs().length + 2);
    return (
      (2n * this.feePerKw * (commitmentFormats[this.commitment].weight + weights.htlc * count)) /
      1000n
    );
  }

  /** Returns the largest HTLC that a side can offer now, in millisatoshis. */
  spendableOf(identity: string): bigint {
    const [bandwidth, room] = [this.bandwidthOf(identity), this.#inFlightRoomMsat(identity)];
    return bandwidth === 0n || bandwidth < room ? bandwidth : room;
  }

  /**
   * Returns the balance that a side may spend, or 0 if it cannot add any HTLC. The peer's limit on
   * value in flight does not reduce it. Mirrors: lnd routing.bandwidthManager.
   */
  bandwidthOf(identity: string): bigint {
    const fee = identity === this.terms.funder ? this.#feeBuffer() - this.commitmentFee : 0n;
    const { reserve, maxHtlcs } = this.limitsOf(identity);
    const isFull =
      this.htlcs.filter(({ from }) => from === identity).length >= maxHtlcs ||
      this.#inFlightRoomMsat(identity) <= 0n;
    const aboveReserveMsat = this.balanceOf(identity) - (reserve + fee) * 1000n;
    return this.isDraining || isFull || aboveReserveMsat < 0n ? 0n : aboveReserveMsat;
  }

  #inFlightRoomMsat(identity: string): bigint {
    return this.htlcs
      .filter(({ from }) => from === identity)
      .reduce((rest, { amountMsat }) => rest - amountMsat, this.limitsOf(identity).maxInFlightMsat);
  }

  viewOf(identity: string): ChannelView {
    const [localMsat, remoteMsat] = [
      this.balanceOf(identity),
      this.balanceOf(this.peerOf(identity), identity),
    ];
    const nonDust = this.#nonDustHtlcs(identity);
    const outputs = [localMsat / 1000n, remoteMsat / 1000n].filter((sat) => sat >= dustLimit);
    const anchors = nonDust.length > 0 ? 2n : BigInt(outputs.length);
    const balances = outputs.reduce((total, sat) => total + sat, 0n);
    const locked = nonDust.reduce((total, { amountMsat }) => total + amountMsat / 1000n, 0n);
    const count = BigInt(outputs.length + nonDust.length) + (this.anchor > 0n ? anchors : 0n);
    return {
      localMsat,
      remoteMsat,
      unsettledMsat: this.#lockedMsat(),
      commitFee: this.terms.capacity - balances - locked - anchors * this.anchor,
      commitWeight: weights.empty + weights.output * count - this.#weightSaving(remoteMsat),
    };
  }

  /** Returns how much less a commitment weighs than one with anchors and as many outputs. */
  #weightSaving(remoteMsat: bigint): bigint {
    if (commitmentFormats[this.commitment].isTaproot) return weights.keyPathSaving;
    return this.anchor === 0n && remoteMsat / 1000n >= dustLimit ? weights.keyHashSaving : 0n;
  }

  /** Adds an HTLC, which locks its amount. After a force close it only gets an index. */
  addHtlc(htlc: Omit<Htlc, "index">): Htlc {
    const index = this.#nextIndex.get(htlc.from) ?? 0;
    this.edit(this.#nextIndex).set(htlc.from, index + 1);
    const added = { ...htlc, index };
    if (this.closing !== undefined) return added;
    if (htlc.from === this.terms.fundee) this.#fundeeMsat -= htlc.amountMsat;
    this.edit(this.htlcs).push(added);
    this.edit().updates += 1;
    return added;
  }

  /** Removes an HTLC, crediting the receiver if it settled and the sender if it failed. */
  removeHtlc(htlc: Htlc, isSettled: boolean): void {
    const position = this.htlcs.indexOf(htlc);
    if (position < 0) return;
    this.edit(this.htlcs).splice(position, 1);
    this.edit().updates += 1;
    const owner = isSettled ? this.peerOf(htlc.from) : htlc.from;
    if (owner === this.terms.fundee) this.#fundeeMsat += htlc.amountMsat;
    if (isSettled) {
      const sent = this.sentMsat.get(htlc.from) ?? 0n;
      this.edit(this.sentMsat).set(htlc.from, sent + htlc.amountMsat);
    }
  }
}
