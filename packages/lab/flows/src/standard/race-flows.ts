/** Derives a flow for each pair of operations that can meet in one account, and for repeated requests. */
import type { StandardFlow, Steps } from "../harness/steps.ts";

/** The balance covers one of these payments, but not two. */
const paymentSats = 6000;

/** Prepares an operation of the first user, and returns the function that starts it. */
type Operation = (steps: Steps) => Promise<() => Promise<void>>;

const withdrawal: Operation = async ({ user, createInvoice }) => {
  const invoice = await createInvoice(paymentSats);
  return () => user.withdraw(invoice);
};

const transfer: Operation = async ({ user, other }) => {
  const invoice = await other.deposit(paymentSats);
  return () => user.withdraw(invoice);
};

/** It is too small to make room for a second payment. */
const deposit: Operation = async ({ user, send }) => {
  const invoice = await user.deposit(1000);
  return () => send(invoice);
};

/** The payee of a transfer is paid from outside at the same moment. */
const depositToOther: Operation = (steps) => deposit({ ...steps, user: steps.other });

function race(control: string, ...operations: Operation[]): StandardFlow {
  const run = async (steps: Steps) => {
    const starts = [];
    for (const prepare of operations) starts.push(await prepare(steps));
    await Promise.allSettled(starts.map((start) => start()));
  };
  return { run, control, sweep: false };
}

export const raceFlows: Readonly<Record<string, StandardFlow>> = {
  "two deposits at once": race("deposit", deposit, deposit),
  "two transfers at once": race("transfer", transfer, transfer),
  "withdrawal and transfer at once": race("transfer", withdrawal, transfer),
  "withdrawal and deposit at once": race("withdrawal", withdrawal, deposit),
  "transfer and deposit at once": race("transfer", transfer, deposit, depositToOther),
  "same invoice twice at once": {
    control: "withdrawal",
    funded: 2,
    sweep: false,
    async run({ user, other, createInvoice }) {
      const invoice = await createInvoice(3000);
      await Promise.allSettled([user, user, other].map((payer) => payer.withdraw(invoice)));
    },
  },
  "own invoice twice at once": {
    control: "transfer",
    sweep: false,
    async run({ user, other }) {
      const invoice = await other.deposit(3000);
      await Promise.allSettled([user.withdraw(invoice), user.withdraw(invoice)]);
    },
  },
};
