import type { ChannelLimits } from "@leaderlab/ledger";
import { LndError } from "@leaderlab/lnd-node";

/** Outputs below this many satoshis are trimmed from a commitment. */
export const dustLimit = 354n;
/** The allowed range of `max_accepted_htlcs`. */
export const htlcCounts = { min: 5, max: 483 } as const;

/** Applies layers of overrides to the defaults. Zero and undefined values count as unset. */
export function withOverrides<T extends object>(defaults: T, ...layers: readonly Partial<T>[]): T {
  const overrides = layers.flatMap((layer) => Object.entries(layer)).filter(([, value]) => value);
  return { ...defaults, ...Object.fromEntries(overrides) };
}

/**
 * Throws an `LndError` for constraints that would make a channel unusable. Mirrors: lnd
 * lnwallet.VerifyConstraints.
 */
export function checkLimits(limits: ChannelLimits, capacity: bigint, maxDelay: number): void {
  const { delay, reserve, minHtlcMsat, maxInFlightMsat, maxHtlcs } = limits;
  if (delay > maxDelay) throw new LndError("delayTooLarge", delay, maxDelay);
  if (reserve < dustLimit) throw new LndError("reserveTooSmall", reserve, dustLimit);
  if (reserve > capacity / 5n) throw new LndError("reserveTooLarge", reserve, capacity / 5n);
  if (minHtlcMsat > maxInFlightMsat)
    throw new LndError("minHtlcTooLarge", minHtlcMsat, maxInFlightMsat);
  if (maxHtlcs < htlcCounts.min) throw new LndError("maxHtlcsTooSmall", maxHtlcs, htlcCounts.min);
  const minInFlight = BigInt(htlcCounts.min) * minHtlcMsat;
  if (maxInFlightMsat < minInFlight)
    throw new LndError("inFlightTooSmall", maxInFlightMsat, minInFlight);
}
