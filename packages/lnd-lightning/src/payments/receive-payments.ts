import type { Clock } from "@leaderlab/clock";
import type { HtlcKey, HtlcNotice, Ledger } from "@leaderlab/ledger";
import { LndError } from "@leaderlab/lnd-node";
import {
  type IncomingPayment,
  type PaymentOutcome,
  payeeRefusal,
} from "../htlc/incoming-payment.ts";
import type { ReceivePayment } from "../htlc/lightning-network.ts";
import type { HtlcModifier } from "../invoices/htlc-modifier.ts";
import { findHtlc } from "../invoices/htlc-sets.ts";
import type { InvoiceRegistry } from "../invoices/invoice-registry.ts";
import { type SpontaneousSettings, spontaneousInvoice } from "../invoices/spontaneous-invoice.ts";

/** What a payee needs. */
export interface ReceiveParts extends SpontaneousSettings {
  readonly identity: string;
  readonly invoices: InvoiceRegistry;
  readonly modifier: HtlcModifier;
  readonly ledger: Ledger | undefined;
  readonly clock: Pick<Clock, "unixNow">;
  /** Called for payments that pass no channel of the ledger, which reports the others itself. */
  readonly onHtlc: (htlc: HtlcNotice) => void;
  readonly onFault: (error: unknown) => void;
}

/** Accepts payments until the node ends: without a database their result would be unknown. */
export function receiveUntil(ended: AbortSignal, parts: ReceiveParts): ReceivePayment {
  return async (payment, signal) => {
    const either = AbortSignal.any([signal, ended]);
    const { chanId: channelId, htlcIndex } = payment.htlc;
    const key: HtlcKey = { node: parts.identity, channelId, htlcIndex };
    const payments = parts.ledger?.payments.has(key) ? parts.ledger.payments : undefined;
    // When a channel of the route closes, the payer gets its money back: the invoice must not count it.
    const unwatch = payments?.watch(key, () => {
      parts.invoices.cancelHtlc(payment).catch(parts.onFault);
    });
    try {
      const isGone = () => payments?.has(key) === false;
      const outcome = await judge(payment, parts, either, isGone).finally(unwatch);
      if (either.aborted) return { outcome: "lost" };
      if (payments === undefined) notifyDirect(payment, outcome, parts);
      else if (outcome.outcome === "settled") payments.settle(key, outcome.preimage);
      else payments.fail(key, payeeRefusal(outcome.detail));
      return outcome;
    } catch (error) {
      if (!either.aborted) parts.onFault(error);
      return { outcome: "lost" };
    }
  };
}

/** Passes an HTLC to its invoice, after creating that for a spontaneous payment and asking the modifier. */
async function judge(
  payment: IncomingPayment,
  parts: ReceiveParts,
  signal: AbortSignal,
  isGone: () => boolean,
): Promise<PaymentOutcome> {
  const { invoices, modifier } = parts;
  const spontaneous = spontaneousInvoice(payment, parts, parts.clock.unixNow());
  if (spontaneous === undefined && !modifier.isConnected) return invoices.receive(payment, signal);
  const known = await invoices.findFor(payment);
  // After a failover the same HTLC comes again, and must get the same answer.
  if (known && findHtlc(known, payment)) return invoices.receive(payment, signal);
  if (typeof spontaneous === "string") return { outcome: "refused", detail: spontaneous };
  if (spontaneous && !known) await invoices.add(spontaneous).catch(ignoreDuplicate);
  const invoice = known ?? (await invoices.findFor(payment));
  if (invoice === undefined) return { outcome: "refused", detail: "UNKNOWN_INVOICE" };
  const verdict = await modifier.ask(invoice, payment);
  if (verdict === "refuse" || signal.aborted || isGone()) {
    return { outcome: "refused", detail: "EXTERNAL_VALIDATION_FAILED" };
  }
  if (verdict === "cancelSet") return invoices.refuseSet(payment);
  const totalMsat = payment.totalMsat ?? String(payment.amountMsat);
  return invoices.receive({ ...payment, totalMsat, amountMsat: verdict }, signal);
}

/** Another part of the same payment was faster. */
function ignoreDuplicate(error: unknown): void {
  const reason = error instanceof LndError ? error.reason : undefined;
  if (reason !== "duplicateInvoice" && reason !== "duplicatePaymentAddr") throw error;
}

function notifyDirect(
  { htlc, amountMsat }: IncomingPayment,
  outcome: PaymentOutcome,
  { onHtlc }: ReceiveParts,
): void {
  const circuit = {
    incomingChannel: htlc.chanId,
    incomingIndex: htlc.htlcIndex,
    outgoingChannel: "0",
    outgoingIndex: 0,
  };
  const isSettled = outcome.outcome === "settled";
  const incoming = { amountMsat, timeLock: htlc.expiryHeight };
  const change: HtlcNotice["change"] = isSettled
    ? { kind: "settle", preimage: outcome.preimage }
    : { kind: "linkFail", incoming, refusal: payeeRefusal(outcome.detail) };
  onHtlc({ ...circuit, type: "RECEIVE", change });
  onHtlc({ ...circuit, type: "UNKNOWN", change: { kind: "final", isSettled } });
}
