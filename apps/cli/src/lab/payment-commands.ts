import type { Invoice, Payment } from "@leaderlab/lnd-sim";
import { UsageError } from "@leaderlab/options";
import { parseMs } from "../command-line/duration.ts";
import { anyString, flag, toggle } from "../command-line/flag.ts";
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
  const hasReason = error instanceof LabError && error.details !== undefined;
  throw hasReason ? new LabError(error.message, 1, error.details) : error;
}

const payFlags = {
  from: flag({
    placeholder: "NODE",
    help: "The payer. Default: the peer best placed to reach the payee.",
    read: anyString,
  }),
  wait: toggle(
    "Wait until your node serves, then pay at once. After a failover, that is before most apps have resubscribed.",
  ),
};

/** Implements `leaderlab pay`. */
export const payCommand: LabCommand<typeof payFlags> = {
  form: "INVOICE [AMOUNT]",
  about: `Pays an invoice as your app's customer. It returns when the invoice is settled or held.

If the payment fails, it prints the actual reason and exits with 1. INVOICE may be a lightning: URI or in upper case. AMOUNT is for an invoice without one. It is in satoshis, or ends with btc.`,
  flags: payFlags,
  examples: ["lnbcrt10u1p…", "lnbcrt1p… 2100 --from bob"],
  async run({ api, args, flags }) {
    const amount = args.length === 2 ? args[1] : undefined;
    const invoice = requireInvoice(amount === undefined ? args : args.slice(0, 1));
    const body = {
      invoice,
      from: flags.from,
      ...(flags.wait && { wait: true }),
      satoshis: amount === undefined ? undefined : parseAmount(amount),
    };
    const payment = await api.post<Payment>("invoices/pay", body).catch(rethrowPaymentError);
    const { from, to, satoshis, memo, feeMsat, preimage } = payment;
    const summary = `${from ?? "a customer"} paid ${to ?? "the payee"} ${formatSatoshis(satoshis)}${formatMemo(memo)}`;
    const fee = feeMsat ? `, plus a fee of ${formatSatoshis(feeMsat / 1000)}` : "";
    const outcome =
      preimage === null ? "; the payee is holding the payment" : `${fee}\npreimage ${preimage}`;
    return { json: payment, text: summary + outcome };
  },
};

const createFlags = {
  memo: flag({ placeholder: "TEXT", help: "The invoice's description.", read: anyString }),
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
};

/** Implements `leaderlab create-invoice`. */
export const createInvoiceCommand: LabCommand<typeof createFlags> = {
  form: "[AMOUNT]",
  about: `Creates an invoice for your app to pay, and prints only the invoice. A lab without peers first starts one.

AMOUNT is in satoshis, or ends with btc. Without it, the payer chooses the amount.`,
  flags: createFlags,
  examples: ["5000", "5000 --outcome hold"],
  async run({ api, args, flags: { memo, outcome, payee, expiry: expirySeconds } }) {
    const [amount, ...extraArgs] = args;
    if (extraArgs.length > 0) {
      throw new UsageError("expected one amount, such as 5000; name the node with --payee");
    }
    const satoshis = amount === undefined ? undefined : parseAmount(amount);
    const body = { satoshis, memo, outcome, payee, expirySeconds };
    const created = await api.post<Invoice>("invoices", body);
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
