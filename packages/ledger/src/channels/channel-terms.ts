import type { Outpoint } from "../chain/transaction.ts";
import type { ChannelPolicy } from "../routes/policy.ts";

/** The kinds of commitments, by lnd's names. */
export type CommitmentType = "ANCHORS" | "STATIC_REMOTE_KEY" | "SIMPLE_TAPROOT" | "TAPROOT";

/** What one side of a channel demands of the other. */
export interface ChannelLimits {
  /** The blocks that it waits for its coins after it has force closed. */
  readonly delay: number;
  /** The satoshis that it cannot spend. */
  readonly reserve: bigint;
  readonly maxInFlightMsat: bigint;
  readonly minHtlcMsat: bigint;
  readonly maxHtlcs: number;
}

/** What one side sets when a channel is opened. */
export interface SideTerms {
  /** The limits of the other side. */
  readonly demands: ChannelLimits;
  /** The script that a cooperative close must pay it to, in hexadecimal. */
  readonly closeScript: string | undefined;
  /** Where its first policy differs from the default. */
  readonly policy: Partial<ChannelPolicy>;
}

/** What both sides of a channel have agreed on. */
export interface ChannelTerms {
  readonly point: Outpoint;
  /** In satoshis, as all amounts without a unit. */
  readonly capacity: bigint;
  readonly funder: string;
  readonly fundee: string;
  readonly pushed: bigint;
  readonly isPrivate: boolean;
  readonly memo: string;
  /** The id that both sides use before the funding exists, in hexadecimal. */
  readonly pendingId: string;
  /** The blocks that the fundee waits for; 0 for a zero-conf channel. */
  readonly confirmations: number;
  /** Default: ANCHORS. */
  readonly commitment?: CommitmentType;
  /** By identity. Default: lnd's defaults for the capacity. */
  readonly sides?: ReadonlyMap<string, SideTerms>;
}

/** Mirrors: BOLT 2, open_channel. */
export interface ChannelProposal
  extends Pick<ChannelTerms, "funder" | "pendingId" | "capacity" | "pushed" | "isPrivate"> {
  readonly commitment: CommitmentType;
  readonly wantsZeroConf: boolean;
  readonly wantsAlias: boolean;
  readonly demands: ChannelLimits;
}

/** Mirrors: BOLT 2, accept_channel. */
export interface ChannelAcceptance extends SideTerms {
  readonly confirmations: number;
}

/** An output that is worth less is left out of a commitment. */
export const dustLimit = 354n;
const largestChannel = 16_777_215n;

/** A number that grows with an amount, and reaches its maximum at the largest ordinary channel. */
export function scaleWithAmount(amount: bigint, least: number, most: number): number {
  return Math.min(most, Math.max(least, Number((BigInt(most) * amount) / largestChannel)));
}

/** Mirrors: lnd's RequiredRemoteDelay, RequiredRemoteChanReserve, RequiredRemoteMaxValue. */
export function defaultLimits(capacity: bigint): ChannelLimits {
  const share = capacity / 100n;
  return {
    delay: scaleWithAmount(capacity, 144, 2016),
    reserve: share > dustLimit ? share : dustLimit,
    maxInFlightMsat: (capacity - share) * 1000n,
    minHtlcMsat: 1n,
    maxHtlcs: 483,
  };
}

/** Each type's weight without HTLCs, and the satoshis in each of its two anchors. Mirrors: lnd input/size.go. */
export const commitmentFormats = {
  ANCHORS: { weight: 1124n, anchor: 330n, isTaproot: false },
  STATIC_REMOTE_KEY: { weight: 724n, anchor: 0n, isTaproot: false },
  SIMPLE_TAPROOT: { weight: 968n, anchor: 330n, isTaproot: true },
  TAPROOT: { weight: 968n, anchor: 330n, isTaproot: true },
} as const;
