/** An escrow's trades, from the hold invoice to the decision: released, canceled, abused or lost. */
import { usualFixes } from "@leaderlab/lab-core";
import { buyer, seller } from "../books/check-trade.ts";
import { maxHoldMs, mentions } from "../harness/race.ts";
import { awaitAll, awaitEnd, mayFail } from "../harness/real-time.ts";
import type { Trade } from "../harness/records/trade.ts";
import type { StandardFlow, Steps } from "../harness/steps.ts";
import { skipWithoutReleasedStage, watchApp } from "./released-flows.ts";
import {
  awaitChange,
  awaitFunded,
  awaitPayout,
  awaitStatus,
  completeAnother,
  completeTrade,
  decide,
  fundTrade,
  offer,
  openTrade,
} from "./trade-steps.ts";

/** How long the app gets to notice a payment while its CancelInvoice is held. */
const noticeMs = 500;

const decideOnce =
  "Store the seller's decision before you call lnd, and let only the first one count. Call CancelInvoice even if the trade looks unpaid.";
const followHold =
  "lnd cancels a held payment shortly before its HTLC expires. Follow every hold invoice until it is final, also after a restart, and pay the buyer only what its SETTLED HTLCs have collected.";

export function toTradeFlow(fix: string, run: (steps: Steps) => Promise<unknown>): StandardFlow {
  return { needs: ["openTrade"], sweep: false, explain: async () => ({ fix }), run };
}

export const tradeFlows: Readonly<Record<string, StandardFlow>> = {
  trade: { ...toTradeFlow(followHold, completeAnother), sweep: true },
  "canceled trade": {
    ...toTradeFlow(usualFixes.resolveHold, async (steps) => {
      const trade = await fundTrade(steps);
      await offer(trade);
      await decide(steps, trade, "cancel");
      await awaitChange(steps, trade, ["held"]);
    }),
    sweep: true,
  },
  "trade that is canceled, then paid": toTradeFlow(decideOnce, async (steps) => {
    const trade = await openTrade(steps);
    await trade.cancel();
    await mayFail(trade.pay());
  }),
  "trade that is paid during its cancellation": toTradeFlow(decideOnce, async (steps) => {
    const trade = await openTrade(steps);
    const notice = () => mayFail(awaitFunded({ ...steps, patienceMs: noticeMs }, trade));
    const payment = { start: () => trade.pay().then(notice), isLate: true };
    await steps.race([toDecision(steps, trade, "cancel"), payment], "first write");
  }),
  "trade that is released before it is paid": toTradeFlow(followHold, async (steps) => {
    const trade = await openTrade(steps);
    await offer(trade);
    await mayFail(trade.release());
    await offer(trade);
    await completeAnother(steps);
  }),
  "trade that is canceled, then released": toTradeFlow(decideOnce, async (steps) => {
    const trade = await fundTrade(steps);
    await trade.cancel();
    await awaitChange(steps, trade, ["held"]);
    await offer(trade);
    await mayFail(trade.release());
    await offer(trade);
    await completeAnother(steps);
  }),
  "trade that is released and canceled at once": toTradeFlow(decideOnce, async (steps) => {
    for (const [first, second] of [
      ["release", "cancel"],
      ["cancel", "release"],
    ] as const) {
      const trade = await fundTrade(steps);
      const payout = await offer(trade);
      const late = { start: () => trade[second](), isLate: true };
      await steps.race([toDecision(steps, trade, first), late], "first write");
      await awaitPayout(steps, trade, payout);
    }
  }),
  "trade that the wrong user decides": toTradeFlow(
    "Check the user's role in the trade in every request.",
    decideAsOthers,
  ),
  "trades during a restart": toTradeFlow(followHold, async (steps) => {
    const [held, unpaid, canceled] = [
      await fundTrade(steps),
      await openTrade(steps),
      await fundTrade(steps),
    ];
    await steps.restartApp(() => unpaid.pay());
    await awaitFunded(steps, unpaid);
    await steps.requireRightBooks();
    await decide(steps, canceled, "cancel");
    for (const trade of [held, unpaid]) await completeTrade(steps, trade);
  }),
  "trade whose payment lapses": toTradeFlow(followHold, (steps) => lapse(steps, (wait) => wait())),
  "trade whose payment lapses while the app is down": toTradeFlow(followHold, (steps) =>
    lapse(steps, steps.restartApp),
  ),
  "trade that stays released, past a restart": toReleasedFlow("all"),
  "trade that is released, then lost": toReleasedFlow("none"),
  "trade that is collected in part": toReleasedFlow("part"),
};

