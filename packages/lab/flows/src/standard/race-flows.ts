/** Derives a flow for each pair of operations that can meet in one account, and for repeated requests. */
import { mentions, type Racer } from "../harness/race.ts";
import type { StandardFlow, Steps } from "../harness/steps.ts";

/**
 * The amount of each payment in the two rounds of a race. In the first, both succeed, which exposes a
 * lost update. What is left then covers one payment, but not two.
 */
const roundSats = [2000, 4000];

/** Prepares an operation of the first user. */
type Operation = (steps: Steps, sats: number) => Promise<Racer>;

/** Recognizes the app's calls about an invoice. */
async function concerns({ lab }: Steps, invoice: string) {
  const { paymentHash } = await lab.counterparty.lookupInvoice(invoice);
  return mentions(invoice.toLowerCase(), paymentHash);
}

export async function toWithdrawal(steps: Steps, invoice: string, user = steps.user) {
  return { start: () => user.withdraw(invoice), owns: await concerns(steps, invoice) };
}

const withdrawal: Operation = async (steps, sats) =>
  toWithdrawal(steps, await steps.createInvoice(sats));

const transfer: Operation = async (steps, sats) =>
  toWithdrawal(steps, await steps.other.deposit(sats));

const transferByName: Operation = async ({ accounts }, sats) => ({
  start: () => accounts.transfers.send(0, 1, sats),
});

/** A customer pays, and the app credits that, while another request is held. */
const deposit: Operation = async ({ user, pay }, sats) => {
  const invoice = await user.deposit(sats);
  return { start: () => pay(invoice), isLate: true };
};

/** The payee of a transfer is paid from outside at the same moment. */
const depositToOther: Operation = (steps, sats) => deposit({ ...steps, user: steps.other }, sats);

/** A customer pays, and the app's lookups wait until every customer has. */
const simultaneousDeposit: Operation = async (steps, sats) => {
  const invoice = await steps.user.deposit(sats);
  return { start: () => steps.send(invoice), owns: await concerns(steps, invoice), isLate: true };
};

const whileHeld =
  (operation: Operation): Operation =>
  async (steps, sats) => ({ ...(await operation(steps, sats)), isLate: true });

function toFlow(control: string, ...operations: Operation[]): StandardFlow {
  const run = async (steps: Steps) => {
    for (const sats of roundSats) {
      const racers: Racer[] = [];
      for (const prepare of operations) racers.push(await prepare(steps, sats));
      // A lost update spans the payment, and a stale check of the balance begins before it.
      const spansPayment =
        sats === roundSats[0] && racers.some(({ isLate, owns }) => isLate && !owns);
      await steps.race(racers, spansPayment ? "first write" : "first call");
    }
  };
  return { run, control, sweep: false };
}

const byName = { needs: ["deposit", "transfer"] } as const;

export const raceFlows: Readonly<Record<string, StandardFlow>> = {
  "two deposits at once": toFlow("deposit", simultaneousDeposit, simultaneousDeposit),
  "two transfers at once": toFlow("transfer", transfer, transfer),
  "withdrawal and transfer at once": toFlow("transfer", withdrawal, transfer),
  "withdrawal and deposit at once": toFlow("withdrawal", withdrawal, deposit),
  "transfer and deposit at once": toFlow("transfer", transfer, deposit, depositToOther),
  "two transfers by name at once": {
    ...toFlow("transfer by name", transferByName, transferByName),
    ...byName,
  },
  "withdrawal and transfer by name at once": {
    ...toFlow("transfer by name", withdrawal, whileHeld(transferByName)),
    ...byName,
  },
  "same invoice twice at once": {
    control: "withdrawal",
    funded: 2,
    sweep: false,
    async run(steps) {
      const invoice = await steps.createInvoice(3000);
      const first = await toWithdrawal(steps, invoice);
      await steps.race([first, first, await toWithdrawal(steps, invoice, steps.other)]);
    },
  },
  "own invoice twice at once": {
    control: "transfer",
    sweep: false,
    async run(steps) {
      const racer = await transfer(steps, 3000);
      await steps.race([racer, racer]);
    },
  },
};
