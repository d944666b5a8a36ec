import { parseHex, requireArguments } from "../core/argument.ts";
import { LncliError, lncliTexts } from "../core/lncli-texts.ts";
import { printJson } from "../core/print-reply.ts";
import { callAndPrint } from "./call-and-print.ts";
import { readPaymentRequest } from "./payment-request.ts";

/** `lncli lookupinvoice` */
export const runLookupInvoice = callAndPrint(
  ({ lightning }) => lightning.methods.LookupInvoice,
  ({ flags, args }) => {
    const hex = flags.isSet("rhash") ? flags.string("rhash") : args[0];
    if (hex === undefined) throw new LncliError(lncliTexts.missing("rhash"));
    return { r_hash: parseHex(hex, lncliTexts.undecodableRhash) };
  },
);

/** `lncli listinvoices` */
export const runListInvoices = callAndPrint(
  ({ lightning }) => lightning.methods.ListInvoices,
  ({ flags }) => ({
    pending_only: flags.boolean("pending_only"),
    index_offset: String(flags.unsigned("index_offset")),
    num_max_invoices: String(flags.unsigned("max_invoices")),
    reversed: !flags.boolean("paginate-forwards"),
    creation_date_start: String(flags.unsigned("creation_date_start")),
    creation_date_end: String(flags.unsigned("creation_date_end")),
  }),
);

/** `lncli decodepayreq` */
export const runDecodePayReq = callAndPrint(
  ({ lightning }) => lightning.methods.DecodePayReq,
  (call) => ({ pay_req: readPaymentRequest(call) }),
);

/** `lncli settleinvoice` */
export const runSettleInvoice = callAndPrint(
  ({ invoices }) => invoices.methods.SettleInvoice,
  ({ flags, args }) => {
    const hex = flags.isSet("preimage") ? flags.string("preimage") : (args[0] ?? "");
    return { preimage: parseHex(hex, lncliTexts.unparsablePreimage) };
  },
);

/**
 * `lncli cancelinvoice`. Like the real lncli, it reports an invalid hash as an invalid preimage.
 */
export const runCancelInvoice = callAndPrint(
  ({ invoices }) => invoices.methods.CancelInvoice,
  ({ flags, args }) => {
    const hex = flags.isSet("paymenthash") ? flags.string("paymenthash") : (args[0] ?? "");
    return { payment_hash: parseHex(hex, lncliTexts.unparsablePreimage) };
  },
);

/** `lncli deletecanceledinvoice` */
export const runDeleteCanceledInvoice = callAndPrint(
  ({ lightning }) => lightning.methods.DeleteCanceledInvoice,
  (call) => requireArguments(call, "invoice_hash"),
  (terminal, _typeName, reply) => printJson(terminal, reply),
);
