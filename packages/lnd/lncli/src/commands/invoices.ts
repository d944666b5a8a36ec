import type { Command } from "../core/command.ts";
import { booleanFlag, type Flag, integerFlag, stringFlag } from "../core/flag.ts";

const category = "Invoices";
const needsMacaroon = true;

const amountFlags = [
  integerFlag("integer", "amt", "the amount in satoshis"),
  integerFlag("integer", "amt_msat", "the amount in millisatoshis"),
];
const invoiceFlags: readonly Flag[] = [
  stringFlag("description_hash", "the SHA-256 hash of a description, in place of the memo"),
  stringFlag("fallback_addr", "an on-chain fallback address"),
  integerFlag("integer", "expiry", "the expiry in seconds; 0 means one day"),
  integerFlag("unsigned", "cltv_expiry_delta", "the minimum CLTV delta of the last hop, in blocks"),
  booleanFlag("private", "add hints for private channels"),
];
const memo = stringFlag("memo", "a description of the payment");

/**
 * Commands for invoices. The real lncli only has the hold invoice commands if it is built with the
 * invoices subserver.
 */
export const invoiceCommands: readonly Command[] = [
  {
    name: "addinvoice",
    category,
    usage: "Creates an invoice.",
    argsUsage: "value preimage",
    description: ["Without an amount, or with 0, the payer chooses the amount."],
    flags: [
      memo,
      stringFlag("preimage", "the 32-byte preimage in hex; random by default"),
      ...amountFlags,
      ...invoiceFlags,
      booleanFlag("amp", "create an AMP invoice"),
      booleanFlag("blind", "hide the node behind blinded paths"),
      integerFlag("unsigned", "min_real_blinded_hops", "only with --blind"),
      integerFlag("unsigned", "num_blinded_hops", "only with --blind"),
      integerFlag("unsigned", "max_blinded_paths", "only with --blind"),
      { names: ["blinded_path_omit_node"], kind: "list", usage: "only with --blind; repeatable" },
      stringFlag("blinded_path_incoming_channel_list", "only with --blind"),
    ],
    needsMacaroon,
    load: async () => (await import("../handlers/add-invoice.ts")).runAddInvoice,
  },
  {
    name: "lookupinvoice",
    category,
    usage: "Looks up an invoice by its payment hash.",
    argsUsage: "rhash",
    flags: [stringFlag("rhash", "the 32-byte payment hash in hex")],
    needsMacaroon,
    load: async () => (await import("../handlers/invoices.ts")).runLookupInvoice,
  },
  {
    name: "listinvoices",
    category,
    usage: "Lists invoices, by default the newest 100.",
    description: [
      "For the previous page, pass the response's first_index_offset as --index_offset.",
      "For the next page, pass its last_index_offset together with --paginate-forwards.",
    ],
    flags: [
      booleanFlag("pending_only", "list only invoices that can still be paid or settled"),
      integerFlag("unsigned", "index_offset", "the add index to start from, exclusive"),
      integerFlag("unsigned", "max_invoices", "the maximum number of entries to list"),
      booleanFlag("paginate-forwards", "page from older to newer entries"),
      integerFlag("unsigned", "creation_date_start", "the earliest creation time, in Unix seconds"),
      integerFlag("unsigned", "creation_date_end", "the latest creation time, in Unix seconds"),
    ],
    needsMacaroon,
    load: async () => (await import("../handlers/invoices.ts")).runListInvoices,
  },
  {
    name: "decodepayreq",
    category,
    usage: "Decodes a payment request.",
    argsUsage: "pay_req",
    flags: [stringFlag("pay_req", "the payment request")],
    needsMacaroon,
    load: async () => (await import("../handlers/invoices.ts")).runDecodePayReq,
  },
  {
    name: "cancelinvoice",
    category,
    usage: "Cancels an invoice that is not settled.",
    argsUsage: "paymenthash",
    flags: [stringFlag("paymenthash", "the 32-byte payment hash in hex")],
    needsMacaroon,
    load: async () => (await import("../handlers/invoices.ts")).runCancelInvoice,
  },
  {
    name: "addholdinvoice",
    category,
    usage: "Creates an invoice that holds a payment until it is settled or canceled.",
    argsUsage: "hash [amt]",
    flags: [memo, ...amountFlags, ...invoiceFlags],
    needsMacaroon,
    load: async () => (await import("../handlers/add-invoice.ts")).runAddHoldInvoice,
  },
  {
    name: "settleinvoice",
    category,
    usage: "Settles an accepted hold invoice with its preimage.",
    argsUsage: "preimage",
    flags: [stringFlag("preimage", "the 32-byte preimage in hex")],
    needsMacaroon,
    load: async () => (await import("../handlers/invoices.ts")).runSettleInvoice,
  },
  {
    name: "deletecanceledinvoice",
    category,
    usage: "Deletes a canceled invoice.",
    argsUsage: "invoice_hash",
    flags: [stringFlag("invoice_hash", "its payment hash, in hexadecimal")],
    needsMacaroon,
    load: async () => (await import("../handlers/invoices.ts")).runDeleteCanceledInvoice,
  },
];
