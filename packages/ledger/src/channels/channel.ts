import type { ChannelPolicy } from "../routes/policy.ts";
import {
  type ChannelLimits,
  type ChannelTerms,
  type CommitmentType,
  commitmentFormats,
  defaultLimits,
  dustLimit,
  scaleWithAmount,
} from "./channel-terms.ts";

/** A payment that is locked in a channel until its result is known. */
export interface Htlc {
  /** From 0 on, for each side that offers. */
  readonly index: number;
  /** The side that offers it. */
  readonly from: string;
  readonly amountMsat: bigint;
  readonly hash: string;
  /** The block height at which it ends. */
  readonly expiry: number;
  /** Where the offering side got it from; undefined when it pays itself. */
  readonly origin: { readonly channelId: string; readonly index: number } | undefined;
}

/** How a channel ends. */
export interface Closing {
  readonly txid: string;
  /** The side that closes it. */
  readonly by: string;
  readonly isForced: boolean;
  /** The block with the closing transaction. */
  height: number | undefined;
  /** What each side gets, in satoshis, by identity. */
  readonly payouts: ReadonlyMap<string, bigint>;
  /** For a forced close: when the closing side can have its coins. */
  maturity: number | undefined;
  /** Whether the closing side's coins are in its wallet. */
  isSwept: boolean;
}

/** `pending` until its funding is confirmed, `closing` until that is final. */
export type ChannelStatus = "pending" | "open" | "closing" | "closed";

/** The fee of commitments: satoshis per thousand weight units. */
export const feePerKw = 500n;
/** Mirrors: lnd input.HTLCWeight. */
const weights = { htlc: 172n, empty: 428n, output: 172n } as const;
/** No close is final after fewer blocks. */
export const finalAfter = 3;

/** One side's view of a channel. */
export interface ChannelView {
  readonly localMsat: bigint;
  readonly remoteMsat: bigint;
  readonly unsettledMsat: bigint;
  readonly commitFee: bigint;
  readonly commitWeight: bigint;
}

/** A channel between two nodes. Its capacity is always the sum of what both have, what is locked, and the fee. */
export class Channel {
  readonly terms: ChannelTerms;
  status: ChannelStatus = "pending";
  /** Height, place in the block and output, as one number; `0` before the funding is confirmed. */
  confirmedId = "0";
  /** Its number in routes: the confirmed id, or the alias of a zero-conf channel. */
  id = "0";
  /** The block with the funding. */
  fundingHeight: number | undefined;
  /** Whether all nodes know of it. */
  isAnnounced = false;
  /** Whether both sides are there. */
  isActive = false;
  readonly htlcs: Htlc[] = [];
  readonly policies: Map<string, ChannelPolicy> = new Map();
  /** The number that each side has given to it beside its id. */
  readonly aliases: Map<string, string> = new Map();
  /** The sides whose database does not have it any more, until they restore it from a backup. */
  readonly lostBy: Set<string> = new Set();
  /** The height at which a side has abandoned it. */
  readonly abandonedAt: Map<string, number> = new Map();
  /** Whether it takes no new HTLCs, because it closes when the last one ends. */
  isDraining = false;
  closing: Closing | undefined;
  updates = 0;
  /** The newest state, by `updates`, that each side has reported to be in its database. */
  readonly saved: Map<string, number> = new Map();
  /** Unix milliseconds. */
  openedAt = 0;
  /** What each side has sent, in thousandths of a satoshi. */
  readonly sentMsat: Map<string, bigint> = new Map();
  readonly #nextIndex = new Map<string, number>();
  #fundeeMsat: bigint;

  constructor(terms: ChannelTerms) {
    this.terms = terms;
    this.#fundeeMsat = terms.pushed * 1000n;
  }

  /** The funder's; see `limitsOf`. */
  get delay(): number {
    return this.limitsOf(this.terms.funder).delay;
  }

  /** The funder's; see `limitsOf`. */
  get reserve(): bigint {
    return this.limitsOf(this.terms.funder).reserve;
  }

  get commitment(): CommitmentType {
    return this.terms.commitment ?? "ANCHORS";
  }

  /** The satoshis in each anchor; 0 when it has none. */
  get anchor(): bigint {
    return commitmentFormats[this.commitment].anchor;
  }

  /** The confirmations that make its close final. Mirrors: lnd lnwallet.CloseConfsForCapacity. */
  get closeConfirmations(): number {
    return scaleWithAmount(this.terms.capacity, finalAfter, 6);
  }

