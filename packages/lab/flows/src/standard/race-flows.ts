/** Derives a flow for each pair of operations that can meet in one account, and for repeated requests. */
import type { StandardFlow, Steps } from "../harness/steps.ts";

/**
 * The amount of each payment in the two rounds of a race. In the first, both succeed, which exposes a
 * lost update. What is left then covers one payment, but not two.
 */
const roundSats = [2000, 4000];

/** Prepares an operation of the first user, and returns the function that starts it. */
type Operation = (steps: Steps, sats: number) => Promise<() => Promise<void>>;

const withdrawal: Operation = async ({ user, createInvoice }, sats) => {
  const invoice = await createInvoice(sats);
  return () => user.withdraw(invoice);
};

const transfer: Operation = async ({ user, other }, sats) => {
  const invoice = await other.deposit(sats);
  return () => user.withdraw(invoice);
};

const deposit: Operation = async ({ user, send }, sats) => {
  const invoice = await user.deposit(sats);
  return () => send(invoice);
};

/** The payee of a transfer is paid from outside at the same moment. */
const depositToOther: Operation = (steps, sats) => deposit({ ...steps, user: steps.other }, sats);

function toFlow(control: string, ...operations: Operation[]): StandardFlow {
  const run = async (steps: Steps) => {
    for (const sats of roundSats) {
      const starts = [];
      for (const prepare of operations) starts.push(await prepare(steps, sats));
      await steps.race(starts.map((start) => start()));
    }
  };
  return { run, control, isRace: true, sweep: false };
}

export const raceFlows: Readonly<Record<string, StandardFlow>> = {
  "two deposits at once": toFlow("deposit", deposit, deposit),
  "two transfers at once": toFlow("transfer", transfer, transfer),
  "withdrawal and transfer at once": toFlow("transfer", withdrawal, transfer),
  "withdrawal and deposit at once": toFlow("withdrawal", withdrawal, deposit),
  "transfer and deposit at once": toFlow("transfer", transfer, deposit, depositToOther),
  "same invoice twice at once": {
    control: "withdrawal",
    funded: 2,
    isRace: true,
    sweep: false,
    async run({ user, other, createInvoice, race }) {
      const invoice = await createInvoice(3000);
      await race([user, user, other].map((payer) => payer.withdraw(invoice)));
    },
  },
  "own invoice twice at once": {
    control: "transfer",
    isRace: true,
    sweep: false,
    async run({ user, other, race }) {
      const invoice = await other.deposit(3000);
      await race([user.withdraw(invoice), user.withdraw(invoice)]);
    },
  },
};
