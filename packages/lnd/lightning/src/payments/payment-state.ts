/** Pure functions that apply attempts to a payment. Mirrors: lnd payments/db MPPayment. */
import { LndError } from "@leaderlab/lnd-node";
import {
  type FailureReason,
  getLastHop,
  type PaymentAttempt,
  type PaymentRecord,
  type PaymentRoute,
} from "../htlc/payment-record.ts";

/** The result of an attempt. If `reason` is set, the whole payment fails. */
export interface AttemptResult extends Pick<PaymentAttempt, "preimage" | "failure"> {
  readonly reason?: FailureReason | undefined;
  /** Like `reason`, but only for a payment that has none yet. */
  readonly defaultReason?: FailureReason | undefined;
}

/**
 * The maximum number of attempts per payment. A payment is stored as one record, which must fit
 * into one etcd request.
 */
export const maxAttempts = 1100;

/** Returns the attempts that are in flight or have succeeded. */
export function liveAttempts({ attempts }: PaymentRecord): readonly PaymentAttempt[] {
  return attempts.filter(({ status }) => status !== "FAILED");
}

/** Returns the amount that has not been sent yet. */
export function remainingMsat(payment: PaymentRecord): bigint {
  return liveAttempts(payment).reduce(
    (rest, { route }) => rest - BigInt(getLastHop(route).forwardMsat),
    BigInt(payment.valueMsat),
  );
}

/** Returns whether a payment's `timeout_seconds` have passed. */
export function hasTimedOut({ createdUnixMs, limits }: PaymentRecord, nowUnixMs: number): boolean {
  return nowUnixMs - createdUnixMs >= (limits?.timeoutMs ?? Infinity);
}

/** Returns whether a part of a payment has succeeded, or the payment has a reason to fail. */
export function isDecided({ preimage, failureReason }: PaymentRecord): boolean {
  return preimage !== "" || failureReason !== "FAILURE_REASON_NONE";
}

/** Returns whether the node has to find another route. */
export function needsAttempt(payment: PaymentRecord): boolean {
  return !isDecided(payment) && !payment.isManual && remainingMsat(payment) > 0n;
}

/**
 * Throws an `LndError` if an attempt conflicts with earlier attempts. This check prevents
 * overpayment.
 */
export function checkAttempt(payment: PaymentRecord, route: PaymentRoute): void {
  if (payment.status === "SUCCEEDED") throw new LndError("alreadyPaid");
  if (payment.preimage !== "") throw new LndError("paymentHasSettled");
  if (payment.failureReason !== "FAILURE_REASON_NONE") throw new LndError("paymentHasFailed");
  if (payment.attempts.length >= maxAttempts) throw new LndError("tooManyAttempts", maxAttempts);
  const finalHop = getLastHop(route);
  const earlierFinalHop = getLastHop(liveAttempts(payment)[0]?.route ?? route);
  if (finalHop.totalMsat && !earlierFinalHop.totalMsat) throw new LndError("paymentNotInParts");
  if (finalHop.paymentAddr !== earlierFinalHop.paymentAddr)
    throw new LndError("partAddressMismatch");
  if (finalHop.totalMsat !== earlierFinalHop.totalMsat) throw new LndError("partTotalMismatch");
  const excess = BigInt(finalHop.forwardMsat) - remainingMsat(payment);
  const value = BigInt(payment.valueMsat);
  if (excess < 0n && !finalHop.totalMsat) throw new LndError("partWithoutAddress");
  if (excess > 0n) throw new LndError("partsExceedAmount", value + excess, value);
}

/**
 * Records why a payment fails. The last reason wins, and stays even if another part succeeds.
 * Mirrors: lnd payments/db Fail.
 */
export function withReason(
  payment: PaymentRecord,
  reason: FailureReason | undefined,
): PaymentRecord {
  return reason === undefined || reason === payment.failureReason
    ? payment
    : withStatus({ ...payment, failureReason: reason });
}

/** Records an attempt's result. Does nothing if the attempt is already resolved. */
export function withResult(
  payment: PaymentRecord,
  id: number,
  { reason, defaultReason, ...result }: AttemptResult,
  endUnixMs: number,
): PaymentRecord {
  const index = payment.attempts.findIndex((attempt) => attempt.id === id);
  const attempt = payment.attempts[index];
  if (attempt?.status !== "IN_FLIGHT") return payment;
  const status = result.preimage === undefined ? "FAILED" : "SUCCEEDED";
  const hasReason = payment.failureReason !== "FAILURE_REASON_NONE";
  return withStatus({
    ...withReason(payment, reason ?? (hasReason ? undefined : defaultReason)),
    attempts: payment.attempts.with(index, { ...attempt, ...result, status, endUnixMs }),
    preimage: result.preimage ?? payment.preimage,
  });
}

/** Returns whether `payment` is a later state than `previous`. */
export function isNewer(payment: PaymentRecord, previous: PaymentRecord): boolean {
  const changes = changeCount(payment) - changeCount(previous);
  return changes > 0 || (changes === 0 && payment.failureReason !== previous.failureReason);
}

/** Returns a number that increases with each change to a payment, except for a replaced reason. */
export function changeCount({ attempts, failureReason }: PaymentRecord): number {
  const resolved = attempts.filter(({ status }) => status !== "IN_FLIGHT");
  return attempts.length + resolved.length + Number(failureReason !== "FAILURE_REASON_NONE");
}

function withStatus(payment: PaymentRecord): PaymentRecord {
  if (payment.attempts.some(({ status }) => status === "IN_FLIGHT")) return payment;
  if (payment.preimage !== "") return { ...payment, status: "SUCCEEDED" };
  return payment.failureReason === "FAILURE_REASON_NONE"
    ? payment
    : { ...payment, status: "FAILED" };
}
