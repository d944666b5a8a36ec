import type { FaultCalls } from "../points/faults/fault-kind.ts";
import { lapse } from "../points/faults/lapse.ts";
import { resolvesHold, sendsOnChain, sendsPayment, spends } from "../points/point-names.ts";
import {
  isAboutFunds,
  isSubscription,
  reportsOutcome,
  type TracedCall,
} from "../points/traced-call.ts";
import type { FaultDescription } from "./describe-fault.ts";
import type { Finding } from "./finding.ts";

/** The advice for each mistake. docs/reference/usual-fixes.md is generated from this table and from each fault's `usualFix`. */
export const usualFixes = {
  reconnect: "Connect again after any error, and never give up.",
  resubscribe: "Subscribe again after any end of a stream. A graceful stop ends it with status OK.",
  catchUp:
    "After each reconnect, look up every invoice that you have not seen SETTLED or CANCELED. Don't rely on a replay from your last settle_index: native SQL replays in the wrong order, and index 0 replays nothing.",
  listDeposits:
    "SubscribeTransactions replays nothing. Poll GetTransactions from a stored height, and move that only past blocks that have enough confirmations.",
  trackPayment:
    "Call TrackPaymentV2 until the payment is final, and book its fee. If your payment call was interrupted, don't refund on NOT_FOUND. Retry with the same invoice instead, unless it is an AMP invoice, which lnd would pay again.",
  awaitChannels:
    "Before you retry an interrupted payment, wait until ListChannels shows your channels as active.",
  spendOnce:
    "An interrupted call can take effect after a lookup has found nothing, so make retries idempotent. For a keysend, reuse the preimage. For SendCoins, pass the same outpoints, which needs lnd 0.18.3.",
  resolveHold:
    "If SubscribeSingleInvoice fails, reopen it or look the invoice up. Retry SettleInvoice or CancelInvoice until the call succeeds. You can also stop once a lookup shows that the invoice is settled, canceled or deleted. A successful SettleInvoice only releases the preimage, so follow the invoice until it is final.",
  awaitFinalInvoice:
    "An invoice is final only when it is SETTLED or CANCELED. Keep following it until then, even if it is ACCEPTED or past its expiry.",
  bookCollected:
    "Book the sum of the SETTLED entries in htlcs, once the invoice is final. SubscribeInvoices never reports a payment that was collected in part, so only a lookup finds that. Never take CANCELED as proof that the preimage is secret. Read preimage_released too.",
  bookOnce:
    "An interrupted call may have taken effect, and an update may arrive twice. Ask lnd until it answers, and book each hash once.",
} as const;

/** Returns the fix for a mistake that the lab has seen the app make, if there is one. */
export function chooseFix(
  { fault, calls, allLaterCalls, hasPaidTooEarly }: FaultDescription,
  findings: readonly Finding[],
): string | undefined {
  const has = (kind: Finding["kind"]) => findings.some((finding) => finding.kind === kind);
  const { usualFix } = fault.kind;
  if (has("spent")) return usualFixes.spendOnce;
  if (has("disconnected")) return usualFixes.reconnect;
  if (has("deposit")) return usualFixes.listDeposits;
  if (
    hasPaidTooEarly &&
    findings.every(({ kind, isInLaterRun }) => kind === "check" && !isInLaterRun)
  )
    return usualFixes.awaitChannels;
  if (fault.kind === lapse && !has("held") && !findings[0]?.isInLaterRun) return usualFix?.text;
  // Each fault's fix is about an invoice or a payment that the app has lost track of.
  const wasPending =
    has("invoice") || has("payment") || has("held") || calls.interrupted.some(concernsOneItem);
  if (wasPending && usualFix?.isSupported(calls) && !findings[0]?.isInLaterRun)
    return usualFix.text;
  if (has("held")) return usualFixes.resolveHold;
  const interruptedCallFix = chooseFixForInterruptedCall(calls);
  if (interruptedCallFix) return interruptedCallFix;
  if (has("invoice")) return chooseInvoiceFix(calls.interrupted, allLaterCalls);
  return has("payment") ? usualFixes.trackPayment : undefined;
}

/** Whether a call creates, changes or asks about an invoice, a payment or a transaction. */
const concernsOneItem = (call: TracedCall) =>
  !isSubscription(call) &&
  (isAboutFunds(call) || spends(call.method) || call.method.includes("Invoice"));

/** Chooses the fix for a missed settlement, depending on whether the app polls or subscribes. */
function chooseInvoiceFix(interrupted: readonly TracedCall[], later: readonly TracedCall[]) {
  const streams = [...interrupted, ...later].filter(({ method }) =>
    /^Subscribe.*Invoice/.test(method),
  );
  if (streams.length === 0) return usualFixes.bookOnce;
  const hasReopened = streams.every(({ method }) => later.some((call) => call.method === method));
  return hasReopened ? usualFixes.catchUp : usualFixes.resubscribe;
}

/** Chooses the fix for an interrupted call whose outcome the app has never found out. */
function chooseFixForInterruptedCall({ interrupted, later }: FaultCalls): string | undefined {
  for (const { method } of interrupted.filter(({ end }) => end && end.code !== "OK")) {
    if (sendsPayment(method) && !later.some(reportsPaymentOutcome)) return usualFixes.trackPayment;
    if (later.some((call) => call.method === method)) continue;
    if (sendsOnChain(method)) return usualFixes.spendOnce;
    if (resolvesHold(method)) return usualFixes.resolveHold;
  }
  return undefined;
}

/** The reply of an older payment call, such as SendPaymentSync, has no state, but is always final. */
const reportsPaymentOutcome = (call: TracedCall) =>
  (/Payment/.test(call.method) && reportsOutcome(call)) ||
  (sendsPayment(call.method) && call.end?.code === "OK");
