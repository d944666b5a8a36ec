// Creates an invoice for an order, and ships the order when lnd reports the payment.
// It misses a payment that arrives while it reconnects. --catch-up fixes that.
import { setTimeout } from "node:timers/promises";
import { authenticatedLndGrpc, createInvoice, getInvoice } from "lightning";

const { lnd } = authenticatedLndGrpc({
  socket: process.env.LND_GRPC_HOST,
  cert: process.env.LND_CERT_BASE64,
  macaroon: process.env.LND_MACAROON_BASE64,
});
const { id, request } = await createInvoice({ lnd, description: "Order 1", tokens: 18_000 });
console.log(`Please pay ${request}`);

async function shipIfPaid() {
  const invoice = await getInvoice({ lnd, id });
  if (!invoice.is_confirmed) return;
  console.log("Shipped order 1");
  process.exit();
}

while (true) {
  const stream = lnd.default.subscribeInvoices({});
  // If a lookup fails, start over with a new stream.
  const checkOrder = () => shipIfPaid().catch(() => stream.cancel());
  stream.on("data", checkOrder);
  if (process.argv.includes("--catch-up")) checkOrder();
  await new Promise((resolve) => stream.on("end", resolve).on("error", resolve));
  console.log("The stream ended. Subscribing again in 1 s.");
  await setTimeout(1000);
}
