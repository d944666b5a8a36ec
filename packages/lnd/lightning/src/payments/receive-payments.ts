import { abortable, type Clock, LinkedAbortController, untilResumed } from "@leaderlab/clock";
import type { HtlcKey, HtlcNotice, Ledger } from "@leaderlab/ledger";
import { hasChange, type LndRelease, type Log } from "@leaderlab/lnd-node";
import { keysendType } from "../htlc/custom-records.ts";
import {
  type IncomingPayment,
  type PaymentOutcome,
  toPayeeFailure,
} from "../htlc/incoming-payment.ts";
import type { ReceivePayment } from "../htlc/lightning-network.ts";
import type { HtlcModifier } from "../invoices/htlc-modifier.ts";
import { findHtlc } from "../invoices/htlc-sets.ts";
import type { InvoiceRegistry } from "../invoices/invoice-registry.ts";
import { isDuplicateInvoice } from "../invoices/invoice-store.ts";
import type { KeysendTimers } from "../invoices/keysend-timers.ts";
import { type SpontaneousSettings, spontaneousInvoice } from "../invoices/spontaneous-invoice.ts";
import { draftOfferInvoice, type OfferDeps, takeOfferRequest } from "../offers/offer-payment.ts";

/** What a node logs when it refuses a keysend payment only because the feature is off. */
export const keysendOffText = "Refused a keysend payment, because --accept-keysend is not set";

/** The dependencies for receiving payments. */
export interface ReceiveDeps extends SpontaneousSettings {
  readonly identity: string;
  readonly release: LndRelease;
  readonly invoices: InvoiceRegistry;
  /** Undefined if the node has no offers. */
  readonly offers?: OfferDeps | undefined;
  readonly keysendTimers: KeysendTimers;
  readonly modifier: HtlcModifier;
  /** How many blocks an HTLC must have left. */
  readonly rejectDelta?: number;
  readonly ledger: Ledger | undefined;
  readonly clock: Clock;
  /**
   * Reports the HTLC events of direct payments. For payments over channels, the ledger reports
   * them.
   */
  readonly onHtlc: (htlc: HtlcNotice) => void;
  readonly onFault: (error: unknown) => void;
  readonly log: Log;
}

/**
 * Returns the handler for incoming HTLCs. The handler replies "lost" once `stopping` has aborted,
 * or if the database fails.
 */
export function createPaymentReceiver(stopping: AbortSignal, deps: ReceiveDeps): ReceivePayment {
  return async (incoming, signal) => {
    const payment = { ...incoming, rejectDelta: deps.rejectDelta };
    const combined = new LinkedAbortController(signal, stopping);
    const { chanId: channelId, htlcIndex } = payment.htlc;
    const key: HtlcKey = { node: deps.identity, channelId, htlcIndex };
    const payments = deps.ledger?.payments.has(key) ? deps.ledger.payments : undefined;
    let unwatch: (() => void) | undefined;
    const trimmed = new Promise<undefined>((resolve) => {
      unwatch = payments?.watch(key, () => {
        // lnd does not tell an invoice that its HTLC has gone to the miners, so it can still settle.
        if (isTrimmed(key, deps)) resolve(undefined);
        // An earlier HTLC on the route has timed out on chain, and the payer gets a refund.
        else deps.invoices.cancelHtlc(payment).catch(deps.onFault);
      });
    });
    let processing: Promise<PaymentOutcome> | undefined;
    try {
      const wasRemoved = () => payments?.has(key) === false;
      const resumed = untilResumed(deps.clock, combined.signal);
      if (resumed) {
        await Promise.race([resumed, new Promise<void>((moved) => payments?.watch(key, moved))]);
        if (wasRemoved()) return { outcome: "refused" };
        const acceptHeight = deps.ledger?.chain.tip.height ?? payment.htlc.acceptHeight;
        payment.htlc = { ...payment.htlc, acceptHeight };
      }
      // Return on abort even if the database hangs, so that the payer retries with the successor.
      processing = abortable(
        processHtlc(payment, deps, combined.signal, wasRemoved),
        combined.signal,
      );
      const outcome = await Promise.race([processing, trimmed]).finally(unwatch);
      if (combined.signal.aborted) return { outcome: "lost" };
      if (outcome === undefined) return { outcome: "refused" };
      const isUnknown = outcome.outcome === "refused" && outcome.detail === "UNKNOWN_INVOICE";
      if (isUnknown && !deps.acceptsKeysend && payment.records?.[keysendType] !== undefined) {
        deps.log("WRN", "INVC", keysendOffText);
      }
      if (payments === undefined) notifyDirect(payment, outcome, deps);
      else if (outcome.outcome === "settled") payments.settle(key, outcome.preimage);
      else payments.fail(key, toPayeeFailure(outcome.detail));
      return outcome;
    } catch (error) {
      if (!combined.signal.aborted) deps.onFault(error);
      return { outcome: "lost" };
    } finally {
      unwatch?.();
      // The invoice holds a trimmed HTLC until it is resolved, or the node stops.
      const unlink = () => combined.unlink();
      void Promise.resolve(processing).then(unlink, unlink);
    }
  };
}

