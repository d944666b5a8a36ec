import { LndError } from "@leaderlab/lnd-node";
import { sha256 } from "@leaderlab/lnd-node/crypto";
import * as lnd from "@leaderlab/proto/lnd";
import { type Implementation, implement } from "@leaderlab/rpc";
import { describeInvoice } from "../invoices/describe-invoice.ts";
import { draftInvoice, readPreimage } from "../invoices/draft-invoice.ts";
import type { LightningParts } from "./lightning/lightning-parts.ts";

/** lnd's Invoices service: hold invoices, which are settled manually, and subscriptions to a single invoice. */
export function createInvoicesService({ served }: LightningParts): Implementation {
  return implement(lnd.invoices, {
    async AddHoldInvoice(request) {
      const hash = readHash(request.hash);
      const { invoices, invoiceMaker } = served();
      const readSecret = () => ({ kind: "hash", hash }) as const;
      const added = await invoices.add(draftInvoice(request, readSecret, invoiceMaker));
      return {
        add_index: added.addIndex,
        payment_request: added.paymentRequest,
        payment_addr: Buffer.from(added.paymentAddr, "hex"),
      };
    },
    async SettleInvoice({ preimage }) {
      const hash = sha256(readPreimage(preimage)).toString("hex");
      await served().invoices.settle(hash, preimage.toString("hex"));
      return {};
    },
    async CancelInvoice({ payment_hash }) {
      await served().invoices.cancel(readHash(payment_hash).toString("hex"));
      return {};
    },
    async LookupInvoiceV2(request) {
      const { invoices, network } = served();
      const found = await findByReference(request, invoices);
      if (found === undefined) {
        throw new LndError((await invoices.isEmpty()) ? "noInvoices" : "invoiceNotLocated");
      }
      return describeInvoice(found, network, shownSet(request));
    },
    HtlcModifier: (answers, call) => served().htlcModifier.serve(answers, call.signal),
    async *SubscribeSingleInvoice({ r_hash }, call) {
      const { invoices, network } = served();
      for await (const invoice of invoices.follow(readHash(r_hash).toString("hex"), call.signal)) {
        yield describeInvoice(invoice, network);
      }
    },
  });
}

async function findByReference(
  { payment_hash, payment_addr, set_id }: lnd.invoicesrpc.LookupInvoiceMsg,
  invoices: ReturnType<LightningParts["served"]>["invoices"],
) {
  if (payment_hash !== undefined) {
    const { length } = payment_hash;
    if (length !== 32) {
      throw new LndError("invoiceRefHash", new LndError("hashLength", length).message);
    }
    return invoices.find(payment_hash.toString("hex"));
  }
  if (payment_addr !== undefined) return invoices.findByAddress(payment_addr.toString("hex"));
  if (set_id !== undefined) return invoices.findBySetId(set_id.toString("hex"));
  throw new LndError("invoiceRefUnset");
}

/** The AMP payment whose HTLCs are shown: undefined for all, empty for none. */
function shownSet({
  lookup_modifier,
  payment_addr,
  set_id,
}: lnd.invoicesrpc.LookupInvoiceMsg): string | undefined {
  if (lookup_modifier === "HTLC_SET_ONLY") return set_id?.toString("hex");
  return lookup_modifier === "HTLC_SET_BLANK" && payment_addr !== undefined ? "" : undefined;
}

function readHash(bytes: Buffer): Buffer {
  if (bytes.length !== 32) throw new LndError("hashLength", bytes.length);
  return bytes;
}