  /** What a side has to keep to. */
  limitsOf(identity: string): ChannelLimits {
    const { sides, capacity } = this.terms;
    return sides?.get(this.peerOf(identity))?.demands ?? defaultLimits(capacity);
  }

  has(identity: string): boolean {
    return identity === this.terms.funder || identity === this.terms.fundee;
  }

  /** The other side. */
  peerOf(identity: string): string {
    return identity === this.terms.funder ? this.terms.fundee : this.terms.funder;
  }

  #lockedMsat(): bigint {
    return this.htlcs.reduce((total, { amountMsat }) => total + amountMsat, 0n);
  }

  #feeWith(count: number): bigint {
    const { weight } = commitmentFormats[this.commitment];
    return (feePerKw * (weight + weights.htlc * BigInt(count))) / 1000n;
  }

  #visibleHtlcs(): readonly Htlc[] {
    return this.htlcs.filter(({ amountMsat }) => amountMsat / 1000n >= dustLimit);
  }

  /** The fee of a commitment, without what was rounded off or too small for an output. */
  get commitmentFee(): bigint {
    return this.#feeWith(this.#visibleHtlcs().length);
  }

  /** What a side has, in thousandths of a satoshi; the funder pays the commitment's fee. */
  balanceOf(identity: string): bigint {
    if (identity === this.terms.fundee) return this.#fundeeMsat;
    const fee = this.commitmentFee + 2n * this.anchor;
    const left = (this.terms.capacity - fee) * 1000n - this.#fundeeMsat - this.#lockedMsat();
    return left > 0n ? left : 0n;
  }

  /** What a side can send at once. */
  spendableOf(identity: string): bigint {
    const fee = identity === this.terms.funder ? (feePerKw * weights.htlc) / 1000n : 0n;
    const { reserve, maxHtlcs, maxInFlightMsat } = this.limitsOf(identity);
    const offered = this.htlcs.filter(({ from }) => from === identity);
    if (this.isDraining || offered.length >= maxHtlcs) return 0n;
    const allowed = offered.reduce((rest, { amountMsat }) => rest - amountMsat, maxInFlightMsat);
    const owned = this.balanceOf(identity) - (reserve + fee) * 1000n;
    const left = owned < allowed ? owned : allowed;
    return left > 0n ? left : 0n;
  }

  viewOf(identity: string): ChannelView {
    const [localMsat, remoteMsat] = [
      this.balanceOf(identity),
      this.balanceOf(this.peerOf(identity)),
    ];
    const visible = this.#visibleHtlcs();
    const outputs = [localMsat / 1000n, remoteMsat / 1000n].filter((sat) => sat >= dustLimit);
    const anchors = visible.length > 0 ? 2n : BigInt(outputs.length);
    const parts = outputs.reduce((total, sat) => total + sat, 0n);
    const locked = visible.reduce((total, { amountMsat }) => total + amountMsat / 1000n, 0n);
    const count = BigInt(outputs.length + visible.length) + (this.anchor > 0n ? anchors : 0n);
    return {
      localMsat,
      remoteMsat,
      unsettledMsat: this.#lockedMsat(),
      commitFee: this.terms.capacity - parts - locked - anchors * this.anchor,
      commitWeight: weights.empty + weights.output * count,
    };
  }

  /** Locks an amount of one side. */
  addHtlc(htlc: Omit<Htlc, "index">): Htlc {
    const index = this.#nextIndex.get(htlc.from) ?? 0;
    this.#nextIndex.set(htlc.from, index + 1);
    if (htlc.from === this.terms.fundee) this.#fundeeMsat -= htlc.amountMsat;
    const added = { ...htlc, index };
    this.htlcs.push(added);
    this.updates += 1;
    return added;
  }

  /** Gives a locked amount to the other side, or back to the one that offered it. */
  removeHtlc(htlc: Htlc, isSettled: boolean): void {
    const at = this.htlcs.indexOf(htlc);
    if (at < 0) return;
    this.htlcs.splice(at, 1);
    this.updates += 1;
    const owner = isSettled ? this.peerOf(htlc.from) : htlc.from;
    if (owner === this.terms.fundee) this.#fundeeMsat += htlc.amountMsat;
    if (isSettled) {
      const sent = this.sentMsat.get(htlc.from) ?? 0n;
      this.sentMsat.set(htlc.from, sent + htlc.amountMsat);
    }
  }
}
