import { mapInTurns } from "@leaderlab/clock";
import { LndError, readHex } from "@leaderlab/lnd-node";
import type * as lnd from "@leaderlab/proto/lnd";
import { describeInvoice, type InvoiceFormat } from "../../invoices/describe-invoice.ts";
import { draftInvoice, readPreimage } from "../../invoices/draft-invoice.ts";
import { type InvoiceRecord, isPending } from "../../invoices/invoice-record.ts";
import type { ListCursor } from "../../invoices/invoice-store.ts";
import { describePaymentRequest } from "../../payment-request/describe-payment-request.ts";
import { invoiceStates } from "../../states/invoice-states.ts";
import type { HandlerDeps, LightningHandlers } from "../handler-deps.ts";

/** The page size if a list request sets none. */
export const defaultListLength = 100;

/** Returns the invoice handlers. */
export function invoiceHandlers({ getServices, release }: HandlerDeps): LightningHandlers {
  return {
    async AddInvoice(request, call) {
      const { invoices, invoiceDeps, collector } = getServices();
      collector.onCreate(call);
      const { r_preimage, is_blinded, blinded_path_config } = request;
      if (blinded_path_config !== null && !is_blinded) throw new LndError("blindedConfigUnset");
      const readSecret = () =>
        r_preimage.length === 0
          ? undefined
          : ({ kind: "preimage", preimage: readPreimage(r_preimage) } as const);
      const added = await invoices.add(draftInvoice(request, readSecret, invoiceDeps));
      return {
        r_hash: Buffer.from(added.hash, "hex"),
        payment_request: added.paymentRequest,
        add_index: added.addIndex,
        payment_addr: Buffer.from(added.paymentAddr, "hex"),
      };
    },
    async LookupInvoice({ r_hash_str, r_hash }, call) {
      const hash = r_hash_str === "" ? r_hash : readHex(r_hash_str);
      if (hash.length !== 0 && hash.length !== 32) {
        throw new LndError("lookupHashLength", hash.length);
      }
      const { invoices, invoiceFormat, collector } = getServices();
      const find = () => invoices.find(hash.toString("hex"));
      const found = hash.length === 0 ? undefined : await collector.lookUp(find, call);
      if (found === undefined) {
        throw new LndError((await invoices.isEmpty()) ? "noInvoicesFound" : "invoiceNotLocated");
      }
      return describeInvoice(found, invoiceFormat);
    },
    async DeleteCanceledInvoice({ invoice_hash: text }) {
      if (text === "") throw new LndError("noInvoiceHash");
      if (text.length !== 64) throw new LndError("hashTextLength", text.length);
      const hash = readHex(text).toString("hex");
      await getServices().invoices.deleteCanceled(hash);
      return { status: `canceled invoice deleted successfully: invoice hash ${hash}` };
    },
    async ListInvoices(request, call) {
      const { invoices, invoiceFormat, collector } = getServices();
      const cursor = readListCursor(request, invoices.rules);
      const list = () => collectPage(invoices.list(cursor), request, invoiceFormat);
      const found = await collector.lookUp(list, call);
      if (request.reversed) found.reverse();
      return {
        invoices: await mapInTurns(found, (invoice) => describeInvoice(invoice, invoiceFormat)),
        first_index_offset: found.at(0)?.addIndex ?? 0,
        last_index_offset: found.at(-1)?.addIndex ?? 0,
      };
    },
    async *SubscribeInvoices({ add_index, settle_index }, call) {
      const { invoices, invoiceFormat } = getServices();
      const after = { addIndex: Number(add_index), settleIndex: Number(settle_index) };
      for await (const { invoice, setId } of invoices.subscribeAll(after, call.signal)) {
        yield describeInvoice(invoice, invoiceFormat, setId);
      }
    },
    DecodePayReq: ({ pay_req }) => describePaymentRequest(pay_req, getServices().network, release),
  };
}

/** Returns the start and direction of a list request. */
export function readListCursor(
  request: { readonly index_offset: string; readonly reversed: boolean },
  { hasSignedOffsets }: { readonly hasSignedOffsets: boolean },
): ListCursor {
  const { index_offset, reversed: isReversed } = request;
  // Every entry comes after a negative offset, and none before it.
  if (hasSignedOffsets && BigInt.asIntN(64, BigInt(index_offset)) < 0n)
    return { offset: isReversed ? 1 : 0, isReversed };
  return { offset: Number(index_offset), isReversed };
}

/** Throws an `LndError` if a request's date range is empty. */
export function checkDateRange(request: {
  readonly creation_date_start: string;
  readonly creation_date_end: string;
}): void {
  const { creation_date_start: start, creation_date_end: end } = request;
  if (start !== "0" && end !== "0" && BigInt(start) >= BigInt(end)) {
    throw new LndError("startAfterEnd", start, end);
  }
}

async function collectPage(
  invoices: AsyncIterable<InvoiceRecord>,
  request: lnd.ListInvoiceRequest,
  { newStates }: InvoiceFormat,
): Promise<InvoiceRecord[]> {
  checkDateRange(request);
  const max = Number(request.num_max_invoices) || defaultListLength;
  const [start, end] = [Number(request.creation_date_start), Number(request.creation_date_end)];
  const found: InvoiceRecord[] = [];
  for await (const invoice of invoices) {
    const createdUnix = Math.floor(invoice.createdUnixMs / 1000);
    const isUnknown = newStates === "unknown" && invoiceStates[invoice.state].legacyState;
    if (request.pending_only && (!isPending(invoice) || isUnknown)) continue;
    if (createdUnix < start || (end !== 0 && createdUnix > end)) continue;
    found.push(invoice);
    if (found.length >= max) break;
  }
  return found;
}
