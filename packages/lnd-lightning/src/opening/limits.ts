import type { ChannelLimits } from "@leaderlab/ledger";
import { LndError } from "@leaderlab/lnd-node";

/** In satoshis: a smaller output is left out of a commitment. */
export const dustLimit = 354n;
/** The fee of commitments, in satoshis per thousand weight units. */
export const commitFeePerKw = 500n;
/** The range for the number of HTLCs that a side may offer. */
export const htlcCounts = { least: 5, most: 483 } as const;

/** The defaults, with every value that is set (not zero) in a later layer. */
export function overlay<T extends object>(defaults: T, ...layers: readonly Partial<T>[]): T {
  const set = layers.flatMap((layer) => Object.entries(layer)).filter(([, value]) => value);
  return { ...defaults, ...Object.fromEntries(set) };
}

/** Throws LndError for limits that would make a channel useless. Mirrors: lnd lnwallet.VerifyConstraints. */
export function checkLimits(limits: ChannelLimits, capacity: bigint, maxDelay: number): void {
  const { delay, reserve, minHtlcMsat, maxInFlightMsat, maxHtlcs } = limits;
  if (delay > maxDelay) throw new LndError("delayTooLarge", delay, maxDelay);
  if (reserve < dustLimit) throw new LndError("reserveTooSmall", reserve, dustLimit);
  if (reserve > capacity / 5n) throw new LndError("reserveTooLarge", reserve, capacity / 5n);
  if (minHtlcMsat > maxInFlightMsat)
    throw new LndError("minHtlcTooLarge", minHtlcMsat, maxInFlightMsat);
  if (maxHtlcs < htlcCounts.least)
    throw new LndError("maxHtlcsTooSmall", maxHtlcs, htlcCounts.least);
  const leastInFlight = BigInt(htlcCounts.least) * minHtlcMsat;
  if (maxInFlightMsat < leastInFlight)
    throw new LndError("inFlightTooSmall", maxInFlightMsat, leastInFlight);
}