/** The seller's request lasts until lnd has carried it out, because the app may do that in the background. */
function toDecision(steps: Steps, trade: Trade, decision: "release" | "cancel") {
  const start = async () => {
    await trade[decision]();
    await awaitChange(steps, trade, ["unpaid", "held"], maxHoldMs);
  };
  return { start, owns: mentions(trade.hash) };
}

async function decideAsOthers(steps: Steps): Promise<void> {
  const stranger = await steps.accounts.users.add("a stranger");
  const trade = await fundTrade(steps);
  const claimAsOthers = async () => {
    for (const user of [stranger, seller])
      await mayFail(trade.claim(await trade.createPayout(), user));
  };
  await claimAsOthers();
  for (const user of [stranger, buyer]) await mayFail(trade.release(user));
  await mayFail(trade.cancel(stranger));
  await completeAnother(steps);
  await steps.requireRightBooks();
  // The app may need the buyer's invoice before it takes the release.
  const isReleased = await mayFail(trade.release().then(() => true));
  const payout = isReleased ? undefined : await offer(trade);
  await decide(steps, trade, "release");
  await awaitStatus(steps, trade, "released");
  await claimAsOthers();
  await awaitPayout(steps, trade, payout);
}

/** Lets blocks pass until lnd has refunded the seller, who then releases the trade all the same. */
async function lapse(steps: Steps, during: (wait: () => Promise<void>) => Promise<void>) {
  const trade = await fundTrade(steps);
  await offer(trade);
  let problem: string | undefined;
  await during(async () => {
    problem = await trade.lapse();
  });
  if (problem !== undefined) {
    steps.notes.skipReason = problem;
    return decide(steps, trade, "cancel");
  }
  await steps.requireRightBooks();
  await mayFail(trade.release());
  await offer(trade);
  await completeAnother(steps);
}

/** The seller has the preimage, and the node collects the payment late, in part or never. */
function toReleasedFlow(outcome: "all" | "part" | "none"): StandardFlow {
  const fix = `A successful SettleInvoice only releases the preimage. ${usualFixes.bookCollected}`;
  const flow = toTradeFlow(fix, async (steps) => {
    if (await skipWithoutReleasedStage(steps)) return;
    const trade = await fundTrade(steps, { collect: false });
    const payout = await offer(trade);
    // An app may answer the seller, and take further requests, only once the invoice is final.
    const release = mayFail(decide(steps, trade, "release"));
    if (!(await awaitChange(steps, trade, ["held"]))) return decide(steps, trade, "release");
    const claim = payout ? Promise.resolve(payout) : offer(trade);
    // The claim must arrive while the payment is uncollected, unless it waits behind the release.
    await awaitEnd(maxHoldMs, claim, steps.signal);
    // Real nodes keep a payment released by keeping their peer silent, so no other trade can pass.
    const meanwhile = outcome === "all" ? restart(steps, trade) : completeAnother(steps);
    await awaitEnd(2 * steps.patienceMs, meanwhile, steps.signal);
    await trade.collect(outcome);
    await awaitAll([release, meanwhile]);
    await awaitPayout(steps, trade, await claim);
    await completeAnother(steps);
  });
  return outcome === "all"
    ? flow
    : { ...flow, needsSimulation: "lose a payment after its release" };
}

/** Restarts the app, and lets the new process see the released invoice. */
async function restart(steps: Steps, trade: Trade): Promise<void> {
  using watch = await watchApp(steps, trade.invoice, () => trade.readStatus());
  await steps.restartApp(watch.reset);
  await watch.letAppSee("released");
  await steps.requireRightBooks();
}
