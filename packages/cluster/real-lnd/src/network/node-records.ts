import {
  type DeliveryLog,
  type InvoiceSummary,
  invoiceStates,
  isReleased,
  NodeActivity,
  type PaymentSummary,
  paidMsat,
  readInvoiceState,
} from "@leaderlab/lnd-lightning";
import type * as lnd from "@leaderlab/proto/lnd";

/** Maximum number of invoices, and of payments, to track. Updates to evicted ones are ignored. */
const maxRecords = 100_000;

/** Orders the states, so that a stale update cannot overwrite a later one. */
const invoiceRanks = { OPEN: 0, ACCEPTED: 1, PENDING_SETTLE: 2, SETTLED: 3, CANCELED: 3 } as const;
const paymentRanks = { INITIATED: 0, IN_FLIGHT: 0, SUCCEEDED: 1, FAILED: 1 } as const;

/** The latest known state of an invoice or payment. A reused hash has a higher index. */
interface Progress {
  readonly index: number;
  readonly rank: number;
  /** What it has added to the node's channels. It is negative for a payment. */
  readonly gainMsat: number;
}

/** Drops duplicate and stale updates, which arrive out of order from several streams. */
class ProgressTable {
  gainMsat = 0;
  readonly #known = new Map<string, Progress>();
  #forgottenIndex = 0;

  /** Returns false if the update is a duplicate or stale. */
  update(hash: string, next: Progress): boolean {
    const known = this.#known.get(hash);
    const sameItem = known?.index === next.index ? known : undefined;
    const isNew = sameItem
      ? next.rank > sameItem.rank || Math.abs(next.gainMsat) > Math.abs(sameItem.gainMsat)
      : next.index > (known?.index ?? this.#forgottenIndex);
    if (!isNew) return false;
    this.gainMsat += next.gainMsat - (sameItem?.gainMsat ?? 0);
    this.#known.set(hash, next);
    for (const [oldest, { index }] of this.#known) {
      if (this.#known.size <= maxRecords) break;
      this.#known.delete(oldest);
      this.#forgottenIndex = Math.max(this.#forgottenIndex, index);
    }
    return true;
  }
}

/** Receives each change of a node's invoices and payments once. */
export interface RecordListener {
  onInvoice(invoice: InvoiceSummary): void;
  onPayment(payment: PaymentSummary): void;
  /** Called with a state that leaderlab does not know, such as `the invoice state 7`. */
  onUnknown(what: string): void;
}

/** A copy of a real node's invoices and payments, in the form in which a simulated node keeps them. */
export class NodeRecords {
  readonly activity = new NodeActivity();
  /** Undefined until the node's key is known. */
  deliveries: DeliveryLog | undefined;
  readonly #name: string;
  readonly #listener: RecordListener;
  readonly #invoices = new ProgressTable();
  readonly #payments = new ProgressTable();

  constructor(name: string, listener: RecordListener) {
    this.#name = name;
    this.#listener = listener;
  }

  /** What the node has received, less what it has paid with its fees. */
  get netMsat(): number {
    return this.#invoices.gainMsat + this.#payments.gainMsat;
  }

  /** The invoices that are held or released. */
  get unresolvedInvoices(): readonly InvoiceSummary[] {
    return this.activity.invoices.list().filter(({ state }) => invoiceStates[state].isUnresolved);
  }

  get paymentsInFlight(): readonly PaymentSummary[] {
    return this.activity.payments.list().filter(({ status }) => status === "IN_FLIGHT");
  }

  noteInvoice(invoice: lnd.Invoice): void {
    const state = readInvoiceState(invoice);
    // An enum value that the schema lacks is decoded as a number.
    const states: unknown[] = [invoice, ...invoice.htlcs].map((each) => each.state);
    const unknown = states.findIndex((each) => typeof each === "number");
    if (unknown >= 0) {
      this.#listener.onUnknown(
        `the ${unknown === 0 ? "invoice" : "HTLC"} state ${states[unknown]}`,
      );
      return;
    }
    const htlcs = invoice.htlcs.map(toStoredHtlc);
    const [hash, index] = [invoice.r_hash.toString("hex"), Number(invoice.add_index)];
    const gainMsat = Number(paidMsat(htlcs.filter((htlc) => htlc.state === "SETTLED")));
    if (!this.#invoices.update(hash, { index, rank: invoiceRanks[state], gainMsat })) return;
    const { memo, payment_request: request } = invoice;
    const createdUnixMs = 1000 * Number(invoice.creation_date);
    const summary = {
      ...{ hash, index, request, memo, state, createdUnixMs },
      valueMsat: Number(invoice.value_msat),
      paidMsat: Number(paidMsat(htlcs)),
      expiresUnixMs: createdUnixMs + 1000 * Number(invoice.expiry),
      isReleased: invoice.preimage_released || isReleased({ state, htlcs }),
    };
    this.activity.invoices.set(summary);
    const stored = { hash, memo, state, htlcs, paymentRequest: request, ...readIndexes(invoice) };
    this.deliveries?.noteInvoice({ ...stored, offer: invoice.bolt12_detail }, this.#name);
    this.#listener.onInvoice(summary);
  }

  notePayment(payment: lnd.Payment): void {
    const { payment_hash: hash, status: reported } = payment;
    if (typeof reported === "number") this.#listener.onUnknown(`the payment status ${reported}`);
    if (typeof reported === "number" || reported === "UNKNOWN") return;
    const status = reported === "INITIATED" ? "IN_FLIGHT" : reported;
    // On SQLite, a retry gets the index of the failed payment, so the creation time orders the copies.
    const index = Number(payment.creation_time_ns);
    const [valueMsat, feeMsat] = [Number(payment.value_msat), Number(payment.fee_msat)];
    const gainMsat = status === "SUCCEEDED" ? -valueMsat - feeMsat : 0;
    if (!this.#payments.update(hash, { index, rank: paymentRanks[status], gainMsat })) return;
    const attempt =
      payment.htlcs.findLast((each) => each.status !== "FAILED") ?? payment.htlcs.at(-1);
    const hops = attempt?.route?.hops.map(({ pub_key }) => pub_key) ?? [];
    const summary = {
      ...{ hash, index, status, valueMsat, feeMsat },
      reportedIndex: Number(payment.payment_index),
      request: payment.payment_request,
      destination: hops.at(-1) ?? "",
      via: hops.slice(0, -1),
      createdUnixMs: Number(payment.creation_time_ns) / 1e6,
      failureReason: payment.failure_reason,
    } as PaymentSummary;
    if (status === "SUCCEEDED") this.activity.succeededPayments.push(index);
    this.activity.payments.set(summary);
    this.deliveries?.notePayment({ ...summary, valueMsat: payment.value_msat }, this.#name);
    this.#listener.onPayment(summary);
  }
}

type StoredHtlc = Parameters<typeof paidMsat>[0][number];

function toStoredHtlc({ state, amt_msat, amp }: lnd.InvoiceHTLC) {
  return { state, amountMsat: amt_msat, ...(amp && { amp }) } as StoredHtlc;
}

function readIndexes({ settle_index, amp_invoice_state }: lnd.Invoice) {
  const sets = Object.entries(amp_invoice_state)
    .filter(([, set]) => set.state === "SETTLED")
    .map(([id, set]) => [id, Number(set.settle_index)]);
  const settledSets: Record<string, number> = Object.fromEntries(sets);
  return { settleIndex: Number(settle_index), ...(sets.length > 0 && { settledSets }) };
}
