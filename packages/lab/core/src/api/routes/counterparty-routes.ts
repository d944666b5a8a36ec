import type { LabCall } from "@leaderlab/lnd-sim";
import { PaymentError } from "@leaderlab/lnd-sim";
import { onlyForKeysend, parseLnurl, rejectOfferOptions } from "@leaderlab/lnd-sim/lnurl";
import * as z from "zod";
import { flag, fromDigits } from "../http/read-input.ts";
import { listOf, object, oneOf, text } from "../schemas/json-schema.ts";
import { ref } from "../schemas/schemas.ts";
import { route } from "./route.ts";

/** An invoice. Clients get the same `reason` for a missing one as for a malformed one. */
const invoice = z.preprocess((value) => {
  if (typeof value === "string") return value;
  throw new PaymentError("invalid_invoice", "invoice must be a BOLT 11 payment request");
}, z.string());

const msat = (name: string) => z.number().optional().describe(`In place of ${name}.`);

const recordValue = z.union(
  [
    z.string(),
    z.strictObject({ hex: z.string().regex(/^([\da-f]{2})*$/i, "pairs of hex digits") }),
  ],
  'text, or bytes such as {"hex":"00ff"}',
);

export const payInvoiceRoute = route("POST /api/invoices/pay", {
  summary:
    "Pays an invoice or an offer, or sends a keysend. If the payment fails, the error has a reason and a code.",
  body: z.object({
    invoice: invoice.describe(
      "A BOLT 11 payment request, a BOLT 12 offer, or a lightning: URI. For a keysend, a node's name or public key.",
    ),
    from: z
      .string()
      .optional()
      .describe("Default: the peer that is best placed to reach the payee."),
    satoshis: z.number().optional().describe("Required if the invoice has no amount."),
    amountMsat: msat("satoshis"),
    customRecords: z
      .record(z.string(), recordValue)
      .optional()
      .describe('The TLV records of a keysend, by type: text, or bytes such as {"hex":"00ff"}.'),
    quantity: z
      .number()
      .optional()
      .describe("How many items to buy, if an offer has a quantity_max. Default 1."),
    note: z.string().optional().describe("The payer's note to an offer."),
    wait: z.boolean().optional().describe("Waits until your node serves. Default false."),
    collect: z
      .boolean()
      .optional()
      .describe(
        "With false, the invoice stays released until it is collected. It needs lnd 0.22. Default true.",
      ),
  }),
  bodyName: "InvoicePayment",
  reply: ref("Payment"),
  errors: [404, 409],
  handle({ counterparty }, { invoice, customRecords, ...options }) {
    // The API has no authentication, so it must not make requests for whoever can reach it.
    // On this reason, the command and the clients contact the app themselves.
    if (parseLnurl(invoice) !== undefined) {
      if (customRecords !== undefined) throw onlyForKeysend();
      rejectOfferOptions(options);
      const message =
        "the lab does not contact an LNURL or a Lightning address; use leaderlab pay, or a client's pay";
      throw new PaymentError("lnurl_unsupported", message);
    }
    const records = Object.entries(customRecords ?? {}).map(([type, value]) => [
      type,
      typeof value === "string" ? value : Buffer.from(value.hex, "hex"),
    ]);
    return counterparty.pay(invoice, {
      ...options,
      customRecords: customRecords && Object.fromEntries(records),
    });
  },
});

const invoiceRoute = (action: "lookup" | "settle" | "cancel" | "expire", summary: string) =>
  route(`POST /api/invoices/${action}`, {
    summary,
    body: z.object({ invoice }),
    reply: ref("Invoice"),
    errors: [404, 409],
    handle: ({ counterparty }, { invoice }) => counterparty[`${action}Invoice`](invoice),
  });

