import type { CollectedInvoice, Invoice, InvoiceOutcome, Payment } from "@leaderlab/lnd-sim";
import { UsageError } from "@leaderlab/options";
import { quoteInput } from "@leaderlab/text";
import { parseMs } from "../command-line/duration.ts";
import { anyString, flag, integerBetween, repeatedFlag, toggle } from "../command-line/flag.ts";
import { parseAmount } from "./chain-commands.ts";
import { LabError } from "./lab-api.ts";
import type { LabCommand } from "./lab-command.ts";

const formatSatoshis = (satoshis: number) => `${satoshis.toLocaleString("en-US")} sat`;
const formatMemo = (memo: string) => (memo === "" ? "" : ` for "${memo}"`);

function requireInvoice(args: readonly string[]): string {
  const [invoice, ...extraArgs] = args;
  if (invoice !== undefined && extraArgs.length === 0) return invoice;
  throw new UsageError("expected one invoice, such as lnbcrt10u1p…");
}

/** A payment that fails with a reason exits with 1, even if the reason is an invalid invoice. */
function rethrowPaymentError(error: unknown): never {
  const hasReason = error instanceof LabError && "reason" in (error.details ?? {});
  throw hasReason ? new LabError(error.message, 1, error.details) : error;
}

/** Parses an amount that may end with `msat`, into the one of the two fields that fits its unit. */
function parseLightningAmount(text: string | undefined) {
  const msat = /^(\d+)msat$/i.exec(text ?? "")?.[1];
  if (msat !== undefined) return { amountMsat: Number(msat) };
  return text === undefined ? {} : { satoshis: parseAmount(text) };
}

function readRecord(text: string, name: string) {
  const [, type, value] = /^(\d+)=(.*)$/s.exec(text) ?? [];
  if (type !== undefined && value !== undefined) return [type, value] as const;
  throw new UsageError(`--${name} takes TYPE=VALUE, such as 696969=61, not ${quoteInput(text)}`);
}

/** Only an LNURL needs this code, so the other commands do not load it. */
const loadCustomer = () => import("./lnurl-customer.ts");

const payFlags = {
  from: flag({
    placeholder: "NODE",
    help: "The payer. Default: the peer best placed to reach the payee.",
    read: anyString,
  }),
  wait: toggle(
    "Wait until your node serves, then pay at once. After a failover, that is before most apps have resubscribed.",
  ),
  "no-collect": toggle(
    "Keep the invoice released until collect-payment: the preimage is out, but the money has not arrived. It needs lnd 0.22.",
  ),
  quantity: flag({
    placeholder: "N",
    help: "How many items to buy, if an offer has a quantity_max. Default: 1.",
    read: integerBetween(1, Number.MAX_SAFE_INTEGER),
  }),
  note: flag({ placeholder: "TEXT", help: "The payer's note to an offer.", read: anyString }),
  record: repeatedFlag({
    placeholder: "TYPE=TEXT",
    help: "A custom record of a keysend. Repeatable.",
    read: readRecord,
  }),
  "record-hex": repeatedFlag({
    placeholder: "TYPE=HEX",
    help: "The same, for bytes.",
    read: readRecord,
  }),
};

/** Implements `leaderlab pay`. */
export const payCommand: LabCommand<typeof payFlags> = {
  form: "TARGET [AMOUNT]",
  about: `Pays an invoice, a BOLT 12 offer, an LNURL or a Lightning address, or sends a keysend. It returns when the payment is settled or held.

For a keysend, TARGET is a node's name or public key. AMOUNT is for a target that has none. It is in satoshis, or ends with msat or btc. If the payment fails, the command prints the actual reason and exits with 1.`,
  flags: payFlags,
  examples: [
    "lnbcrt10u1p…",
    "lnbcrt1p… 2100 --from bob",
    "lno1qgsq… --quantity 2",
    "shop@localhost:3000 1500msat",
    "lnd 21 --record 696969=alice",
  ],
  async run({ api, clock, args, flags }) {
    const amount = args.length === 2 ? args[1] : undefined;
    const invoice = requireInvoice(amount === undefined ? args : args.slice(0, 1));
    const options = {
      from: flags.from,
      quantity: flags.quantity,
      note: flags.note,
      ...(flags.wait && { wait: true }),
      ...(flags["no-collect"] && { collect: false }),
      ...parseLightningAmount(amount),
    };
    const records = [
      ...flags.record,
      ...flags["record-hex"].map(([type, hex]) => [type, { hex }] as const),
    ];
    const customRecords = records.length > 0 ? Object.fromEntries<unknown>(records) : undefined;
    const payment = await api
      .post<Payment>("invoices/pay", { invoice, ...options, customRecords })
      .catch(async (error: LabError) => {
        const { reason } = (error.details ?? {}) as { readonly reason?: string };
        if (reason !== "lnurl_unsupported") return rethrowPaymentError(error);
        return (await loadCustomer()).pay(invoice, options, { api, clock });
      });
    const { from, to, satoshis, memo, feeMsat, preimage } = payment;
    const summary = `${from ?? "a customer"} paid ${to ?? "the payee"} ${formatSatoshis(satoshis)}${formatMemo(memo)}`;
    const fee = feeMsat ? `, plus a fee of ${formatSatoshis(feeMsat / 1000)}` : "";
    const stage = payment.status === "released" ? "; the payee has yet to collect it" : "";
    const outcome =
      preimage === null
        ? "; the payee is holding the payment"
        : `${fee}${stage}\npreimage ${preimage}`;
    return { json: payment, text: summary + outcome };
  },
};