/** Whether an incoming HTLC is too small for an output in the commitment that has closed its channel. */
function isTrimmed({ channelId, htlcIndex }: HtlcKey, { ledger, identity }: ReceiveDeps): boolean {
  const channel = ledger?.channelOf(channelId);
  const htlc = channel?.htlcs.find(({ from, index }) => from !== identity && index === htlcIndex);
  if (!channel?.closing?.isForced || htlc === undefined) return false;
  return !channel.hasOutput(htlc, channel.closing.by);
}

/**
 * Passes an HTLC to its invoice. First creates the invoice for a spontaneous payment or a payment
 * to an offer, and consults the HtlcModifier.
 */
async function processHtlc(
  incoming: IncomingPayment,
  deps: ReceiveDeps,
  signal: AbortSignal,
  wasRemoved: () => boolean,
): Promise<PaymentOutcome> {
  const { invoices, modifier } = deps;
  const [payment, offerRequest] = takeOfferRequest(incoming);
  const spontaneous =
    offerRequest && deps.offers
      ? await draftOfferInvoice(payment, offerRequest, deps.offers)
      : spontaneousInvoice(payment, deps, deps.clock.unixNow());
  if (spontaneous === undefined && !modifier.isConnected) return invoices.receive(payment, signal);
  const existing = await invoices.findFor(payment);
  // After a failover the same HTLC is replayed, and it must get the same result.
  if (existing && findHtlc(existing, payment)) return invoices.receive(payment, signal);
  if (typeof spontaneous === "string") return { outcome: "refused", detail: spontaneous };
  // Before 0.22, every such HTLC tries to add its invoice, which can use up an index.
  if (spontaneous && (existing === undefined || invoices.rules.addsForEveryHtlc)) {
    const added = await invoices.add(spontaneous).catch(ignoreDuplicate);
    if (added?.isHold) deps.keysendTimers.start(added.hash, deps.keysendHoldMs ?? 0);
  }
  const invoice = existing ?? (await invoices.findFor(payment));
  if (invoice === undefined) return { outcome: "refused", detail: "UNKNOWN_INVOICE" };
  const decision = await modifier.intercept(invoice, payment);
  if (decision === "refuse" && hasChange(deps.release, "modifierErrorDetail"))
    return { outcome: "refused", detail: "INVOICE_INTERCEPTOR_ERROR" };
  if (decision === "refuse" || signal.aborted || wasRemoved()) {
    return { outcome: "refused", detail: "EXTERNAL_VALIDATION_FAILED" };
  }
  if (decision === "cancelSet") return invoices.refuseSet(payment);
  const totalMsat = payment.totalMsat ?? String(payment.amountMsat);
  return invoices.receive({ ...payment, totalMsat, amountMsat: decision }, signal);
}

/** Ignores the error when the invoice exists, such as from another part of the same payment. */
function ignoreDuplicate(error: unknown): undefined {
  if (!isDuplicateInvoice(error)) throw error;
}

function notifyDirect(
  { htlc, amountMsat }: IncomingPayment,
  outcome: PaymentOutcome,
  { onHtlc }: ReceiveDeps,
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
    : { kind: "linkFail", incoming, refusal: toPayeeFailure(outcome.detail) };
  onHtlc({ ...circuit, type: "RECEIVE", change });
  onHtlc({ ...circuit, type: "UNKNOWN", change: { kind: "final", isSettled } });
}
