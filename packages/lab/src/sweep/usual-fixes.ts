import { parsePoint, sendsPayment } from "../points/point-names.ts";
import type { TracedCall } from "../points/traced-call.ts";
import type { FaultDescription } from "./describe-fault.ts";
import type { Finding } from "./finding.ts";

/** The failover guide has a row for each of these. */
export const usualFixes = {
  reconnect: "Connect again after any error, and never give up.",
  resubscribe: "Subscribe again after any end of a stream. A graceful stop ends it with status OK.",
  catchUp:
    "Pass your last settle_index. lnd replays nothing for an index of 0, so also look up your open invoices after each reconnect.",
  trackPayment:
    "Call TrackPaymentV2 until the payment is final, and book its fee. After a broken call, NOT_FOUND is no reason to refund: send the same invoice again, unless it is an AMP invoice.",
  spendOnce:
    "A broken call can take effect after a lookup has found nothing, so make a second one harmless. Keep a keysend's preimage, and give every attempt of SendCoins the same outpoints, which needs lnd 0.18.3.",
  resolveHold:
    "Look the invoice up or reopen SubscribeSingleInvoice after an error, and repeat SettleInvoice or CancelInvoice until lnd answers.",
  bookOnce:
    "A broken call may have taken effect, and an update may arrive twice. Ask lnd until it answers, and book each hash once.",
  resume:
    "Store each invoice and payment before you hand it out or send it. At startup, look up each pending invoice, and treat each pending payment as a broken call.",
  outlastTimeout:
    "A timeout is not a failure. Keep the item pending, and ask lnd until it is final.",
  retryLookup:
    "A lookup that fails says nothing about the payment or invoice. Keep it pending, and ask again.",
} as const;

/** Chooses the fix that fits what was observed. */
export function chooseFix(
  { fault, calls }: FaultDescription,
  findings: readonly Finding[],
): string {
  const has = (kind: Finding["kind"]) => findings.some((finding) => finding.kind === kind);
  const { kind, method = "" } = parsePoint(fault.point);
  if (has("spent")) return usualFixes.spendOnce;
  if (has("disconnected")) return usualFixes.reconnect;
  if (fault.kind === "crash") return usualFixes.resume;
  if (fault.kind === "stall") return usualFixes.outlastTimeout;
  if (fault.kind === "reboot" && calls.later.some(isFailedLookup)) return usualFixes.retryLookup;
  if (has("held") || /^(Settle|Cancel)Invoice$/.test(method)) return usualFixes.resolveHold;
  if (has("invoice")) return chooseInvoiceFix(calls);
  if (has("payment") || kind === "in-flight" || sendsPayment(method) || /Payment/.test(method))
    return usualFixes.trackPayment;
  return fault.kind === "disconnect" ? usualFixes.spendOnce : usualFixes.bookOnce;
}

const isFailedLookup = ({ method, end }: TracedCall) =>
  /^(Lookup|Track|List)/.test(method) && end?.code === "UNKNOWN";

/** Chooses the fix for a missed settlement, depending on whether the app polls or subscribes. */
function chooseInvoiceFix({ interrupted, later }: FaultDescription["calls"]): string {
  const streams = [...interrupted, ...later].filter(({ method }) =>
    /^Subscribe.*Invoice/.test(method),
  );
  if (streams.length === 0) return usualFixes.bookOnce;
  const hasReopened = streams.every(({ method }) => later.some((call) => call.method === method));
  return hasReopened ? usualFixes.catchUp : usualFixes.resubscribe;
}
