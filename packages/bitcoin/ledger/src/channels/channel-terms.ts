import type { Outpoint } from "../chain/transaction.ts";
import type { ChannelPolicy } from "./policy.ts";

/** Commitment types, with lnd's names. */
export type CommitmentType =
  "LEGACY" | "ANCHORS" | "STATIC_REMOTE_KEY" | "SIMPLE_TAPROOT" | "TAPROOT";

/** The constraints that one side of a channel imposes on the other. */
export interface ChannelLimits {
  /**
   * The CSV delay: how many blocks the constrained side waits for its funds after force closing.
   */
  readonly delay: number;
  /** The channel reserve in satoshis, which the constrained side cannot spend. */
  readonly reserve: bigint;
  readonly maxInFlightMsat: bigint;
  readonly minHtlcMsat: bigint;
  readonly maxHtlcs: number;
}

/** The parameters that one side chooses when a channel is opened. */
export interface SideTerms {
  /** The constraints that this side imposes on its peer. */
  readonly demands: ChannelLimits;
  /** The hex-encoded upfront shutdown script, to which a cooperative close must pay this side. */
  readonly closeScript: string | undefined;
  /** Overrides for this side's initial routing policy. */
  readonly policy: Partial<ChannelPolicy>;
}

/** What both sides of a channel have agreed on. */
export interface ChannelTerms {
  readonly point: Outpoint;
  /** The capacity in satoshis. Amounts are in satoshis unless their name ends in `Msat`. */
  readonly capacity: bigint;
  readonly funder: string;
  readonly fundee: string;
  /** The push amount, which the funder gives to the fundee when the channel opens. */
  readonly pushed: bigint;
  readonly isPrivate: boolean;
  readonly memo: string;
  /** The hex-encoded temporary channel ID, used before the funding transaction exists. */
  readonly pendingId: string;
  /** The confirmations that the fundee requires, or 0 for a zero-conf channel. */
  readonly confirmations: number;
  /** Whether each side assigns it an alias, as nodes with option-scid-alias do. Default: true. */
  readonly hasAliases?: boolean;
  /**
   * Whether a forward that names its real ID fails. Default: false, because the invoices that
   * leaderlab 0.9.0 and earlier stored have that ID in their route hints.
   */
  readonly requiresAlias?: boolean;
  /** Default: ANCHORS. */
  readonly commitment?: CommitmentType;
  /** The commitment fee rate in sat/kw. `Ledger.openChannel` defaults it to the lab's estimate. */
  readonly feePerKw?: bigint;
  /** Each side's parameters, keyed by identity. Defaults to lnd's defaults for the capacity. */
  readonly sides?: ReadonlyMap<string, SideTerms>;
}

/** Mirrors: BOLT 2, open_channel. */
export interface ChannelProposal
  extends Pick<
    ChannelTerms,
    "funder" | "pendingId" | "capacity" | "pushed" | "isPrivate" | "feePerKw"
  > {
  readonly commitment: CommitmentType;
  readonly wantsZeroConf: boolean;
  readonly wantsAlias: boolean;
  /** How many other channels the funder has proposed to this peer and not funded. Default: 0. */
  readonly unfunded?: number;
  /** Whether the lab itself opens it, in which case `--maxpendingchannels` does not apply. */
  readonly isSetup?: boolean;
  /** The funder's upfront shutdown script in hex, if it has one. */
  readonly closeScript?: string | undefined;
  readonly demands: ChannelLimits;
}

/** Mirrors: BOLT 2, accept_channel. */
export interface ChannelAcceptance extends SideTerms {
  readonly confirmations: number;
}

/** Outputs below this many satoshis are trimmed from a commitment. */
export const dustLimit = 354n;
const maxNonWumboCapacity = 16_777_215n;

/** Scales a value linearly with the amount, reaching `max` at the largest non-wumbo channel. */
export function scaleWithAmount(amount: bigint, min: number, max: number): number {
  return Math.min(max, Math.max(min, Number((BigInt(max) * amount) / maxNonWumboCapacity)));
}

/** Mirrors: lnd's RequiredRemoteDelay, RequiredRemoteChanReserve, RequiredRemoteMaxValue. */
export function defaultLimits(capacity: bigint): ChannelLimits {
  const onePercent = capacity / 100n;
  return {
    delay: scaleWithAmount(capacity, 144, 2016),
    reserve: onePercent > dustLimit ? onePercent : dustLimit,
    maxInFlightMsat: (capacity - onePercent) * 1000n,
    minHtlcMsat: 1n,
    maxHtlcs: 483,
  };
}

/**
 * Each commitment type's weight without HTLCs, and the satoshis in each of its two anchors.
 * Mirrors: lnd input/size.go.
 */
export const commitmentFormats = {
  ANCHORS: { weight: 1124n, anchor: 330n, isTaproot: false },
  LEGACY: { weight: 724n, anchor: 0n, isTaproot: false },
  STATIC_REMOTE_KEY: { weight: 724n, anchor: 0n, isTaproot: false },
  SIMPLE_TAPROOT: { weight: 968n, anchor: 330n, isTaproot: true },
  TAPROOT: { weight: 968n, anchor: 330n, isTaproot: true },
} as const;
