/** Turns the lab's invoices, payments and deposits into the rows of the Develop view's lists. */
import { formatSatoshis } from "@leaderlab/cluster-core/state";
import type { MissedEvent } from "@leaderlab/lnd-lightning";
import type { NetworkInvoice, NetworkPayment, NetworkStatus } from "@leaderlab/lnd-sim";
import { pluralize } from "@leaderlab/text";
import { explainNoRoute } from "./explain-no-route.ts";
import { describeFailure, describeFee, formatElapsed, quoteMemo } from "./format.ts";

/** Something that the user can do about a row. `invoice` is a stuck payment's hash if it has none. */
export type RowAction =
  | { readonly kind: "pay" | "expire" | "settle" | "cancel"; readonly invoice: string }
  | { readonly kind: "collect" | "lose"; readonly invoice: string }
  | { readonly kind: "openChannel" | "start"; readonly node: string }
  | { readonly kind: "show" };

/** A row's state, such as "Held by carol." "Your app sees" `IN_FLIGHT`. */
interface RowState {
  readonly state: string;
  readonly detail?: string;
  /** One of lnd's names, which follows the detail. */
  readonly code?: string;
  /** `waiting` is a payment that has not been resolved. */
  readonly tone: "plain" | "waiting" | "good" | "bad";
  readonly actions?: readonly RowAction[];
}

/** An invoice, a payment or a deposit. */
export interface ActivityRow extends RowState {
  readonly key: string;
  readonly unixMs: number;
  readonly title: string;
  /** Null for an unpaid invoice that leaves the amount to its payer. */
  readonly satoshis: number | null;
  readonly invoice: string;
  /** For a deposit, its transaction ID. */
  readonly paymentHash: string;
  readonly memo: string;
  /** Set if the app should know of the row's state by now, and was never sent it. */
  readonly missed?: MissedEvent | undefined;
}

/** The rows of each tab. Those that the app missed or that wait to be resolved come first, then the newest. */
export type ActivityTabs = Readonly<
  Record<"latest" | "invoices" | "payments", readonly ActivityRow[]>
>;

/** Lists what concerns `appNode`, the node that the user's app is connected to. */
export function listActivityRows(
  network: NetworkStatus,
  appNode: string,
  nowUnixMs: number,
): ActivityTabs {
  const byHash = new Map(network.invoices.map((invoice) => [invoice.paymentHash, invoice]));
  const missed = new Map(
    network.missedEvents.map((each) => [`${each.kind} ${each.paymentHash}`, each]),
  );
  const invoices = network.invoices.map((invoice) => ({
    ...toInvoiceRow(invoice, appNode, nowUnixMs),
    missed: missed.get(`invoice ${invoice.paymentHash}`),
  }));
  const payments = network.payments.map((payment) => ({
    ...toPaymentRow(payment, byHash.get(payment.paymentHash), network),
    missed: missed.get(`payment ${payment.paymentHash}`),
  }));
  // A payment stands for the invoice that it pays, unless it failed and that can still be paid.
  const covered = new Set(
    network.payments
      .filter(({ status, paymentHash }) => {
        const state = byHash.get(paymentHash)?.state;
        return status !== "failed" || state === "canceled" || state === "expired";
      })
      .map(({ paymentHash }) => paymentHash),
  );
  const uncovered = invoices.filter(({ paymentHash }) => !covered.has(paymentHash));
  const deposits = listDepositRows(network).map((row) => ({ ...row, missed: missed.get(row.key) }));
  return {
    latest: sortRows([...payments, ...uncovered, ...deposits]),
    invoices: sortRows(invoices),
    payments: sortRows(payments),
  };
}

function sortRows(rows: readonly ActivityRow[]): readonly ActivityRow[] {
  const rank = ({ tone, missed }: ActivityRow) =>
    Number(tone === "waiting" || missed !== undefined);
  return rows.toSorted((a, b) => rank(b) - rank(a) || b.unixMs - a.unixMs);
}

function listDepositRows({ deposits = [] }: NetworkStatus): readonly ActivityRow[] {
  return deposits.map(({ txid, unixMs, satoshis, confirmations }) => ({
    key: `deposit ${txid}`,
    unixMs,
    title: "On-chain deposit",
    satoshis,
    invoice: "",
    paymentHash: txid,
    memo: "",
    ...(confirmations === 0
      ? { state: "Unconfirmed.", detail: "Mine a block to confirm it.", tone: "waiting" }
      : {
          state: "Received.",
          detail: `${pluralize(confirmations, "confirmation")}.`,
          tone: "good",
        }),
  }));
}

function toInvoiceRow(record: NetworkInvoice, appNode: string, nowUnixMs: number): ActivityRow {
  const { invoice, paymentHash, memo, payee, unixMs, paidSatoshis } = record;
  const isOwn = payee === appNode;
  const kind = invoice === "" ? "Keysend" : "Invoice";
  const subject = isOwn ? kind : `${payee}’s ${kind.toLowerCase()}`;
  const isPaid = ["held", "released", "settled"].includes(record.state);
  return {
    key: `invoice ${payee} ${paymentHash}`,
    unixMs,
    title: memo.trim() === "" ? subject : `${subject} ${quoteMemo(memo)}`,
    satoshis: isPaid ? paidSatoshis : record.satoshis,
    invoice,
    paymentHash,
    memo,
    ...describeInvoiceState(record, isOwn, nowUnixMs),
  };
}

