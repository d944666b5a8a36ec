/** Derives a flow for each combination of an operation, an account and an amount. */
import type { StandardFlow, Steps } from "../harness/steps.ts";

/** What an invoice asks for, where 0 leaves that to the payer, and what the payer then chooses. */
interface Amount {
  readonly invoiceSats: number;
  readonly payerSats?: number;
}

/** A withdrawal pays a foreign invoice, and a transfer pays the app's own invoice of another user. */
type Operation = (typeof operations)[number];

const operations = ["withdrawal", "deposit", "transfer", "transfer by name"] as const;

interface Variant {
  readonly operation: Operation;
  readonly isFunded: boolean;
  readonly amount: keyof typeof amountNames;
}

const amountNames = {
  ordinary: "",
  whole: " of the whole balance",
  tiny: " of a tiny amount",
  open: " without an amount",
  negative: " of a negative amount",
};

/** The variants with these amounts are swept, because faults find nothing more in the others. */
const sweeps: Partial<Record<Variant["amount"], Pick<StandardFlow, "sweep">>> = {
  ordinary: { sweep: true },
  open: {},
};

/** A deposit usually goes to an empty account, and the other operations need funds. */
const isUsual = ({ operation, isFunded }: Variant) => isFunded !== (operation === "deposit");

function isPossible({ operation, isFunded, amount }: Variant): boolean {
  // Without an invoice, there is always an amount, and one flow is enough for an empty account.
  if (operation === "transfer by name")
    return amount === "ordinary" || (isFunded && amount !== "open");
  // Nobody can send less than nothing, or nothing at all, over Lightning.
  return operation !== "deposit" || (amount !== "negative" && (amount !== "whole" || isFunded));
}

function nameVariant(variant: Variant): string {
  const account = variant.isFunded ? " to a funded account" : " from an empty account";
  return `${variant.operation}${amountNames[variant.amount]}${isUsual(variant) ? "" : account}`;
}

/** Amounts that another node chooses have a fraction of a satoshi where they can, to expose rounding. */
async function chooseAmount({ user }: Steps, variant: Variant): Promise<Amount> {
  const isDeposit = variant.operation === "deposit";
  const isFirstDeposit = isDeposit && !variant.isFunded;
  const sats = isFirstDeposit ? 10_000 : 3000;
  switch (variant.amount) {
    case "ordinary":
      return { invoiceSats: sats };
    case "tiny":
      return { invoiceSats: variant.operation === "withdrawal" ? 1.999 : 1 };
    case "open":
      return { invoiceSats: 0, payerSats: isDeposit && !isFirstDeposit ? sats + 0.6 : sats };
    case "negative":
      return { invoiceSats: 0, payerSats: -sats };
    case "whole": {
      const invoiceSats = Math.floor(await user.balance());
      return invoiceSats > 0 ? { invoiceSats } : { invoiceSats: 0, payerSats: 0 };
    }
  }
}

async function runVariant(steps: Steps, variant: Variant): Promise<void> {
  const { user, other } = steps;
  const { operation, isFunded, amount } = variant;
  const { invoiceSats, payerSats } = await chooseAmount(steps, variant);
  if (operation === "transfer by name")
    return steps.mayRefuse(steps.accounts.transfers.send(0, 1, payerSats ?? invoiceSats));
  const mustAccept =
    amount === "ordinary" && (operation === "deposit" || (operation === "withdrawal" && isFunded));
  const ask = <T>(request: Promise<T>) => (mustAccept ? request : steps.mayRefuse(request));
  const invoice =
    operation === "withdrawal"
      ? await steps.createInvoice(invoiceSats)
      : await ask((operation === "deposit" ? user : other).deposit(invoiceSats));
  if (invoice === undefined) return;
  if (operation === "deposit") return steps.pay(invoice, payerSats);
  await ask(user.withdraw(invoice, payerSats === undefined ? undefined : { sats: payerSats }));
  if (operation === "transfer" && steps.notes.refusal) await steps.requireOpen(invoice);
}

/** Returns the flow that differs only in that the user can afford it, if this one should be refused. */
function findControl(variant: Variant): Pick<StandardFlow, "control"> {
  const { operation, isFunded, amount } = variant;
  if (operation === "deposit" || (isFunded && amount !== "whole" && amount !== "negative"))
    return {};
  // The whole of an empty account is asked for with an invoice that has no amount.
  const isOpen = amount === "negative" || (amount === "whole" && !isFunded);
  if (operation === "transfer by name") return { control: operation };
  const affordable = isOpen ? "open" : amount === "whole" ? "ordinary" : amount;
  return { control: nameVariant({ operation, isFunded: true, amount: affordable }) };
}

function toFlow(variant: Variant): StandardFlow {
  const { operation, isFunded, amount } = variant;
  // The flows for an app's own invoices already sweep a transfer.
  const isTransfer = operation.startsWith("transfer");
  const sweep = isUsual(variant) && !isTransfer ? sweeps[amount] : undefined;
  // The payee of a transfer has funds too, which the payment must add to.
  const fundedCount = isTransfer ? 2 : 1;
  return {
    run: (steps) => runVariant(steps, variant),
    funded: isFunded ? fundedCount : 0,
    needs: operation === "transfer by name" ? ["transfer", "balance"] : ["deposit"],
    ...findControl(variant),
    ...(sweep ?? { sweep: false }),
  };
}

const amounts = Object.keys(amountNames) as Variant["amount"][];
const variants = operations.flatMap((operation) =>
  [true, false].flatMap((isFunded) => amounts.map((amount) => ({ operation, isFunded, amount }))),
);

export const basicFlows: Readonly<Record<string, StandardFlow>> = Object.fromEntries(
  variants.filter(isPossible).map((variant) => [nameVariant(variant), toFlow(variant)]),
);