/** The routes with which a user acts as the other party. The counterparty checks the ranges. */
export const counterpartyRoutes = [
  route("POST /api/payments/fail-next", {
    summary:
      "Makes the next payment fail, by default with `no_route`. If `reason` is `stuck`, it stays in flight until its invoice or its hash is settled or canceled.",
    body: z.object({ reason: z.string().optional() }),
    reply: object({ code: text }),
    handle: ({ counterparty }, { reason }) => counterparty.failNextPayment(reason),
  }),
  route("POST /api/invoices", {
    summary: "Creates an invoice for your app to pay.",
    body: z.object({
      satoshis: z.number().optional().describe("Default: the payer chooses."),
      amountMsat: msat("satoshis"),
      routingFeeSat: z.number().optional().describe("What it costs to route. Default 0."),
      routingFeeMsat: msat("routingFeeSat"),
      memo: z.string().optional(),
      descriptionHash: z.string().optional().describe("A SHA-256 hash in hex, in place of memo."),
      outcome: z.enum(["settle", "hold", "fail"]).optional().describe("Default settle."),
      payee: z.string().optional().describe("Default: the first running peer."),
      expirySeconds: z
        .union([z.number(), z.string()], 'a number, or a duration such as "1h"')
        .meta({ type: "number" })
        .optional(),
    }),
    bodyName: "InvoiceOptions",
    reply: ref("Invoice"),
    errors: [404, 409],
    handle: ({ counterparty }, options) => counterparty.createInvoice(options),
  }),
  payInvoiceRoute,
  route("POST /api/invoices/collect", {
    summary: "Ends a payment that was kept released, given its invoice or its hash.",
    body: z.object({
      invoice,
      outcome: z
        .enum(["all", "part", "none"])
        .optional()
        .describe("How much of it the payee collects. Default all."),
    }),
    reply: ref("CollectedInvoice"),
    errors: [404, 409],
    handle: ({ counterparty }, { invoice, outcome }) =>
      counterparty.collectPayment(invoice, outcome),
  }),
  invoiceRoute("lookup", "Decodes an invoice, and asks its payee for its state."),
  invoiceRoute(
    "settle",
    "Settles an invoice with the outcome hold, once it is paid, or a held keysend by its hash.",
  ),
  invoiceRoute("cancel", "Cancels an open or held invoice."),
  invoiceRoute("expire", "Expires an open invoice now, without moving the clock."),
  route("POST /api/peers/{name}/{action}", {
    summary: "Stops or starts a peer.",
    params: { name: "A peer, such as alice.", action: "stop or start." },
    actions: ["stop", "start"],
    reply: ref("PeerStatus"),
    errors: [404, 409],
    handle: ({ counterparty, params: { name, action } }) =>
      action === "stop" ? counterparty.stopPeer(name) : counterparty.startPeer(name),
  }),
  route("GET /api/calls", {
    summary: "Your app's latest RPC calls, oldest first, without secrets.",
    query: z.object({
      method: z.string().optional().describe("Only this method, such as AddInvoice."),
      node: z.string().optional().describe("Only calls to this node."),
      failed: flag
        .optional()
        .describe("With true, only failed calls and payments. The limit drops repeats first."),
      limit: fromDigits(z.number("a whole number"))
        .optional()
        .describe("The maximum number of calls, up to 1000. Default 100."),
      messages: flag.optional().describe("With false, streams come without their messages."),
    }),
    reply: listOf(ref("Call")),
    errors: [404],
    async handle({ counterparty }, { messages = true, ...filter }) {
      const calls = await counterparty.calls(filter);
      return messages ? calls : calls.map(withoutMessages);
    },
  }),
  route("GET /api/missed-events", {
    summary:
      "The changes of your app's invoices, payments and on-chain deposits that were never sent to it. It waits for your app to catch up.",
    reply: listOf(ref("MissedEvent")),
    errors: [409],
    handle: ({ counterparty }) => counterparty.missedEvents(),
  }),
  route("GET /api/missed-events/verdict", {
    summary: "The verdict of `status --strict`. It waits for your app to catch up.",
    reply: object({ status: oneOf("pass", "fail", "inconclusive"), message: text }),
    errors: [409],
    handle: ({ counterparty }) => counterparty.eventVerdict(),
  }),
];

/** Leaves out the messages of a stream without reading them, which would convert each one. */
function withoutMessages(call: LabCall): object {
  const names = Object.keys(call).filter((name) => name !== "messages") as (keyof LabCall)[];
  return Object.fromEntries(names.map((name) => [name, call[name]]));
}
