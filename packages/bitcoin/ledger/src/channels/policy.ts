/** A node's routing policy for one channel. */
export interface ChannelPolicy {
  readonly baseFeeMsat: bigint;
  /** The proportional fee, in parts per million. */
  readonly feeRate: bigint;
  /**
   * The inbound base fee, charged on HTLCs that arrive over the channel. Usually negative. Default:
   * 0.
   */
  readonly inboundBaseFeeMsat?: bigint;
  readonly inboundFeeRate?: bigint;
  /** Whether an inbound fee was ever set. lnd then announces it, even if it is zero. */
  readonly hasInboundFee?: boolean;
  readonly timeLockDelta: number;
  readonly minHtlcMsat: bigint;
  readonly maxHtlcMsat: bigint;
  readonly isDisabled: boolean;
  /** When it was last updated, in Unix seconds. */
  readonly updatedAt: number;
}

/** Returns lnd's default policy. */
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

/** Returns the outbound fee for forwarding an amount. */
export function feeOf({ baseFeeMsat, feeRate }: ChannelPolicy, amountMsat: bigint): bigint {
  return baseFeeMsat + (amountMsat * feeRate) / 1_000_000n;
}

/** Returns the inbound fee for an amount that includes the outbound fee. A discount is negative. */
export function inboundFee(policy: ChannelPolicy, amountMsat: bigint): bigint {
  const { inboundBaseFeeMsat = 0n, inboundFeeRate = 0n } = policy;
  return inboundBaseFeeMsat + (amountMsat * inboundFeeRate) / 1_000_000n;
}
