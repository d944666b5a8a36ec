import { blockPadding } from "../htlc/check-limits.ts";
import {
  type PaymentAttempt,
  type PaymentRecord,
  type PaymentRoute,
  withPayload,
} from "../htlc/payment-record.ts";

/** The first release stored only the channel: one hop without a fee. */
interface FormerAttempt extends Omit<PaymentAttempt, "route" | "hash"> {
  readonly chanId: string;
  readonly route?: PaymentRoute;
}

/** A payment from before payments had parts: its last attempt, and those that failed before. */
interface FormerPayment extends Omit<PaymentRecord, "attempts"> {
  readonly attempt?: FormerAttempt;
  readonly earlier?: readonly FormerAttempt[];
}

/** A payment as any release has stored it. */
export type StoredPayment = PaymentRecord | FormerPayment;

/** Converts a stored payment to today's form. */
export function upgradePayment(stored: StoredPayment, blockHeight: () => number): PaymentRecord {
  if ("attempts" in stored) return stored;
  const { attempt, earlier = [], ...payment } = stored;
  const { hash, preimage, paymentAddr, valueMsat: totalMsat, records } = payment;
  const expiry = blockHeight() + payment.finalCltvDelta + blockPadding;
  const attempts = [...earlier, ...(attempt ? [attempt] : [])].map(({ chanId, route, ...rest }) => {
    const hops = [{ chanId, pubKey: payment.destination, forwardMsat: totalMsat, expiry }];
    const payload = { records, ...(paymentAddr !== "" && { paymentAddr, totalMsat }) };
    return {
      ...rest,
      hash,
      route: withPayload(route ?? { hops, totalMsat, totalTimeLock: expiry }, payload),
      ...(rest.status === "SUCCEEDED" && { preimage }),
    };
  });
  return { ...payment, attempts };
}
