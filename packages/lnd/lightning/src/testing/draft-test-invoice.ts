import { type Clock, createSeededRandom } from "@leaderlab/clock";
import { createNodeKeys, latestRelease } from "@leaderlab/lnd-node";
import { networkParams } from "../chain/network-params.ts";
import { draftInvoice, type InvoiceSecret } from "../invoices/draft-invoice.ts";
import type { NewInvoice } from "../invoices/invoice-record.ts";

/** The keys of the payee of test invoices. */
export const payeeKeys = createNodeKeys(Buffer.alloc(16, 1), 1);

/** Creates an invoice for one satoshi that expires after a minute. */
export function draftTestInvoice(
  clock: Pick<Clock, "unixNow">,
  secret: InvoiceSecret = { kind: "preimage", preimage: Buffer.alloc(32, 5) },
): NewInvoice {
  const network = networkParams("regtest");
  const options = {
    memo: "",
    value: "0",
    value_msat: "1000",
    description_hash: Buffer.alloc(0),
    expiry: "60",
    fallback_addr: "",
    cltv_expiry: "0",
    route_hints: [],
    is_amp: false,
    is_blinded: false,
  };
  const deps = {
    keys: payeeKeys,
    network,
    clock,
    random: createSeededRandom(1),
    release: latestRelease,
  };
  return draftInvoice(options, () => secret, deps);
}
