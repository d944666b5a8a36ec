import { LndError } from "@leaderlab/lnd-node";
import type { FeatureBit, routerrpc } from "@leaderlab/proto/lnd";

/** `--max-cltv-expiry`: the maximum number of blocks for which a payment may be locked. */
export const maxCltvExpiry = 2016;
/** What a payer adds to the last hop's delta, since blocks may be found during the payment. */
export const blockPadding = 3;
/** The default of `max_parts`, and its limit. */
export const partLimits = { default: 16, most: 1000 } as const;
/** For how long a payment begins new attempts, unless its request sets a time. */
export const defaultTimeoutSeconds = 60;

/** A node's key in hexadecimal. Throws LndError. */
export function readVertex(key: Buffer): string {
  if (key.length !== 33) throw new LndError("vertexLength", key.length);
  return key.toString("hex");
}

/** A payment address in hexadecimal, cut or padded to 32 bytes as lnd does; empty for none. */
export function readPaymentAddr(given: Buffer): string {
  return given.length === 0 ? "" : given.toString("hex", 0, 32).padEnd(64, "0");
}

/** Whether `dest_features` has the optional or the required bit of a feature. */
export function hasFeature(
  features: readonly FeatureBit[],
  name: "TLV_ONION" | "PAYMENT_ADDR" | "MPP" | "AMP",
): boolean {
  return features.includes(`${name}_OPT`) || features.includes(`${name}_REQ`);
}

/** A bit that the given features depend on and lack. */
export function missingFeature(features: readonly FeatureBit[]): number | undefined {
  if (hasFeature(features, "PAYMENT_ADDR"))
    return hasFeature(features, "TLV_ONION") ? undefined : 9;
  return hasFeature(features, "MPP") || hasFeature(features, "AMP") ? 15 : undefined;
}

/**
 * Checks a request's time preference, routes and parts. Throws LndError. Mirrors: lnd routerrpc
 * extractIntentFromSendRequest, its checks before the fee limit.
 */
export function checkRouteLimits(request: routerrpc.SendPaymentRequest): void {
  const { time_pref, last_hop_pubkey, cltv_limit, max_parts, max_shard_size_msat } = request;
  if (!(Math.abs(time_pref) <= 1)) throw new LndError("timePreferenceRange");
  if (last_hop_pubkey.length > 0) readVertex(last_hop_pubkey);
  const limit = cltv_limit >>> 0;
  if (limit > maxCltvExpiry) throw new LndError("totalTimeLock", limit, maxCltvExpiry);
  if (max_shard_size_msat !== "0" && max_parts > partLimits.most) {
    throw new LndError("tooManyParts", max_parts, partLimits.most, max_shard_size_msat);
  }
}

/** Checks whether the amount and the payee's delta are within the request's limits. Throws LndError. */
export function checkAgainstLimits(
  request: routerrpc.SendPaymentRequest,
  payment: { readonly valueMsat: string; readonly finalCltvDelta: number },
): void {
  const shardMsat = BigInt(request.max_shard_size_msat);
  const most = request.max_parts || partLimits.default;
  const { valueMsat, finalCltvDelta } = payment;
  if (shardMsat > 0n && BigInt(valueMsat) > shardMsat * BigInt(most)) {
    const maxMsat = String(shardMsat * BigInt(most));
    throw new LndError("partsTooSmall", valueMsat, maxMsat, most, String(shardMsat));
  }
  const limit = request.cltv_limit || maxCltvExpiry;
  const delta = finalCltvDelta + blockPadding;
  if (limit <= delta) throw new LndError("cltvLimitTooSmall", limit, delta);
}
