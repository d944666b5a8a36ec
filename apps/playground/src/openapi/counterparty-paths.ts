import { listOf, number, object, text } from "./json-schema.ts";
import { jsonOperation, type Paths, query } from "./operation.ts";
import { ref } from "./schemas.ts";

const invoiceAction = (summary: string) => ({
  post: jsonOperation(summary, {
    reply: ref("Invoice"),
    body: object({ invoice: text }),
    errorStatuses: [400, 404, 409],
  }),
});

/** The routes with which a user acts as the other party, and the connection details. */
export const counterpartyPaths: Paths = {
  "/api/payments": {
    post: jsonOperation(
      "Makes one node pay a new invoice from another. With invoice instead of to, it is the same as /api/invoices/pay.",
      { reply: ref("PaymentResult"), body: ref("PaymentOrder"), errorStatuses: [400, 409] },
    ),
  },
  "/api/payments/fail-next": {
    post: jsonOperation(
      "Makes the next payment fail, by default with no_route. With stuck, it stays in flight until its invoice or its hash is settled or canceled.",
      {
        reply: object({ code: text }),
        body: object({}, { reason: text }),
        errorStatuses: [400],
      },
    ),
  },
  "/api/invoices": {
    post: jsonOperation("Creates an invoice for your app to pay.", {
      reply: ref("Invoice"),
      body: ref("InvoiceOptions"),
      errorStatuses: [400, 404, 409],
    }),
  },
  "/api/invoices/pay": {
    post: jsonOperation(
      "Pays an invoice. If the payment fails, the error has a reason and a code.",
      {
        reply: ref("Payment"),
        body: ref("InvoicePayment"),
        errorStatuses: [400, 404, 409],
      },
    ),
  },
  "/api/invoices/lookup": invoiceAction("Decodes an invoice, and asks its payee for its state."),
  "/api/invoices/settle": invoiceAction(
    "Settles an invoice with the outcome hold, once it is paid.",
  ),
  "/api/invoices/cancel": invoiceAction("Cancels an open or held invoice."),
  "/api/invoices/expire": invoiceAction("Expires an open invoice now, without moving the clock."),
  "/api/chain/fee-rate": {
    post: jsonOperation("Sets the fee rate that the chain estimates.", {
      reply: object({ satPerVbyte: number }),
      body: object({ satPerVbyte: number }),
      errorStatuses: [400, 409],
    }),
  },
  "/api/peers/{name}/{action}": {
    post: jsonOperation("Stops or starts a peer.", {
      reply: ref("PeerStatus"),
      pathParams: { name: "A peer, such as alice.", action: "stop or start." },
      errorStatuses: [400, 404, 409],
    }),
  },
  "/api/calls": {
    get: {
      ...jsonOperation("Your app's latest RPC calls, oldest first, without secrets.", {
        reply: listOf(ref("Call")),
        errorStatuses: [400, 404],
      }),
      parameters: [
        query("method", "Only this method, such as AddInvoice."),
        query("node", "Only calls to this node."),
        query(
          "failed",
          "With true, only failed calls and payments. The limit drops repeats first.",
        ),
        query("limit", "The maximum number of calls, up to 1000. Default 100."),
      ],
    },
  },
  "/api/missed-events": {
    get: jsonOperation(
      "The changes of your app's invoices and payments that were never sent to it. It waits for your app to catch up.",
      { reply: listOf(ref("MissedEvent")), errorStatuses: [409] },
    ),
  },
  "/api/connections": {
    get: jsonOperation("The addresses, certificates and macaroons of the nodes, peers and proxy.", {
      reply: ref("Connections"),
    }),
  },
};
