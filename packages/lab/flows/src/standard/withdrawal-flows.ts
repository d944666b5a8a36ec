/** Withdrawals that fail, take a while, are repeated or overlap. */
import { bech32 } from "@scure/base";
import type { Release } from "../harness/held-payment.ts";
import { mentions, runRace } from "../harness/race.ts";
import { mayFail } from "../harness/real-time.ts";
import type { StandardFlow, Steps } from "../harness/steps.ts";
import { toStepError } from "../model/problem.ts";
import { concerns } from "./race-flows.ts";

export const withdrawalFlows: Readonly<Record<string, StandardFlow>> = {
  "failed withdrawal": {
    control: "withdrawal",
    run: async ({ user, createInvoice }) =>
      mayFail(user.withdraw(await createInvoice(3000, { outcome: "fail" }))),
  },
  "held withdrawal that succeeds": { run: (steps) => withdrawHeld(steps, "settleInvoice") },
  "held withdrawal that fails": { run: (steps) => withdrawHeld(steps, "cancelInvoice") },
  "retry after a failure": { run: retry },
  "same invoice twice": {
    funded: 2,
    async run({ user, other, createInvoice }) {
      const invoice = await createInvoice(3000);
      const first = user.withdraw(invoice);
      await mayFail(first);
      await mayFail(user.withdraw(invoice));
      await mayFail(other.withdraw(invoice));
      await first;
    },
  },
  "two withdrawals at once": { run: withdrawTwice },
  "withdrawal whose fee exceeds the rest of the balance": {
    control: "withdrawal",
    sweep: false,
    // The fee is below 5 %, which is the limit of lnd's older calls if the app sets none.
    run: async ({ user, createInvoice, mayRefuse }) =>
      mayRefuse(user.withdraw(await createInvoice(9700, { routingFeeSats: 400 }))),
  },
  "withdrawal of an amount out of range": {
    control: "withdrawal",
    funded: 0,
    run: withdrawOutOfRange,
  },
  "withdrawal that expires": {
    // The invoice expires during each fault.
    outageMs: 3500,
    run: async ({ user, createInvoice, mayRefuse }) =>
      mayRefuse(user.withdraw(await createInvoice(3000, { expirySeconds: 3 }))),
  },
};

async function withdrawHeld(steps: Steps, release: Release): Promise<void> {
  const invoice = await steps.createInvoice(3000, { outcome: "hold" });
  // After a fault, the app may still send the payment, although the user's request has ended.
  const wasHeld = await steps.withdrawHeld(invoice, release, { graceMs: 4000 });
  if (!wasHeld) throw toStepError("withdraw", "the app did not send the payment");
}

async function retry({ user, createInvoice, lab, mayRefuse, notes }: Steps): Promise<void> {
  const invoice = await createInvoice(3000);
  await lab.counterparty.failNextPayment("no_route");
  const [first] = await Promise.allSettled([user.withdraw(invoice)]);
  // If the failure is left over, it would hit the next customer.
  const unused = lab.faults.find(({ spec }) => spec.kind === "failNextPayment");
  await unused?.undo();
  notes.isPartlyTested = first.status === "fulfilled" || unused === undefined;
  if (first.status === "fulfilled")
    notes.skipReason = "the app retries by itself, or pays over its own route";
  else await mayRefuse(user.withdraw(invoice));
}

/** The balance covers both amounts, but not their routing fees too. */
async function withdrawTwice(steps: Steps): Promise<void> {
  const create = () => steps.createInvoice(5000, { outcome: "hold" });
  const invoices = [await create(), await create()];
  const withdrawals: Promise<boolean>[] = [];
  const toRacer = async (invoice: string, index: number) => ({
    owns: await concerns(steps, invoice),
    async start() {
      // The payee holds each payment while the other request lasts.
      const whileHeld = () => withdrawals[1 - index];
      withdrawals[index] = steps.withdrawHeld(invoice, "settleInvoice", { whileHeld });
      if (!(await withdrawals[index])) throw new Error("the app did not send the payment");
    },
  });
  await steps.race(await Promise.all(invoices.map(toRacer)));
}

async function withdrawOutOfRange(steps: Steps): Promise<void> {
  const { user, createInvoice } = steps;
  // DecodePayReq reports this amount as -2,000,000 sat, so reserving it would credit the user.
  const text = replaceAmount(await createInvoice(1), 2n ** 64n - 2_000_000_000n);
  const forged = steps.record(text, { sats: 0, isForged: true });
  const invoice = await createInvoice(3000);
  // The credit would last only until the payment fails, so hold that, and try to spend it meanwhile.
  const racers = [
    { start: () => steps.mayRefuse(user.withdraw(forged)), owns: mentions(forged) },
    { start: () => user.withdraw(invoice), isLate: true },
  ];
  await runRace(steps.context, racers, "first write");
}

/** Changes an invoice's amount. Its signature then names a node that does not exist. */
function replaceAmount(invoice: string, msat: bigint): string {
  const { prefix, words } = bech32.decode(invoice as `${string}1${string}`, false);
  return bech32.encode(prefix.replace(/\d.*/, `${msat / 100n}n`), words, false);
}