function describeInvoiceState(record: NetworkInvoice, isOwn: boolean, nowUnixMs: number): RowState {
  const { invoice, payer, payee, canSettle } = record;
  const action = (kind: "pay" | "expire" | "settle" | "cancel") => ({ kind, invoice });
  // The lab finds an invoice by its payment request, and a keysend has none.
  const offer = (...actions: readonly RowAction[]) => (invoice === "" ? [] : actions);
  switch (record.state) {
    case "open":
      return {
        state: "Open.",
        detail: isOwn
          ? `Expires in ${formatElapsed(Math.max(1000, record.expiresUnixMs - nowUnixMs))}.`
          : "Waiting for your app to pay it.",
        tone: "plain",
        actions: offer(isOwn ? action("pay") : { kind: "show" }, action("expire")),
      };
    case "held":
      return {
        state: "Held.",
        detail: canSettle
          ? `${payer ?? "The payer"} is waiting.`
          : `Only ${isOwn ? "your app" : `${payee}’s client`} can settle it.`,
        tone: "waiting",
        actions: offer(...(canSettle ? [action("settle")] : []), action("cancel")),
      };
    case "released":
      return describeReleased(record);
    case "settled":
      return payer === null
        ? { state: "Paid.", tone: "good" }
        : { state: "Paid", detail: `by ${payer}.`, tone: "good" };
    case "canceled":
      if (record.isReleased) return describeLoss(record);
      return { state: "Canceled.", detail: "A payment to it fails.", tone: "plain" };
    case "expired":
      return { state: "Expired.", tone: "plain" };
  }
}

function describeReleased({ canCollect, paymentHash }: NetworkInvoice): RowState {
  const kinds = ["collect", "lose"] as const;
  return {
    state: "Released.",
    detail: "The preimage is out, but the money has not arrived.",
    tone: "waiting",
    actions: canCollect ? kinds.map((kind) => ({ kind, invoice: paymentHash })) : [],
  };
}

function describeLoss({ paidSatoshis }: NetworkInvoice): RowState {
  const state = paidSatoshis > 0 ? `Only ${formatSatoshis(paidSatoshis)} sat collected.` : "Lost.";
  return { state, detail: "The preimage is out, but your app sees", code: "CANCELED", tone: "bad" };
}

function toPaymentRow(
  payment: NetworkPayment,
  paid: NetworkInvoice | undefined,
  network: NetworkStatus,
): ActivityRow {
  const { invoice, paymentHash, unixMs, satoshis, to, via } = payment;
  const route = via.length === 0 ? "" : `, via ${via.join(", ")}`;
  return {
    key: `payment ${paymentHash}`,
    unixMs,
    title: `Payment to ${to ?? "an unknown node"}${route}`,
    satoshis,
    invoice,
    paymentHash,
    memo: paid?.memo ?? "",
    ...describePaymentState(payment, paid, network),
  };
}

function describePaymentState(
  payment: NetworkPayment,
  paid: NetworkInvoice | undefined,
  network: NetworkStatus,
): RowState {
  const { status, to, paymentHash } = payment;
  if (status === "settled") {
    const fee = describeFee(payment.feeMsat).replace(/^./, (first) => first.toUpperCase());
    return { state: "Succeeded.", detail: `${fee}.`, tone: "good" };
  }
  if (status === "failed") return describeFailedPayment(payment, network);
  const waiting = { detail: "Your app sees", code: "IN_FLIGHT", tone: "waiting" } as const;
  if (status === "inFlight") return { state: "In flight.", ...waiting };
  // Without a held invoice, the payment is stuck, and the lab releases it by its hash.
  const held = paid?.state === "held" ? paid : undefined;
  const invoice = held?.invoice ?? paymentHash;
  const kinds = held?.canSettle === false ? (["cancel"] as const) : (["settle", "cancel"] as const);
  const actions = kinds.map((kind) => ({ kind, invoice }));
  return { state: `Held by ${to ?? "its payee"}.`, ...waiting, actions };
}

function describeFailedPayment(payment: NetworkPayment, network: NetworkStatus): RowState {
  const code = payment.code ?? "FAILURE_REASON_ERROR";
  const state = `Failed: ${describeFailure(code)}.`;
  const isUnrouted = /NO_ROUTE|INSUFFICIENT_BALANCE/.test(code);
  const obstacle = isUnrouted ? explainNoRoute(payment, network) : undefined;
  if (obstacle === undefined) return { state, tone: "bad" };
  // lnd does not record the cause, and the network may have changed since.
  const { text, remedy } = obstacle;
  return { state, detail: `Right now: ${text}`, tone: "bad", actions: remedy ? [remedy] : [] };
}
