import { boolean, described, listOf, number, object, oneOf, orNull, text } from "./json-schema.ts";

const node = object({
  name: described(text, "A cluster counts as one node, named lnd."),
  pubkey: orNull(text),
  isPeer: boolean,
  isOnline: boolean,
  onChain: described(
    orNull(object({ confirmed: number, unconfirmed: number })),
    "Null while the node is offline, and without a chain.",
  ),
  canSend: described(number, "Over its active channels, after reserves and fees."),
  canReceive: number,
  peers: described(listOf(text), "The nodes that it is connected to."),
});

const channel = object({
  channelPoint: text,
  id: described(orNull(text), "The short channel ID, once the channel has opened."),
  status: described(
    oneOf("pending", "open", "closing"),
    "A force-closed channel is closing until its funds have been swept.",
  ),
  from: described(text, "The side that opened it."),
  to: text,
  capacity: number,
  fromBalance: described(
    number,
    "A share is 0 once the close has paid it into that side's wallet.",
  ),
  toBalance: number,
  inFlight: number,
  htlcs: described(
    listOf(object({ from: text, count: number, satoshis: number })),
    "The HTLCs that each side has offered.",
  ),
  isActive: boolean,
  isPrivate: boolean,
  isForceClosed: boolean,
  confirmations: described(number, "Of the closing transaction, or else of the funding."),
  blocksLeft: described(number, "Until it opens, or takes the next step of its close."),
});

const invoice = object({
  invoice: text,
  paymentHash: text,
  satoshis: orNull(number),
  memo: text,
  payee: text,
  state: described(
    oneOf("open", "held", "released", "settled", "canceled", "expired"),
    "It is held while a payment to it is stuck, too.",
  ),
  unixMs: number,
  expiresUnixMs: number,
  paidSatoshis: number,
  payer: orNull(text),
  canCollect: described(
    boolean,
    "Whether it stays released until it is collected through the API.",
  ),
  isReleased: described(boolean, "Whether its preimage has left the node."),
  canSettle: described(boolean, "False if it is not held, or only your app has the preimage."),
});

const payment = object({
  invoice: described(text, "Empty for a payment without an invoice."),
  paymentHash: text,
  unixMs: number,
  status: oneOf("inFlight", "held", "settled", "failed"),
  code: described(orNull(text), "lnd's failure reason."),
  satoshis: number,
  feeMsat: orNull(number),
  from: text,
  to: orNull(text),
  via: described(listOf(text), "The nodes that forwarded its latest attempt."),
});

const missedEvent = object({
  kind: oneOf("invoice", "payment", "deposit"),
  paymentHash: described(text, "For a deposit, its transaction ID."),
  state: oneOf("held", "settled", "canceled", "failed", "confirmed"),
  unixMs: described(number, "When the state changed, in real time."),
  message: text,
  cause: text,
});

/** The fields that say what was sent to the app, in `GET /api/network` and `GET /api/lab`. */
export const deliveryFields = {
  missedEvents: listOf({ $ref: "#/components/schemas/MissedEvent" }),
  eventCounts: described(
    object({
      sent: number,
      pending: number,
      unresolved: number,
      spontaneous: number,
      deposits: number,
      foreign: number,
      untracked: number,
    }),
    "The other changes: those sent to your app, and those that it still has time to catch up on. `unresolved` counts its held invoices and payments in flight. Not judged are the `spontaneous` keysend, AMP and offer payments and the on-chain `deposits` that your app may not need, and `foreign` invoices and payments, which are not known as your app's. `untracked` counts those that did not fit in the lab's log, which makes a verdict without a miss inconclusive.",
  ),
};

/** The schemas of `GET /api/network`, by name. */
export const networkSchemas = {
  Network: object({
    nodes: listOf({ $ref: "#/components/schemas/NetworkNode" }),
    channels: described(
      listOf({ $ref: "#/components/schemas/NetworkChannel" }),
      "Oldest first, at most the latest 500.",
    ),
    invoices: described(
      listOf({ $ref: "#/components/schemas/NetworkInvoice" }),
      "Newest first: the node's latest 100 and the other nodes' latest 20, each with up to 500 held ones.",
    ),
    payments: described(
      listOf({ $ref: "#/components/schemas/NetworkPayment" }),
      "Newest first: the node's latest 100, and up to 500 in flight.",
    ),
    deposits: described(
      listOf(object({ txid: text, satoshis: number, confirmations: number, unixMs: number })),
      "Newest first: the latest 100 transactions that pay the node's wallet and spend none of its coins, except block rewards.",
    ),
    ...deliveryFields,
    nextFailure: described(orNull(text), "The code that /api/payments/fail-next has armed."),
    allowsDirectPayments: described(
      boolean,
      "Whether nodes can pay each other any amount without a channel.",
    ),
    isReal: described(boolean, "Whether the nodes are real programs."),
  }),
  MissedEvent: missedEvent,
  NetworkNode: node,
  NetworkChannel: channel,
  NetworkInvoice: invoice,
  NetworkPayment: payment,
};
