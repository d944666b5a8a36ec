/** Says what has become of a payment whose end the page did not get in a reply. */

import type { NetworkStatus, Payment } from "@leaderlab/lnd-sim";
import { describePayment, describeTerms } from "./format.ts";

/** What following a payment needs to know about the lab. */
export interface FollowContext {
  readonly network: Pick<NetworkStatus, "nodes" | "channels" | "invoices" | "payments" | "isReal">;
  readonly isOffline: boolean;
}

/** Finds the lab's record of an invoice, which may have been pasted as a URI or in upper case. */
export function findInvoice({ network }: FollowContext, text: string) {
  const pasted = text.toLowerCase();
  return network.invoices.find(({ invoice }) => invoice !== "" && pasted.includes(invoice));
}

/** Describes a payment that was cut short, so that nobody pays again what has been paid. */
export function followInterruptedPayment(lab: FollowContext, text: string): string {
  const invoice = findInvoice(lab, text);
  const start = "The payment was interrupted";
  if (invoice?.state === "settled") {
    const terms = describeTerms({ ...invoice, satoshis: invoice.paidSatoshis });
    return `${start}, but it went through: ${terms} to ${invoice.payee}.`;
  }
  if (invoice === undefined || lab.isOffline)
    return `${start}, and its result is unknown. Look up the invoice before you pay again.`;
  const { nodes, channels, payments, isReal } = lab.network;
  const own = payments.find(({ paymentHash }) => paymentHash === invoice.paymentHash);
  // The lab names a running, simulated peer as the payer. Otherwise, any HTLC may be this one.
  const knowsPayer = !isReal && nodes.every(({ isPeer, isOnline }) => isOnline || !isPeer);
  const isInFlight = own
    ? own.status !== "failed"
    : invoice.payer !== null || (!knowsPayer && channels.some(({ inFlight }) => inFlight > 0));
  if (invoice.state === "held" || invoice.state === "released" || isInFlight)
    return `${start}, and may still go through. Don’t pay again yet.`;
  const absent = nodes.find(
    (node) => !node.isOnline && (!node.isPeer || node.name === invoice.payee),
  );
  return absent
    ? `${start}. Its result will be known when ${absent.name} serves again.`
    : `${start}. Nothing was paid.`;
}

/** Describes a payment that its payee held at first. */
export function followHeldPayment(lab: FollowContext, payment: Payment): string {
  const isSame = ({ paymentHash }: { paymentHash: string }) => paymentHash === payment.paymentHash;
  const [invoice, own] = [lab.network.invoices.find(isSame), lab.network.payments.find(isSame)];
  if (invoice === undefined) return "";
  if (invoice.state === "held") return describePayment(payment);
  if (invoice.state === "released") return describePayment({ ...payment, status: "released" });
  if (invoice.state === "canceled" && invoice.isReleased)
    return `The payment of ${describeTerms(payment)} was not collected in full.`;
  return invoice.state === "settled"
    ? describePayment({ ...payment, status: "settled", feeMsat: own?.feeMsat ?? null })
    : `The payment of ${describeTerms(payment)} was canceled. Nothing was paid.`;
}
