import { describeFeatures, LndError } from "@leaderlab/lnd-node";
import type { FeatureBit, routerrpc } from "@leaderlab/proto/lnd";

/** The default of `--max-cltv-expiry`: how many blocks a payment's funds may be locked for. */
export const maxCltvExpiry = 2016;
/**
 * Extra blocks that a payer adds to the final CLTV delta, in case blocks are mined during the
 * payment.
 */
export const blockPadding = 3;
/** The default and the maximum of `max_parts`. */
export const partLimits = { default: 16, max: 1000 } as const;
/** How long a payment keeps making new attempts, unless its request sets a timeout. */
export const defaultTimeoutSeconds = 60;

/** Adds the block padding to a final CLTV delta. As in lnd, the sum has 16 bits. */
export function padCltvDelta(finalCltvDelta: number): number {
  return (finalCltvDelta + blockPadding) & 0xffff;
}

/** Returns a node's public key in hex. Throws an `LndError` unless it has 33 bytes. */
export function readVertex(key: Buffer): string {
  if (key.length !== 33) throw new LndError("vertexLength", key.length);
  return key.toString("hex");
}

/**
 * Returns a payment address in hex, truncated or padded to 32 bytes as in lnd. An empty address
 * stays empty.
 */
export function readPaymentAddr(bytes: Buffer): string {
  return bytes.length === 0 ? "" : bytes.toString("hex", 0, 32).padEnd(64, "0");
}

/** Returns whether `dest_features` has the optional or the required bit of a feature. */
export function hasFeature(
  features: readonly FeatureBit[],
  name: "TLV_ONION" | "PAYMENT_ADDR" | "MPP" | "AMP",
): boolean {
  return features.includes(`${name}_OPT`) || features.includes(`${name}_REQ`);
}

/**
 * Returns a feature bit that the given features depend on but do not include, or undefined if none
 * is missing.
 */
export function missingFeature(features: readonly FeatureBit[]): number | undefined {
  if (hasFeature(features, "PAYMENT_ADDR"))
    return hasFeature(features, "TLV_ONION") ? undefined : 9;
  return hasFeature(features, "MPP") || hasFeature(features, "AMP") ? 15 : undefined;
}

/** Returns whether `dest_features` has an even bit that lnd does not know. */
export function requiresUnknownFeature(features: readonly FeatureBit[]): boolean {
  // A bit without a name in the enum is decoded as a number.
  const bits = features.filter((bit) => typeof bit === "number");
  return Object.values(describeFeatures(bits)).some((bit) => bit.is_required && !bit.is_known);
}

/** The limits on payments that depend on the node's flags and release. */
export interface PaymentRules {
  /** `--max-cltv-expiry` */
  readonly maxExpiry: number;
  /** Whether a request with `max_shard_size_msat` is checked against `max_parts`. */
  readonly limitsShards: boolean;
}

/**
 * Validates a request's time preference, last hop, CLTV limit and `max_parts`. Throws an
 * `LndError`. Mirrors: the checks before the fee limit in lnd routerrpc
 * extractIntentFromSendRequest.
 */
export function checkRouteLimits(
  request: routerrpc.SendPaymentRequest,
  { maxExpiry, limitsShards }: PaymentRules,
): void {
  const { time_pref, last_hop_pubkey, cltv_limit, max_parts, max_shard_size_msat } = request;
  if (!(Math.abs(time_pref) <= 1)) throw new LndError("timePreferenceRange");
  if (last_hop_pubkey.length > 0) readVertex(last_hop_pubkey);
  const limit = cltv_limit >>> 0;
  if (limit > maxExpiry) throw new LndError("totalTimeLock", limit, maxExpiry);
  if (limitsShards && max_shard_size_msat !== "0" && max_parts > partLimits.max) {
    throw new LndError("tooManyParts", max_parts, partLimits.max, max_shard_size_msat);
  }
}

/** Throws an `LndError` if the amount or the final CLTV delta exceeds the request's limits. */
export function checkAgainstLimits(
  request: routerrpc.SendPaymentRequest,
  payment: { readonly valueMsat: string; readonly finalCltvDelta: number },
  { maxExpiry, limitsShards }: PaymentRules,
): void {
  const shardMsat = BigInt(request.max_shard_size_msat);
  const max = request.max_parts || partLimits.default;
  const { valueMsat, finalCltvDelta } = payment;
  if (limitsShards && shardMsat > 0n && BigInt(valueMsat) > shardMsat * BigInt(max)) {
    const maxMsat = String(shardMsat * BigInt(max));
    throw new LndError("partsTooSmall", valueMsat, maxMsat, max, String(shardMsat));
  }
  const limit = request.cltv_limit || maxExpiry;
  const delta = padCltvDelta(finalCltvDelta);
  if (limit <= delta) throw new LndError("cltvLimitTooSmall", limit, delta);
}
