import type { Command } from "../core/command.ts";
import { booleanFlag, type Flag, integerFlag, stringFlag } from "../core/flag.ts";

const category = "Payments";
const needsMacaroon = true;
const minute = 60_000_000_000n;

/** Flags shared by the commands that send a payment. */
const paymentFlags: readonly Flag[] = [
  stringFlag("pay_req", "the payment request to pay"),
  integerFlag("integer", "fee_limit", "the maximum fee, in satoshis"),
  integerFlag("integer", "fee_limit_percent", "the maximum fee, as a percentage of the amount"),
  {
    names: ["timeout"],
    kind: "duration",
    usage: "how long to keep trying routes",
    defaultValue: minute,
  },
  booleanFlag("cancelable", "stop trying routes if this command is interrupted"),
  integerFlag("unsigned", "cltv_limit", "the longest time lock, in blocks"),
  stringFlag("last_hop", "the public key of the last node before the payee"),
  { names: ["outgoing_chan_id"], kind: "list", usage: "a channel for the first hop; repeatable" },
  booleanFlag("force, f", "do not ask for confirmation"),
  booleanFlag("allow_self_payment", "allow a circular payment to this node"),
  stringFlag("data", "custom records as ID=HEX,ID=HEX, with IDs of at least 65536"),
  booleanFlag("inflight_updates", "with --json: print the payment whenever it changes"),
  {
    names: ["max_parts"],
    kind: "unsigned",
    usage: "the maximum number of parts",
    defaultValue: 16n,
  },
  booleanFlag("json", "print the payment as JSON instead of a table"),
  integerFlag("unsigned", "max_shard_size_sat", "the largest part, in satoshis"),
  integerFlag("unsigned", "max_shard_size_msat", "the largest part, in millisatoshis"),
  booleanFlag("amp", "pay by AMP"),
  {
    names: ["time_pref"],
    kind: "float",
    usage: "from -1 (optimize for fees) to 1 (optimize for reliability)",
  },
];

/** Commands that send, track, list and delete payments. */
export const paymentCommands: readonly Command[] = [
  {
    name: "sendpayment",
    category,
    usage: "Pays a payment request, or a node.",
    argsUsage: "dest amt payment_hash final_cltv_delta pay_addr | --pay_req=R [--pay_addr=H]",
    flags: [
      ...paymentFlags,
      stringFlag("dest, d", "the public key of the payee"),
      integerFlag("integer", "amt, a", "how many satoshis to pay"),
      stringFlag("payment_hash, r", "the payment hash in hex"),
      integerFlag("integer", "final_cltv_delta", "the time lock of the last hop, in blocks"),
      stringFlag("pay_addr", "the invoice's payment address in hex"),
      booleanFlag("keysend", "pay by keysend, without an invoice"),
      stringFlag("route_hints", "hints on how to reach the payee, as JSON"),
    ],
    needsMacaroon,
    connectsLazily: true,
    printsRawErrors: true,
    load: async () => (await import("../handlers/send-payment.ts")).runSendPayment,
  },
  {
    name: "payinvoice",
    category,
    usage: "Pays a payment request.",
    argsUsage: "pay_req",
    flags: [
      ...paymentFlags,
      integerFlag("integer", "amt", "the amount to pay if the invoice has none"),
    ],
    needsMacaroon,
    load: async () => (await import("../handlers/send-payment.ts")).runPayInvoice,
  },
  {
    name: "trackpayment",
    category,
    usage: "Tracks a payment until it succeeds or fails.",
    argsUsage: "hash",
    flags: [booleanFlag("json", "print the payment as JSON instead of a table")],
    needsMacaroon,
    load: async () => (await import("../handlers/track-payment.ts")).runTrackPayment,
  },
  {
    name: "listpayments",
    category,
    usage: "Lists outgoing payments.",
    description: [
      "For the previous page, pass the response's first_index_offset as --index_offset.",
      "For the next page, pass its last_index_offset together with --paginate_forwards.",
    ],
    flags: [
      booleanFlag("include_incomplete", "include in-flight and failed payments"),
      integerFlag("unsigned", "index_offset", "the payment index to start from, exclusive"),
      integerFlag("unsigned", "max_payments", "the maximum number of entries to list"),
      booleanFlag("paginate_forwards", "page from older to newer entries"),
      booleanFlag("count_total_payments", "also return the total number of payments"),
      integerFlag("unsigned", "creation_date_start", "the earliest creation time, in Unix seconds"),
      integerFlag("unsigned", "creation_date_end", "the latest creation time, in Unix seconds"),
      booleanFlag("omit_hops", "omit the hops of each route"),
    ],
    needsMacaroon,
    load: async () => (await import("../handlers/track-payment.ts")).runListPayments,
  },
  {
    name: "deletepayments",
    category,
    usage: "Deletes one payment, or all failed ones.",
    flags: [
      booleanFlag("all", "all failed payments"),
      stringFlag("payment_hash", "only this payment"),
      booleanFlag("failed_htlcs_only", "only the failed attempts of the payments"),
      booleanFlag("include_non_failed", "with --all: successful payments too"),
    ],
    needsMacaroon,
    load: async () => (await import("../handlers/delete-payments.ts")).runDeletePayments,
  },
];
