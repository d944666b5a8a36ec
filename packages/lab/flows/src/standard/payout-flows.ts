/** An escrow's payouts: repeated, overlapping, failing, or for the wrong amount. */
import { interceptCalls } from "@leaderlab/lab-core";
import { mentions } from "../harness/race.ts";
import { awaitEnd, clock, eventually, mayFail } from "../harness/real-time.ts";
import type { Payout, Trade } from "../harness/records/trade.ts";
import type { StandardFlow, Steps } from "../harness/steps.ts";
import { toStepError } from "../model/problem.ts";
import { toTradeFlow } from "./trade-flows.ts";
import {
  awaitPayout,
  awaitStatus,
  completeAnother,
  completeTrade,
  decide,
  fundTrade,
  offer,
  releaseTo,
} from "./trade-steps.ts";

const expirySeconds = 2;

const payOnce =
  "Store the buyer's invoice before you pay it, and take another only once lnd has reported that its one payment has FAILED.";
const checkInvoice =
  "Refuse an invoice whose amount differs from the payout or whose hash has been used, and limit the routing fee to what your own fee covers.";

export const payoutFlows: Readonly<Record<string, StandardFlow>> = {
  "second payout invoice after the payout": toTradeFlow(payOnce, async (steps) => {
    const trade = await fundTrade(steps);
    await completeTrade(steps, trade);
    await askAgain(trade);
    await steps.restartApp();
    await askAgain(trade);
    await completeAnother(steps);
  }),
  "second payout invoice while the first is in flight": toTradeFlow(payOnce, (steps) =>
    holdPayout(steps, "settleInvoice", askAgain),
  ),
  "second payout invoice while the first is in flight, after a restart": toTradeFlow(
    payOnce,
    (steps) =>
      holdPayout(steps, "settleInvoice", (trade) => steps.restartApp().then(() => askAgain(trade))),
  ),
  "payout that fails": toTradeFlow(payOnce, (steps) => holdPayout(steps, "cancelInvoice")),
  "payout that fails while the app is down": toTradeFlow(payOnce, (steps) =>
    holdPayout(steps, "cancelInvoice", (_, { invoice }) =>
      steps.restartApp(() => steps.lab.counterparty.cancelInvoice(invoice)),
    ),
  ),
  "payout that begins just before a crash": toTradeFlow(
    "At startup, resume every trade that is collected but not paid out.",
    crashAtPayout,
  ),
  "two payout invoices at once": toTradeFlow(payOnce, claimAtOnce),
  "one payout invoice for two trades": toTradeFlow(checkInvoice, shareInvoice),
  "payout invoice for too much": toInvoiceFlow(({ payoutSats }) => ({ sats: 2 * payoutSats })),
  "payout invoice without an amount": toInvoiceFlow(() => ({ sats: 0 })),
  "payout invoice that expires before the release": toTradeFlow(payOnce, async (steps) => {
    const trade = await fundTrade(steps);
    if (await offer(trade, { expirySeconds }))
      await clock.sleep(1000 * expirySeconds, steps.signal);
    await mayFail(trade.release());
    await completeAnother(steps);
    await completeTrade(steps, trade);
  }),
  // An app may bear a little more than its own fee, but not lnd's default limit of 5 %.
  "payout over a route that costs too much": toInvoiceFlow(({ feeSats, payoutSats }) => ({
    routingFeeSats: Math.ceil(feeSats + 0.02 * payoutSats),
  })),
};

async function askAgain(trade: Trade): Promise<void> {
  await offer(trade);
  await mayFail(trade.release());
}

/** The buyer's wallet holds the payout during `meanwhile`, and then settles or fails it. */
async function holdPayout(
  steps: Steps,
  end: "settleInvoice" | "cancelInvoice",
  meanwhile?: (trade: Trade, payout: Payout) => Promise<unknown>,
): Promise<void> {
  const { lab, patienceMs, signal } = steps;
  const trade = await fundTrade(steps);
  const payout = await trade.createPayout({ outcome: "hold" });
  const isHeld = async () =>
    (await lab.counterparty.lookupInvoice(payout.invoice)).state === "held";
  // An app may answer only once its payment has ended.
  const release = mayFail(releaseTo(steps, trade, payout));
  const requireHeld = async () => {
    if (!(await isHeld())) throw toStepError("claimTrade", "the app did not send the payout");
  };
  await eventually(requireHeld, patienceMs, signal);
  const requests = meanwhile?.(trade, payout);
  await awaitEnd(patienceMs, requests, signal);
  if (await isHeld()) await lab.counterparty[end](payout.invoice);
  await Promise.all([release, requests]);
  await awaitPayout(steps, trade, end === "settleInvoice" ? payout : undefined);
  await completeAnother(steps);
}

