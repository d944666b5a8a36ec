import type { Failover } from "../points/failover.ts";
import { parsePoint } from "../points/point-names.ts";
import type { Finding } from "./finding.ts";

/** The failover guide has a row for each of these. */
export const usualFixes = {
  reconnect: "Connect again after any error, and never give up.",
  resubscribe: "Subscribe again after any end of a stream. A graceful stop ends it with status OK.",
  catchUp:
    "Pass your last settle_index. lnd replays nothing for an index of 0, so also look up your open invoices after each reconnect.",
  trackPayment:
    "Call TrackPaymentV2 until the payment is final, and book its fee. Refund only after FAILED. NOT_FOUND is not final, so send the same invoice again, unless it is an AMP invoice.",
  spendOnce:
    "Look for the first attempt before you send again. Keep a keysend's preimage, and give a transaction a label.",
  resolveHold:
    "Look the invoice up or reopen SubscribeSingleInvoice after an error, and repeat SettleInvoice or CancelInvoice until lnd answers.",
  bookOnce:
    "A broken call may have taken effect, and an update may arrive twice. Ask lnd until it answers, and book each hash once.",
} as const;

/** Chooses the fix that fits what was observed. */
export function chooseFix(failover: Failover, findings: readonly Finding[]): string {
  const has = (kind: Finding["kind"]) => findings.some((finding) => finding.kind === kind);
  const { kind, method = "" } = parsePoint(failover.failure.point);
  if (has("spent")) return usualFixes.spendOnce;
  if (has("disconnected")) return usualFixes.reconnect;
  if (has("held") || /^(Settle|Cancel)Invoice$/.test(method)) return usualFixes.resolveHold;
  if (has("invoice")) return chooseInvoiceFix(failover);
  const isPayment = has("payment") || kind === "in-flight" || /Payment|^SendToRoute/.test(method);
  return isPayment ? usualFixes.trackPayment : usualFixes.bookOnce;
}

/** Chooses the fix for a missed settlement, depending on whether the app polls or subscribes. */
function chooseInvoiceFix({ interrupted, later }: Failover): string {
  const streams = [...interrupted, ...later].filter(({ method }) =>
    /^Subscribe.*Invoice/.test(method),
  );
  if (streams.length === 0) return usualFixes.bookOnce;
  const hasReopened = streams.every(({ method }) => later.some((call) => call.method === method));
  return hasReopened ? usualFixes.catchUp : usualFixes.resubscribe;
}
