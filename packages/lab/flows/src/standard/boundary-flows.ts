/** Finds the largest withdrawal that the app accepts, and the dearest route that it allows for it. */
import { poll } from "@leaderlab/clock";
import { clock, mayFail } from "../harness/real-time.ts";
import type { StandardFlow, Steps } from "../harness/steps.ts";

/** How long the app may take to refund a probe. A refund that never comes fails the check afterwards. */
const refundTimeoutMs = 5000;
/** The second is for an app whose least deposit or withdrawal is too large for the first. */
const smallDeposits = [100, 1000];
/** An app may have a least and a largest amount, so the search starts at the first of these shares that it accepts. */
const startShares = [0.5, 0.95, 0.1];

export const boundaryFlows: Readonly<Record<string, StandardFlow>> = {
  "largest withdrawal": {
    sweep: false,
    async run(steps) {
      if (!(await withdrawMost(steps))) steps.notes.skipReason = "the app accepts no amount";
    },
  },
  "largest withdrawal from a small balance": {
    funded: 0,
    sweep: false,
    async run(steps) {
      for (const sats of smallDeposits) {
        const invoice = await mayFail(steps.user.deposit(sats));
        if (invoice !== undefined) await steps.pay(invoice);
        if (await withdrawMost(steps)) return;
      }
      steps.notes.skipReason = "the app accepts no withdrawal from a balance of 1,100 sat or less";
    },
  },
};

/** Makes the most expensive withdrawal that the app sends. Returns false if it sends none. */
async function withdrawMost(steps: Steps): Promise<boolean> {
  const { user, createInvoice, withdrawHeld, record, signal } = steps;
  const balance = await user.balance();
  const create = (sats: number, routingFeeSats: number) =>
    createInvoice(sats, { outcome: "hold", routingFeeSats });
  let isRefunded = true;
  const isSent = async (sats: number, routingFeeSats = 0) => {
    // With less money, the user would get other answers.
    if (!isRefunded) return false;
    const invoice = await create(sats, routingFeeSats);
    const hasArrived = await withdrawHeld(invoice, "cancelInvoice", { isProbe: true });
    const options = { timeoutMs: refundTimeoutMs, intervalMs: 10, signal };
    isRefunded = !!(await poll(clock, async () => (await user.balance()) >= balance, options));
    // It has cost nothing, so it must not raise the limit on the app's fees.
    if (isRefunded) record(invoice, { sats });
    return hasArrived;
  };
  let sats = 0;
  for (const share of startShares) {
    const amount = Math.floor(share * balance);
    if (sats === 0 && amount > 0 && (await isSent(amount))) sats = amount;
  }
  if (sats === 0) return false;
  // The search goes beyond the balance, which an app may have left out of a check.
  sats = await findLargest(sats, 2 * balance, isSent);
  if (await isSent(sats + 0.999)) sats += 0.999;
  const feeSats = await findLargest(0, 2 * balance, (fee) => isSent(sats, fee));
  return withdrawHeld(await create(sats, feeSats), "settleInvoice");
}

/** Bisects for the largest whole number up to `limit` that passes a test, which `start` does. */
async function findLargest(
  start: number,
  limit: number,
  passes: (value: number) => Promise<boolean>,
) {
  let [low, high] = [start, Math.floor(limit)];
  while (low < high) {
    const middle = Math.ceil((low + high) / 2);
    if (await passes(middle)) low = middle;
    else high = middle - 1;
  }
  return low;
}
