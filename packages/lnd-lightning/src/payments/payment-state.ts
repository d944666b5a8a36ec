/** How attempts change a payment, as pure functions. Mirrors: lnd payments/db MPPayment. */
import { LndError } from "@leaderlab/lnd-node";
import {
  type FailureReason,
  lastHopOf,
  type PaymentAttempt,
  type PaymentRecord,
  type PaymentRoute,
} from "../htlc/payment-record.ts";

/** How an attempt ended. A reason ends the whole payment. */
export interface AttemptResult extends Pick<PaymentAttempt, "preimage" | "failure"> {
  readonly reason?: FailureReason | undefined;
}

/** A payment is one record, which must fit into one request to etcd. */
export const maxAttempts = 1100;

/** The attempts that are in flight or have succeeded. */
export function liveAttempts({ attempts }: PaymentRecord): readonly PaymentAttempt[] {
  return attempts.filter(({ status }) => status !== "FAILED");
}

/** What has still to be sent. */
export function remainingMsat(payment: PaymentRecord): bigint {
  return liveAttempts(payment).reduce(
    (rest, { route }) => rest - BigInt(lastHopOf(route).forwardMsat),
    BigInt(payment.valueMsat),
  );
}

/** Whether the node has to look for another route. */
export function needsAttempt(payment: PaymentRecord): boolean {
  const isDecided = payment.preimage !== "" || payment.failureReason !== "FAILURE_REASON_NONE";
  return !isDecided && !payment.isManual && remainingMsat(payment) > 0n;
}

/** Throws LndError when an attempt does not fit the earlier ones. This is what keeps a payer from sending too much. */
export function checkAttempt(payment: PaymentRecord, route: PaymentRoute): void {
  if (payment.status === "SUCCEEDED") throw new LndError("alreadyPaid");
  if (payment.preimage !== "") throw new LndError("paymentHasSettled");
  if (payment.failureReason !== "FAILURE_REASON_NONE") throw new LndError("paymentHasFailed");
  if (payment.attempts.length >= maxAttempts) throw new LndError("tooManyAttempts", maxAttempts);
  const last = lastHopOf(route);
  const other = lastHopOf(liveAttempts(payment)[0]?.route ?? route);
  if (last.totalMsat && !other.totalMsat) throw new LndError("paymentNotInParts");
  if (last.paymentAddr !== other.paymentAddr) throw new LndError("partAddressMismatch");
  if (last.totalMsat !== other.totalMsat) throw new LndError("partTotalMismatch");
  const excess = BigInt(last.forwardMsat) - remainingMsat(payment);
  const value = BigInt(payment.valueMsat);
  if (excess < 0n && !last.totalMsat) throw new LndError("partWithoutAddress");
  if (excess > 0n) throw new LndError("partsExceedAmount", value + excess, value);
}

/** Notes why a payment fails; the first reason stays. */
export function withReason(
  payment: PaymentRecord,
  reason: FailureReason | undefined,
): PaymentRecord {
  const isDecided = payment.preimage !== "" || payment.failureReason !== "FAILURE_REASON_NONE";
  return reason === undefined || isDecided
    ? payment
    : withStatus({ ...payment, failureReason: reason });
}

/** Ends an attempt; has no effect on one that has ended. */
export function withResult(
  payment: PaymentRecord,
  id: number,
  { reason, ...result }: AttemptResult,
  endUnixMs: number,
): PaymentRecord {
  const index = payment.attempts.findIndex((attempt) => attempt.id === id);
  const attempt = payment.attempts[index];
  if (attempt?.status !== "IN_FLIGHT") return payment;
  const status = result.preimage === undefined ? "FAILED" : "SUCCEEDED";
  return withStatus({
    ...withReason(payment, reason),
    attempts: payment.attempts.with(index, { ...attempt, ...result, status, endUnixMs }),
    preimage: result.preimage ?? payment.preimage,
  });
}

/** A number that grows with each change of a payment. */
export function progressOf({ attempts, failureReason }: PaymentRecord): number {
  const ended = attempts.filter(({ status }) => status !== "IN_FLIGHT");
  return attempts.length + ended.length + Number(failureReason !== "FAILURE_REASON_NONE");
}

function withStatus(payment: PaymentRecord): PaymentRecord {
  if (payment.attempts.some(({ status }) => status === "IN_FLIGHT")) return payment;
  if (payment.preimage !== "") return { ...payment, status: "SUCCEEDED" };
  return payment.failureReason === "FAILURE_REASON_NONE"
    ? payment
    : { ...payment, status: "FAILED" };
}
