/** Finds the largest withdrawal that the app accepts, and the dearest route that it allows for it. */
import { poll } from "@leaderlab/clock";
import { clock, mayFail } from "../harness/real-time.ts";
import type { StandardFlow, Steps } from "../harness/steps.ts";

/** How long the app may take to refund a probe. A refund that never comes fails the check afterwards. */
const refundTimeoutMs = 5000;
/** The second is for an app whose least deposit or withdrawal is too large for the first. */
const smallDeposits = [100, 1000];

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
  const { user, createInvoice, withdrawHeld, signal } = steps;
  const balance = await user.balance();
  let isRefunded = true;
  const send = async (sats: number, routingFeeSats: number, isFinal = false) => {
    const invoice = await createInvoice(sats, { outcome: "hold", routingFeeSats });
    const hasArrived = await withdrawHeld(invoice, isFinal ? "settleInvoice" : "cancelInvoice", {
      isProbe: !isFinal,
    });
    if (isFinal || !isRefunded) return hasArrived;
    const options = { timeoutMs: refundTimeoutMs, intervalMs: 10, signal };
    isRefunded =
      (await poll(clock, async () => (await user.balance()) >= balance, options)) === true;
    return hasArrived;
  };
  // The search goes beyond the balance, which an app may have left out of a check.
  const wholeSats = await findLargest(2 * balance, (sats) => send(sats, 0));
  if (wholeSats === 0) return false;
  const sats = (await send(wholeSats + 0.999, 0)) ? wholeSats + 0.999 : wholeSats;
  await send(sats, await findLargest(2 * balance, (feeSats) => send(sats, feeSats)), true);
  return true;
}

/** Bisects for the largest whole number up to `limit` that passes a test, or 0. */
async function findLargest(limit: number, passes: (value: number) => Promise<boolean>) {
  let [low, high] = [0, Math.floor(limit)];
  while (low < high) {
    const middle = Math.ceil((low + high) / 2);
    if (await passes(middle)) low = middle;
    else high = middle - 1;
  }
  return low;
}
