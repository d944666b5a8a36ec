import { LndError } from "@leaderlab/lnd-node";
import { sha256 } from "@leaderlab/lnd-node/crypto";
import * as lnd from "@leaderlab/proto/lnd";
import { type Implementation, implement } from "@leaderlab/rpc";
import { describeInvoice } from "../invoices/describe-invoice.ts";
import { draftInvoice, readPreimage } from "../invoices/draft-invoice.ts";
import { expireCallKey } from "../invoices/invoice-registry.ts";
import type { HandlerDeps } from "./handler-deps.ts";
import { createOfferHandlers } from "./offer-handlers.ts";

/**
 * Creates lnd's Invoices service: hold invoices, single-invoice subscriptions, offers and the
 * HTLC modifier.
 */
export function createInvoicesService(deps: HandlerDeps): Implementation {
  const { getServices } = deps;
  return implement(lnd.invoices, {
    ...createOfferHandlers(deps),
    async AddHoldInvoice(request) {
      const hash = readHash(request.hash);
      const { invoices, invoiceDeps } = getServices();
      const readSecret = () => ({ kind: "hash", hash }) as const;
      const added = await invoices.add(draftInvoice(request, readSecret, invoiceDeps));
      return {
        add_index: added.addIndex,
        payment_request: added.paymentRequest,
        payment_addr: Buffer.from(added.paymentAddr, "hex"),
      };
    },
    async SettleInvoice({ preimage }) {
      const hash = sha256(readPreimage(preimage)).toString("hex");
      await getServices().invoices.settle(hash, preimage.toString("hex"));
      return {};
    },
    async CancelInvoice({ payment_hash }, call) {
      const action = call.metadata(expireCallKey).length > 0 ? "expire" : "cancel";
      await getServices().invoices[action](readHash(payment_hash).toString("hex"));
      return {};
    },
    async LookupInvoiceV2(request, call) {
      const { invoices, invoiceFormat, collector } = getServices();
      const found = await collector.lookUp(() => findByReference(request, invoices), call);
      if (found === undefined) {
        throw new LndError((await invoices.isEmpty()) ? "noInvoices" : "invoiceNotLocated");
      }
      const setId = selectSetId(request);
      const invoice = describeInvoice(found, invoiceFormat, setId);
      return setId === "" && invoices.rules.sumsAmpFromHtlcs ? withoutAmpAmounts(invoice) : invoice;
    },
    HtlcModifier: (responses, call) => getServices().htlcModifier.serve(responses, call.signal),
    async *SubscribeSingleInvoice({ r_hash }, call) {
      const { invoices, invoiceFormat, collector } = getServices();
      let isFirst = true;
      for await (const invoice of invoices.subscribe(
        readHash(r_hash).toString("hex"),
        call.signal,
      )) {
        if (isFirst && invoice.state !== "OPEN") collector.onLookup(invoice, call);
        else collector.onReply(invoice, call);
        isFirst = false;
        yield describeInvoice(invoice, invoiceFormat);
      }
    },
  });
}

async function findByReference(
  { payment_hash, payment_addr, set_id }: lnd.invoicesrpc.LookupInvoiceMsg,
  invoices: ReturnType<HandlerDeps["getServices"]>["invoices"],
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

/** Returns the AMP set whose HTLCs to include: undefined for all, or empty for none. */
function selectSetId({
  lookup_modifier,
  payment_addr,
  set_id,
}: lnd.invoicesrpc.LookupInvoiceMsg): string | undefined {
  if (lookup_modifier === "HTLC_SET_ONLY") return set_id?.toString("hex");
  return lookup_modifier === "HTLC_SET_BLANK" && payment_addr !== undefined ? "" : undefined;
}

function withoutAmpAmounts(invoice: lnd.InvoiceInput): lnd.InvoiceInput {
  const sets = Object.entries(invoice.amp_invoice_state ?? {});
  const amp_invoice_state = Object.fromEntries(
    sets.map(([setId, set]) => [setId, { ...set, amt_paid_msat: 0 }]),
  );
  return { ...invoice, amp_invoice_state };
}

function readHash(bytes: Buffer): Buffer {
  if (bytes.length !== 32) throw new LndError("hashLength", bytes.length);
  return bytes;
}
