/** Withdrawals that fail, take a while, are repeated or overlap. */
import { bech32 } from "@scure/base";
import { withRoutingFee } from "../harness/flow-lab.ts";
import { clock, mayFail } from "../harness/real-time.ts";
import type { StandardFlow, Steps } from "../harness/steps.ts";
import { type Release, withdrawAndRelease } from "./held-payments.ts";

export const withdrawalFlows: Readonly<Record<string, StandardFlow>> = {
  "failed withdrawal": {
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
    sweep: false,
    async run({ user, createInvoice, mayRefuse, lab }) {
      // The fee is below 5 %, which is the limit of lnd's older calls if the app sets none.
      const invoice = await createInvoice(9700);
      await withRoutingFee(lab, 400, () => mayRefuse(user.withdraw(invoice)));
    },
  },
  "withdrawal of an amount out of range": { funded: 0, run: withdrawOutOfRange },
  "withdrawal that expires": {
    // The invoice expires during each fault.
    outageMs: 3500,
    run: async ({ user, createInvoice, mayRefuse }) =>
      mayRefuse(user.withdraw(await createInvoice(3000, { expirySeconds: 3 }))),
  },
};

async function withdrawHeld(steps: Steps, release: Release): Promise<void> {
  const invoice = await steps.createInvoice(3000, { outcome: "hold" });
  const wasHeld = await withdrawAndRelease(steps, invoice, release, {
    // After a fault, the app may still send the payment, although the user's request has ended.
    graceMs: 4000,
    // Some apps look up a pending payment when they are asked for the balance.
    whileHeld: () => steps.user.balance(),
  });
  if (!wasHeld) throw new Error("the app did not send the payment");
}

async function retry({ user, createInvoice, lab, skipSweep }: Steps): Promise<void> {
  const invoice = await createInvoice(3000);
  await lab.counterparty.failNextPayment("no_route");
  const [first] = await Promise.allSettled([user.withdraw(invoice)]);
  if (first.status === "rejected") return user.withdraw(invoice);
  skipSweep("the app retries by itself, or pays over its own route");
  // In the latter case, the failure would hit the next customer, so use it up.
  await mayFail(lab.counterparty.pay(await createInvoice(1), { from: "alice" }));
}

/** The balance covers both amounts, but not their routing fees too. */
async function withdrawTwice(steps: Steps): Promise<void> {
  const create = () => steps.createInvoice(5000, { outcome: "hold" });
  const invoices = [await create(), await create()];
  // The payee holds each payment while the other request lasts, so that the two always overlap.
  const withdrawals: Promise<boolean>[] = invoices.map((invoice, index) =>
    withdrawAndRelease(steps, invoice, "settleInvoice", {
      whileHeld: async () => withdrawals[1 - index],
    }),
  );
  await Promise.all(withdrawals);
}

async function withdrawOutOfRange(steps: Steps): Promise<void> {
  const { user, createInvoice, lab, app } = steps;
  // DecodePayReq reports this amount as -2,000,000 sat, so reserving it would credit the user.
  const text = replaceAmount(await createInvoice(1), 2n ** 64n - 2_000_000_000n);
  const forged = steps.record(text, { sats: 0, isForged: true });
  const invoice = await createInvoice(3000);
  // The credit would last only until the payment fails, so delay that, and try to spend it meanwhile.
  const leader = await lab.waitForLeader();
  leader.override({ callDelayMs: { SendPaymentV2: 500, SendPaymentSync: 500, SendPayment: 500 } });
  try {
    let isOver = false;
    void steps.mayRefuse(user.withdraw(forged)).then(() => (isOver = true));
    while (!isOver) {
      await clock.sleep(20, app.signal);
      await mayFail(user.withdraw(invoice));
    }
  } finally {
    leader.override({ callDelayMs: {} });
  }
}

/** Changes an invoice's amount. Its signature then names a node that does not exist. */
function replaceAmount(invoice: string, msat: bigint): string {
  const { prefix, words } = bech32.decode(invoice as `${string}1${string}`, false);
  return bech32.encode(prefix.replace(/\d.*/, `${msat / 100n}n`), words, false);
}
