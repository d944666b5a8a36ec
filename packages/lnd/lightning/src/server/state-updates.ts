/** Reads the states of invoices, payments, transactions and channels from lnd's responses. */
import type * as lnd from "@leaderlab/proto/lnd";
import type { ItemKind } from "../deliveries/tracked-item.ts";
import { invoiceStates, readInvoiceState } from "../states/invoice-states.ts";

/** One state that a response reports. */
export interface StateUpdate {
  /** Such as `SETTLED` or `CHAN_OPEN`. */
  readonly state: string;
  /** The hash of the invoice, payment or transaction, or an empty string. */
  readonly hash: string;
  /** Set for an invoice or a payment, which a node numbers in order of creation. */
  readonly item?: {
    readonly kind: ItemKind;
    readonly index: number;
    readonly createdUnixMs: number;
  };
  /** The settle index of an AMP invoice's latest payment. */
  readonly ampSettleIndex?: number;
  /** Set for an invoice in the released stage, under either of its names. */
  readonly isUncollected?: true;
  /** Set for an invoice that the node created, for a payment that came without one. */
  readonly isSpontaneous?: true;
}

/** How a method's responses report states. */
export interface StateReader {
  readonly states: readonly string[];
  /** Whether its updates have a hash. */
  readonly hasHashes: boolean;
  read(response: never): readonly StateUpdate[];
}

function readInvoice(invoice: lnd.InvoiceInput): StateUpdate {
  const { state, r_hash = new Uint8Array(), add_index, creation_date, amp_invoice_state } = invoice;
  const sets = Object.values(amp_invoice_state ?? {}).map((set) => Number(set.settle_index ?? 0));
  return {
    state: String(state),
    hash: Buffer.from(r_hash).toString("hex"),
    item: {
      kind: "invoice",
      index: Number(add_index),
      createdUnixMs: 1000 * Number(creation_date),
    },
    ...(readInvoiceState(invoice) === "PENDING_SETTLE" && { isUncollected: true }),
    ...(invoice.payment_request === "" && { isSpontaneous: true }),
    ...(sets.length > 0 && { ampSettleIndex: Math.max(...sets) }),
  };
}

function readPayment(payment: lnd.PaymentInput): StateUpdate {
  const { status, payment_hash = "", payment_index, creation_time_ns } = payment;
  const createdUnixMs = Number(creation_time_ns) / 1e6;
  const item = { kind: "payment", index: Number(payment_index), createdUnixMs } as const;
  return { state: String(status), hash: payment_hash, item };
}

const invoice: StateReader = {
  states: Object.keys(invoiceStates),
  hasHashes: true,
  read: (response) => [readInvoice(response)],
};
const payment: StateReader = {
  states: ["INITIATED", "IN_FLIGHT", "SUCCEEDED", "FAILED"],
  hasHashes: true,
  read: (response) => [readPayment(response)],
};
const transaction: StateReader = {
  states: ["UNCONFIRMED", "CONFIRMED"],
  hasHashes: true,
  read: ({ num_confirmations, tx_hash = "" }: lnd.TransactionInput) => [
    { state: num_confirmations ? "CONFIRMED" : "UNCONFIRMED", hash: tx_hash },
  ],
};

/** Creates the reader for a message whose state is the name of the oneof field that is set. */
const byOneof = (...states: string[]): StateReader => ({
  states,
  hasHashes: false,
  read: (response: Record<string, unknown>) =>
    states.filter((state) => response[state.toLowerCase()]).map((state) => ({ state, hash: "" })),
});

/** Creates the reader for a message whose state is its `type`. */
const byType = (...states: string[]): StateReader => ({
  states,
  hasHashes: false,
  read: ({ type }: { type: string }) => [{ state: type, hash: "" }],
});

/** The methods whose responses report states, by name. */
export const stateReaders: Readonly<Record<string, StateReader>> = {
  LookupInvoice: invoice,
  LookupInvoiceV2: invoice,
  SubscribeInvoices: invoice,
  SubscribeSingleInvoice: invoice,
  ListInvoices: {
    ...invoice,
    read: ({ invoices = [] }: lnd.ListInvoiceResponseInput) => invoices.map(readInvoice),
  },
  SendPaymentV2: payment,
  TrackPaymentV2: payment,
  TrackPayments: payment,
  ListPayments: {
    ...payment,
    read: ({ payments = [] }: lnd.ListPaymentsResponseInput) => payments.map(readPayment),
  },
  GetTransaction: transaction,
  SubscribeTransactions: transaction,
  OpenChannel: byOneof("CHAN_PENDING", "CHAN_OPEN"),
  CloseChannel: byOneof("CLOSE_PENDING", "CHAN_CLOSE"),
  SubscribeHtlcEvents: byOneof(
    "SUBSCRIBED_EVENT",
    "FORWARD_EVENT",
    "FORWARD_FAIL_EVENT",
    "LINK_FAIL_EVENT",
    "SETTLE_EVENT",
    "FINAL_HTLC_EVENT",
  ),
  SubscribePeerEvents: byType("PEER_ONLINE", "PEER_OFFLINE"),
  SubscribeChannelEvents: byType(
    "PENDING_OPEN_CHANNEL",
    "OPEN_CHANNEL",
    "ACTIVE_CHANNEL",
    "INACTIVE_CHANNEL",
    "CLOSED_CHANNEL",
    "FULLY_RESOLVED_CHANNEL",
    "CHANNEL_FUNDING_TIMEOUT",
    "CHANNEL_UPDATE",
  ),
};

/** Returns the states that a response of the method with this name reports. */
export function readStateUpdates(method: string, response: unknown): readonly StateUpdate[] {
  return stateReaders[method]?.read(response as never) ?? [];
}
