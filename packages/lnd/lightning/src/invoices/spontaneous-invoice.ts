import type { InvoiceRefusal } from "@leaderlab/ledger";
import { keysendType } from "../htlc/custom-records.ts";
import type { IncomingPayment } from "../htlc/incoming-payment.ts";
import { isValidKeysend, rejectDelta } from "./htlc-sets.ts";
import type { NewInvoice } from "./invoice-record.ts";

/** The values of `--accept-keysend`, `--accept-amp` and `--keysend-hold-time`. */
export interface SpontaneousSettings {
  readonly acceptsKeysend: boolean;
  readonly acceptsAmp: boolean;
  readonly keysendHoldMs?: number | undefined;
}

/**
 * Returns the invoice to create for a keysend or AMP payment, or the reason to reject it. Returns
 * undefined for any other payment.
 */
export function spontaneousInvoice(
  payment: IncomingPayment,
  { acceptsKeysend, acceptsAmp, keysendHoldMs = 0 }: SpontaneousSettings,
  nowUnixMs: number,
): NewInvoice | InvoiceRefusal | undefined {
  const { hash, paymentAddr, htlc, rejectDelta: minDelta = rejectDelta } = payment;
  const isKeysend = payment.amp === undefined;
  const preimage = isKeysend ? payment.records?.[keysendType] : "";
  if (preimage === undefined || !(isKeysend ? acceptsKeysend : acceptsAmp)) return undefined;
  const isValid = isKeysend ? isValidKeysend(payment) && paymentAddr === "" : paymentAddr !== "";
  if (!isValid || htlc.expiryHeight < htlc.acceptHeight + minDelta) {
    return isKeysend ? "INVALID_KEYSEND" : "AMP_ERROR";
  }
  const holdMs = isKeysend ? keysendHoldMs : 0;
  return {
    hash,
    preimage,
    paymentAddr,
    paymentRequest: "",
    memo: "",
    valueMsat: payment.totalMsat ?? String(payment.amountMsat),
    amountPaidMsat: "0",
    settleIndex: 0,
    createdUnixMs: nowUnixMs,
    settledUnix: 0,
    expirySeconds: Math.trunc(holdMs / 1000),
    finalCltvDelta: minDelta,
    features: isKeysend ? [8] : [8, 15, 30],
    isHold: holdMs !== 0,
    isKeysend,
    state: "OPEN",
    htlcs: [],
  };
}
