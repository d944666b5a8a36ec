/** Decides whom to blame for a failed attempt. Mirrors: lnd routing/result_interpretation.go. */

import {
  type AttemptFailure,
  type FailureReason,
  getLastHop,
  incomingMsat,
  type PaymentRoute,
} from "../htlc/payment-record.ts";

/**
 * What an attempt revealed about a pair of nodes. Pair `index` ends at the route's hop of that
 * index. A failure with amount 0 applies to every amount, and to both directions.
 */
export interface PairResult {
  readonly index: number;
  readonly isSuccess: boolean;
  readonly amountMsat: bigint;
}

/** The lessons of one attempt. */
export interface Interpretation {
  /** Later results replace earlier ones for the same pair. */
  readonly pairs: readonly PairResult[];
  /** A node whose pairs all count as failed. */
  readonly failedNode?: string | undefined;
  /** The pair whose policy was outdated, which may deserve a second chance. */
  readonly policyPair?: number;
  /** Set if another route cannot help. */
  readonly reason?: FailureReason;
}

/** Interprets an attempt, which has succeeded unless there is a failure. */
export function interpretResult(
  route: PaymentRoute,
  failure: AttemptFailure | undefined,
): Interpretation {
  const { length } = route.hops;
  if (failure === undefined) return { pairs: successesBefore(route, length) };
  if (failure.sourceIndex === 0) return interpretLocal(route, failure);
  return failure.sourceIndex < length
    ? interpretForwarder(route, failure)
    : interpretPayee(route, failure);
}

function interpretLocal(route: PaymentRoute, { code }: AttemptFailure): Interpretation {
  // lnd would repeat these attempts until the payment times out.
  if (code === "EXPIRY_TOO_SOON" || code === "EXPIRY_TOO_FAR")
    return { pairs: [], reason: "FAILURE_REASON_ERROR" };
  if (!code.startsWith("INVALID_ONION")) return { pairs: [] };
  return {
    ...blameNode(route, 1),
    ...(route.hops.length === 1 && { reason: "FAILURE_REASON_ERROR" }),
  };
}

function interpretPayee(route: PaymentRoute, { code }: AttemptFailure): Interpretation {
  const { length } = route.hops;
  if (code === "MPP_TIMEOUT") return { pairs: successesBefore(route, length) };
  if (code === "INCORRECT_OR_UNKNOWN_PAYMENT_DETAILS") {
    return {
      pairs: successesBefore(route, length),
      reason: "FAILURE_REASON_INCORRECT_PAYMENT_DETAILS",
    };
  }
  const earlier = successesBefore(route, length - 1);
  // The previous node may have changed the amount or the time lock.
  if (code.startsWith("FINAL_") && length > 1) return { pairs: [...earlier, failed(length - 1)] };
  const { pairs, failedNode } = blameNode(route, length);
  return { pairs: [...earlier, ...pairs], failedNode, reason: "FAILURE_REASON_ERROR" };
}

function interpretForwarder(
  route: PaymentRoute,
  { code, sourceIndex: source }: AttemptFailure,
): Interpretation {
  const reached = successesBefore(route, source);
  const last = route.hops.length - 1;
  switch (code) {
    case "TEMPORARY_CHANNEL_FAILURE":
      return { pairs: [...reached, failed(source, incomingMsat(route, source))] };
    case "CHANNEL_DISABLED":
      return { pairs: [...reached, failed(source)], policyPair: source };
    case "UNKNOWN_NEXT_PEER":
    case "PERMANENT_CHANNEL_FAILURE":
    case "INVALID_ONION_VERSION":
    case "INVALID_ONION_HMAC":
    case "INVALID_ONION_KEY":
      return { pairs: [failed(source)] };
    case "AMOUNT_BELOW_MINIMUM":
    case "FEE_INSUFFICIENT":
    case "INCORRECT_CLTV_EXPIRY":
      if (source === 1) return { ...blameNode(route, 1), policyPair: source };
      return { pairs: [...reached.slice(0, -1), failed(source - 1)], policyPair: source };
    case "EXPIRY_TOO_SOON":
      return source === 1
        ? blameNode(route, 1)
        : { pairs: reached.map(({ index }) => failed(index)) };
    case "INVALID_ONION_BLINDING":
      if (source === last) return { pairs: reached, reason: "FAILURE_REASON_ERROR" };
      return { pairs: [...reached, failed(last, BigInt(getLastHop(route).forwardMsat))] };
    default:
      return blameNode(route, source);
  }
}

/** Blames the node at a position in the route, and the pairs on both sides of it. */
function blameNode({ hops }: PaymentRoute, position: number): Interpretation {
  const pairs = [position - 1, position]
    .filter((index) => index < hops.length)
    .map((index) => failed(index));
  return { pairs, failedNode: hops[position - 1]?.pubKey };
}

function failed(index: number, amountMsat = 0n): PairResult {
  return { index, isSuccess: false, amountMsat };
}

function successesBefore(route: PaymentRoute, end: number): readonly PairResult[] {
  return Array.from({ length: end }, (_, index) => ({
    index,
    isSuccess: true,
    // The amounts inside a blinded path are unknown.
    amountMsat: incomingMsat(route, index) || BigInt(getLastHop(route).forwardMsat),
  }));
}
