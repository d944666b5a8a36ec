import type { InvoiceSummary, LightningNetwork, PaymentSummary } from "@leaderlab/lnd-lightning";
import { findHoldPreimage } from "../counterparty/lab-invoices.ts";
import { stateNames } from "../counterparty/read-invoice.ts";
import type { NetworkInvoice, NetworkPayment, NetworkStatus } from "./network-status.ts";

/** How many invoices of the other nodes are listed, besides held and released ones. */
const maxOtherInvoices = 20;

interface ActivityOptions {
  readonly lightning: LightningNetwork;
  readonly names: ReadonlyMap<string, string>;
  readonly chosen: string;
  readonly nowUnixMs: number;
}

const paymentStatuses = { IN_FLIGHT: "inFlight", SUCCEEDED: "settled", FAILED: "failed" } as const;

/** Lists the invoices and payments that concern one node. Each side's records complete the other's. */
export function listActivity(
  options: ActivityOptions,
): Pick<NetworkStatus, "invoices" | "payments"> {
  const { lightning, names, chosen } = options;
  const nodes = [...(lightning.activity ?? [])].filter(([pubkey]) => names.has(pubkey));
  const stuck = lightning.failures.stuck.list().filter(({ state }) => state === "waiting");
  const payers = new Map<string, string>();
  for (const [pubkey, { payments }] of nodes) {
    for (const { hash, status } of payments.list()) {
      if (status !== "FAILED") payers.set(hash, pubkey);
    }
  }
  const invoices = nodes
    .flatMap(([payee, activity]) =>
      activity.invoices.list().map((invoice) => {
        const { hash, request } = invoice;
        // An AMP payment has a hash of its own.
        const waiting = stuck.find(
          (payment) => payment.hash === hash || (request !== "" && payment.request === request),
        );
        const payer = waiting?.from ?? payers.get(hash);
        return describeInvoice(invoice, { payee, payer, stuckMsat: waiting?.amountMsat }, options);
      }),
    )
    .sort((a, b) => b.unixMs - a.unixMs);
  const byHash = new Map(invoices.map((invoice) => [invoice.paymentHash, invoice]));
  const payments = (lightning.activity?.get(chosen)?.payments.list() ?? []).map((payment) =>
    describePayment(payment, byHash.get(payment.hash), options),
  );
  const others = invoices.filter(({ payee }) => payee !== names.get(chosen));
  const kept = new Set([
    ...others.slice(0, maxOtherInvoices),
    ...others.filter(({ state }) => state === "held" || state === "released"),
  ]);
  return {
    invoices: invoices.filter((each) => each.payee === names.get(chosen) || kept.has(each)),
    payments,
  };
}

interface Parties {
  readonly payee: string;
  readonly payer: string | undefined;
  /** The amount of a stuck payment to the invoice, if there is one. */
  readonly stuckMsat: bigint | undefined;
}

function describeInvoice(
  invoice: InvoiceSummary,
  { payee, payer = "", stuckMsat }: Parties,
  { lightning, names, nowUnixMs }: ActivityOptions,
): NetworkInvoice {
  const isExpired = nowUnixMs >= invoice.expiresUnixMs;
  const isStuck = stuckMsat !== undefined && invoice.state === "OPEN" && !isExpired;
  const state = stateNames[invoice.state];
  const kept = lightning.collections.getKept({ to: payee, hash: invoice.hash });
  const canExpire = state === "open" || (state === "canceled" && !invoice.isReleased);
  return {
    invoice: invoice.request,
    paymentHash: invoice.hash,
    satoshis: invoice.valueMsat === 0 ? null : invoice.valueMsat / 1000,
    memo: invoice.memo,
    payee: names.get(payee) ?? "",
    state: isStuck ? "held" : isExpired && canExpire ? "expired" : state,
    unixMs: Math.round(invoice.createdUnixMs),
    expiresUnixMs: Math.round(invoice.expiresUnixMs),
    paidSatoshis: (isStuck ? Number(stuckMsat) : invoice.paidMsat) / 1000,
    payer: names.get(payer) ?? null,
    canSettle: isStuck || (invoice.state === "ACCEPTED" && knowsPreimage(invoice, payee)),
    canCollect: state === "released" && kept !== undefined && !kept.isTemporary,
    isReleased: invoice.isReleased,
  };
}

/** The search for a preimage takes up to 1,000 hashes, so it is not repeated on every poll. */
const preimageSearches = new WeakMap<InvoiceSummary, boolean>();

function knowsPreimage(invoice: InvoiceSummary, payeeKey: string): boolean {
  const isKnown =
    preimageSearches.get(invoice) ??
    findHoldPreimage(payeeKey, invoice.index, Buffer.from(invoice.hash, "hex")) !== undefined;
  preimageSearches.set(invoice, isKnown);
  return isKnown;
}

function describePayment(
  payment: PaymentSummary,
  invoice: NetworkInvoice | undefined,
  { lightning, names, chosen }: ActivityOptions,
): NetworkPayment {
  const { hash, status } = payment;
  const isHeld =
    invoice?.state === "held" || lightning.failures.stuck.isWaiting({ from: chosen, hash });
  return {
    invoice: payment.request,
    paymentHash: hash,
    unixMs: Math.round(payment.createdUnixMs),
    status: status === "IN_FLIGHT" && isHeld ? "held" : paymentStatuses[status],
    code: status === "FAILED" ? payment.failureReason : null,
    satoshis: payment.valueMsat / 1000,
    feeMsat: status === "SUCCEEDED" ? payment.feeMsat : null,
    from: names.get(chosen) ?? "",
    // A blinded path hides the payee's key from the payer.
    to: names.get(payment.destination) ?? invoice?.payee ?? null,
    via: payment.via.flatMap((pubkey) => names.get(pubkey) ?? []),
  };
}