/** Implements `leaderlab collect-payment`. */
export const collectPaymentCommand: LabCommand = {
  form: "INVOICE [OUTCOME]",
  about: `Ends a payment that pay --no-collect has kept released. For a keysend, INVOICE is its hash.

OUTCOME is how much of it the payee collects: all (the default), part or none. Unless it is all, the invoice is canceled.`,
  flags: {},
  examples: ["lnbcrt10u1p…", "lnbcrt10u1p… part"],
  async run({ api, args }) {
    const outcome = args.length === 2 ? args[1] : undefined;
    const invoice = requireInvoice(outcome === undefined ? args : args.slice(0, 1));
    const json = await api.post<CollectedInvoice>("invoices/collect", { invoice, outcome });
    const amount = formatSatoshis(json.collectedSatoshis);
    return {
      json,
      text: `${json.state}: ${json.payee} collected ${amount}${formatMemo(json.memo)}`,
    };
  },
};

const createFlags = {
  memo: flag({ placeholder: "TEXT", help: "The invoice's description.", read: anyString }),
  "description-hash": flag({
    placeholder: "HEX",
    help: "A SHA-256 hash, in place of the description.",
    read: anyString,
  }),
  "routing-fee": flag({
    placeholder: "AMOUNT",
    help: "What it costs to route the payment. Default: 0.",
    read: parseLightningAmount,
  }),
  outcome: flag({
    placeholder: "OUTCOME",
    help: "The payment's outcome: settle, hold (until settle-invoice or cancel-invoice) or fail. Default: settle.",
    choices: ["settle", "hold", "fail"],
    read: anyString,
  }),
  payee: flag({
    placeholder: "NODE",
    help: "The invoice's issuer. Default: the first running peer.",
    read: anyString,
  }),
  expiry: flag({
    placeholder: "DURATION",
    help: "The invoice's lifetime. Default: 24h.",
    read: (text, name) => Math.ceil(parseMs(`--${name}`, text) / 1000),
  }),
  redeem: flag({
    placeholder: "LNURL",
    help: "Hand the invoice to this LNURL-withdraw, and wait until your app has paid. AMOUNT defaults to its maximum.",
    read: anyString,
  }),
};

/** Implements `leaderlab create-invoice`. */
export const createInvoiceCommand: LabCommand<typeof createFlags> = {
  form: "[AMOUNT]",
  about: `Creates an invoice for your app to pay, and prints only the invoice. A lab without peers first starts one.

AMOUNT is in satoshis, or ends with msat or btc. Without it, the payer chooses the amount.`,
  flags: createFlags,
  examples: ["5000", "5000 --outcome hold", "5000 --routing-fee 30", "--redeem lnurl1dp68…"],
  async run({ api, clock, args, flags }) {
    const [amount, ...extraArgs] = args;
    if (extraArgs.length > 0) {
      throw new UsageError("expected one amount, such as 5000; name the node with --payee");
    }
    const options = {
      ...parseLightningAmount(amount),
      routingFeeSat: flags["routing-fee"]?.satoshis,
      routingFeeMsat: flags["routing-fee"]?.amountMsat,
      memo: flags.memo,
      descriptionHash: flags["description-hash"],
      outcome: flags.outcome as InvoiceOutcome | undefined,
      payee: flags.payee,
      expirySeconds: flags.expiry,
    };
    const created = await (flags.redeem === undefined
      ? api.post<Invoice>("invoices", options)
      : (await loadCustomer()).redeem(flags.redeem, options, { api, clock }));
    return { json: created, text: created.invoice };
  },
};

/** Creates a command that applies `action` to an invoice and prints its state. */
export function createInvoiceActionCommand(action: string, about: string): LabCommand {
  return {
    form: "INVOICE",
    about,
    flags: {},
    examples: ["lnbcrt10u1p…"],
    async run({ api, args }) {
      const json = await api.post<Invoice>(`invoices/${action}`, { invoice: requireInvoice(args) });
      const amount = json.satoshis === null ? "any amount" : formatSatoshis(json.satoshis);
      const payee = json.payee ?? "a node that is not running in this lab";
      return { json, text: `${json.state}: ${amount} to ${payee}${formatMemo(json.memo)}` };
    },
  };
}

/** Implements `leaderlab fail-next-payment`. */
export const failNextPaymentCommand: LabCommand = {
  form: "[REASON]",
  about: `Fails the next payment from any node.

REASON is no_route (the default), timeout, insufficient_balance, incorrect_payment_details, error or canceled. With stuck, the payment stays in flight until settle-invoice or cancel-invoice.`,
  flags: {},
  examples: ["", "timeout", "stuck"],
  async run({ api, args }) {
    const [reason, ...extraArgs] = args;
    if (extraArgs.length > 0) throw new UsageError("expected one reason, such as timeout");
    const json = await api.post<{ readonly code: string }>("payments/fail-next", { reason });
    const outcome =
      json.code === "IN_FLIGHT"
        ? "stay in flight; release it with settle-invoice or cancel-invoice"
        : `fail with ${json.code}`;
    return { json, text: `the next payment will ${outcome}` };
  },
};
