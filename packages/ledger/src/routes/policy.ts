/** What a node asks for payments that it forwards over a channel. */
export interface ChannelPolicy {
  readonly baseFeeMsat: bigint;
  /** Millionths of the amount. */
  readonly feeRate: bigint;
  /** Added for payments that come in over the channel; usually a discount. Default 0. */
  readonly inboundBaseFeeMsat?: bigint;
  readonly inboundFeeRate?: bigint;
  readonly timeLockDelta: number;
  readonly minHtlcMsat: bigint;
  readonly maxHtlcMsat: bigint;
  readonly isDisabled: boolean;
  /** Unix seconds. */
  readonly updatedAt: number;
}

/** lnd's defaults. */
export function defaultPolicy(capacity: bigint, updatedAt: number): ChannelPolicy {
  return {
    baseFeeMsat: 1000n,
    feeRate: 1n,
    inboundBaseFeeMsat: 0n,
    inboundFeeRate: 0n,
    timeLockDelta: 80,
    minHtlcMsat: 1000n,
    maxHtlcMsat: capacity * 990n,
    isDisabled: false,
    updatedAt,
  };
}

/** The fee for an amount. */
export function feeOf({ baseFeeMsat, feeRate }: ChannelPolicy, amountMsat: bigint): bigint {
  return baseFeeMsat + (amountMsat * feeRate) / 1_000_000n;
}

/** The inbound fee for an amount that includes the outbound fee; negative for a discount. */
export function inboundFeeOf(policy: ChannelPolicy, amountMsat: bigint): bigint {
  const { inboundBaseFeeMsat = 0n, inboundFeeRate = 0n } = policy;
  return inboundBaseFeeMsat + (amountMsat * inboundFeeRate) / 1_000_000n;
}
