import { networkParams } from "@leaderlab/lnd-lightning";
import { sha256 } from "@leaderlab/lnd-node/crypto";
import type { NodeDirectory } from "./node-directory.ts";
import { findInvoice, type ParsedInvoice } from "./read-invoice.ts";

/** Enough blocks for lnd to hold the payment for a while, and for its default minimum. */
const finalCltvDelta = 80;

/**
 * Returns a new preimage, and the invoice that stands for a payment to it. It is for a payee that
 * stores an invoice only when the payment arrives.
 */
export async function derivePayment(
  payeeKey: string,
  directory: NodeDirectory,
  signal: AbortSignal,
): Promise<{ readonly invoice: ParsedInvoice; readonly preimage: Buffer }> {
  // The preimage is derived, so that a seeded run repeats. A lab that was restarted on a virtual
  // clock derives the same ones again, and skips them here.
  for (;;) {
    const unixMs = directory.deps.clock.unixNow();
    const preimage = sha256(`keysend ${payeeKey} ${unixMs} ${directory.nextHtlcIndex()}`);
    const decoded = {
      networkPrefix: networkParams(directory.deps.network()).requestPrefix,
      destination: Buffer.from(payeeKey, "hex"),
      paymentHash: sha256(preimage),
      timestampUnix: Math.floor(unixMs / 1000),
      expirySeconds: Number.POSITIVE_INFINITY,
      minFinalCltvDelta: finalCltvDelta,
      routeHints: [],
      features: [],
    };
    const invoice = { request: "", decoded, payeeKey };
    if ((await findInvoice(invoice, directory, signal)).state === "unknown")
      return { invoice, preimage };
  }
}
