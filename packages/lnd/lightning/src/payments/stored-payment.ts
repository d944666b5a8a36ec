import { blockPadding } from "../htlc/check-limits.ts";
import {
  type PaymentAttempt,
  type PaymentRecord,
  type PaymentRoute,
  withPayload,
} from "../htlc/payment-record.ts";

/** An attempt as the first leaderlab release stored it: one channel, without a fee. */
interface LegacyAttempt extends Omit<PaymentAttempt, "route" | "hash"> {
  readonly chanId: string;
  readonly route?: PaymentRoute;
}

/**
 * A payment as it was stored before multi-part support, with its last attempt and any earlier
 * failed attempts.
 */
interface LegacyPayment extends Omit<PaymentRecord, "attempts"> {
  readonly attempt?: LegacyAttempt;
  readonly earlier?: readonly LegacyAttempt[];
}

/** A payment in any of its stored formats. */
export type StoredPayment = PaymentRecord | LegacyPayment;

/** Converts a stored payment to the current format. */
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