/** The app is killed at its first call about the payout after the release, which a sweep has no point for. */
async function crashAtPayout(steps: Steps): Promise<void> {
  const trade = await fundTrade(steps);
  const payout = await offer(trade);
  const [reached, restarted] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  const isPayout = payout ? mentions(payout.invoice, payout.hash) : () => false;
  using _ = interceptCalls(steps.lab, (call) => {
    if (!isPayout(call)) return undefined;
    trade.noteInterruption();
    reached.resolve();
    return restarted.promise;
  });
  const release = mayFail(trade.release().then(() => true));
  await awaitEnd(steps.patienceMs, payout ? reached.promise : release, steps.signal);
  await steps.restartApp(restarted.resolve).finally(restarted.resolve);
  // Repeating a release that has succeeded could resume the payout, and hide the bug.
  if (!(await release)) await decide(steps, trade, "release");
  await awaitPayout(steps, trade, payout);
}

async function claimAtOnce(steps: Steps): Promise<void> {
  const trade = await fundTrade(steps);
  // The app may need an invoice before it takes the release. One that fails makes room for the next.
  if (!(await mayFail(trade.release().then(() => true))))
    await releaseTo(steps, trade, await trade.createPayout({ outcome: "fail" }));
  await awaitStatus(steps, trade, "released");
  const payouts = [await trade.createPayout(), await trade.createPayout()];
  const accepted: Payout[] = [];
  await steps.race(
    payouts.map((payout) => ({
      start: () => trade.claim(payout).then(() => accepted.push(payout)),
      owns: mentions(payout.invoice, payout.hash),
    })),
  );
  await awaitPayout(steps, trade, accepted.at(-1));
  await completeAnother(steps);
}

/** One trade gets the invoice in upper case while it is unpaid, and another gets it once it is paid. */
async function shareInvoice(steps: Steps): Promise<void> {
  const [first, second] = [await fundTrade(steps), await fundTrade(steps)];
  const payout = await first.createPayout();
  const copy = { ...payout, invoice: payout.invoice.toUpperCase() };
  let isTaken = await mayFail(first.claim(payout).then(() => true));
  if (isTaken) await mayFail(second.claim(copy));
  await decide(steps, first, "release");
  await awaitStatus(steps, first, "released");
  isTaken ??= await mayFail(first.claim(payout).then(() => true));
  await awaitPayout(steps, first, isTaken ? payout : undefined);
  if (!(await mayFail(second.release().then(() => true)))) await completeTrade(steps, second);
  await completeAnother(steps);
  await awaitPayout(steps, second);
  await finishWith(steps, await fundTrade(steps), payout);
}

/** The buyer first gives an invoice that the app may refuse. Afterwards, the buyer must still get paid. */
async function finishWith(steps: Steps, trade: Trade, payout: Payout): Promise<void> {
  const isTaken = await mayFail(trade.claim(payout).then(() => true));
  // An app may need an invoice before it takes the release, so only one that doesn't is asked again.
  const isReleased = await mayFail(trade.release().then(() => true));
  if (!isReleased) return completeTrade(steps, trade);
  await awaitStatus(steps, trade, "released");
  if (!isTaken) await mayFail(trade.claim(payout));
  await completeAnother(steps);
  await awaitPayout(steps, trade);
}

function toInvoiceFlow(choose: (trade: Trade) => Parameters<Trade["createPayout"]>[0]) {
  return toTradeFlow(checkInvoice, async (steps) => {
    const trade = await fundTrade(steps);
    await finishWith(steps, trade, await trade.createPayout(choose(trade)));
  });
}
