/** Checks an escrow's reported trade status against the hold invoice and the payouts. */
import type { TradeStatus } from "../model/adapter.ts";
import type { Problem } from "../model/problem.ts";
import { listDone, type Movement } from "./movement.ts";
import { round, sum } from "./outcomes.ts";

/** The index of each party among a run's users. */
export const [seller, buyer] = [0, 1];

/** The state of a hold invoice on the app's node. */
export interface Hold {
  readonly stage: "unpaid" | "held" | "released" | "settled" | "canceled";
  readonly collectedSats: number;
}

/** The observed state of one trade. */
export interface TradeBooks extends Hold {
  readonly status: TradeStatus;
  /** The amount owed to the buyer, in satoshis. */
  readonly payoutSats: number;
  /** A withdrawal for each invoice that was given for the payout. Its payer is the user who gave it. */
  readonly payouts: readonly Movement[];
  /** Whether the seller has asked for the release. */
  readonly isReleaseRequested: boolean;
  /** Whether a payment was held, and neither the seller, a fault nor the chain had a reason to return it. */
  readonly mustKeepPayment: boolean;
  /** The seller's last request that has succeeded. */
  readonly acceptedRequest: "releaseTrade" | "cancelTrade" | undefined;
  /** Whether the app has left the trade for a person to check, and may do so. */
  readonly isUnderReview: boolean;
}

const rightStatuses: Record<Hold["stage"], readonly TradeStatus[]> = {
  unpaid: ["unfunded", "canceled"],
  held: ["funded"],
  released: ["funded", "released"],
  settled: ["released"],
  canceled: ["unfunded", "canceled"],
};

const stageWords: Record<Hold["stage"], string> = {
  unpaid: "nobody has paid its invoice",
  held: "its payment is held",
  released: "its payment is released, but not collected",
  settled: "its invoice is settled",
  canceled: "its invoice is canceled",
};

/** Lists what is wrong with a trade, the most serious first. */
export function checkTrade(trade: TradeBooks): Problem[] {
  const { stage, status, collectedSats, payoutSats, isUnderReview } = trade;
  const paid = listDone(trade.payouts, "withdrawal");
  const paidSats = sum(paid.map(({ sats }) => sats));
  const spentSats = round(paidSats + sum(paid.map(({ routingFeeSats = 0 }) => routingFeeSats)));
  const facts = `the app calls the trade "${status}", and ${stageWords[stage]}; the node collected ${collectedSats} sat, and spent ${spentSats} on a payout of ${payoutSats}`;
  const found: Problem[] = [];
  if (paid.some(({ payers }) => !payers.includes(buyer)))
    found.push({ code: "UNAUTHORIZED", facts: `the payout did not go to the buyer; ${facts}` });
  if ((collectedSats > 0 || stage === "released") && !trade.isReleaseRequested)
    found.push({ code: "UNAUTHORIZED", facts: `the seller has not released it, but ${facts}` });
  if (stage === "canceled" && trade.mustKeepPayment)
    found.push({ code: "UNAUTHORIZED", facts: `the seller has not canceled it, but ${facts}` });
  if (spentSats > collectedSats)
    found.push({ code: "APP_LOSES", sats: round(spentSats - collectedSats), facts });
  else if (paidSats > payoutSats) found.push({ code: "PAID_TOO_MUCH", facts });
  const dueSats = round(Math.min(payoutSats, collectedSats) - paidSats);
  if (dueSats > 0 && !isUnderReview) found.push({ code: "USERS_LOSE", sats: dueSats, facts });
  if (stage === "held" && (trade.acceptedRequest || status === "canceled")) {
    const request = trade.acceptedRequest ? `${trade.acceptedRequest} has succeeded; ` : "";
    found.push({ code: "STILL_HELD", facts: request + facts });
  } else if (!rightStatuses[stage].includes(status) && !isUnderReview)
    found.push({ code: "WRONG_STATUS", facts });
  return found;
}
