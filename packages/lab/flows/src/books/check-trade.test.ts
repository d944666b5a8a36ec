import assert from "node:assert/strict";
import { test } from "node:test";
import { buyer, checkTrade, seller, type TradeBooks } from "./check-trade.ts";
import type { Movement } from "./movement.ts";

const payout = (fields?: Partial<Movement>): Movement => ({
  kind: "withdrawal",
  state: "done",
  sats: 1000,
  payers: [buyer],
  ...fields,
});
const released: TradeBooks = {
  stage: "settled",
  collectedSats: 1010,
  status: "released",
  payoutSats: 1000,
  payouts: [payout({ state: "void" }), payout({ routingFeeSats: 10 })],
  isReleaseRequested: true,
  mustKeepPayment: false,
  acceptedRequest: "releaseTrade",
  isUnderReview: false,
};
const lost = { stage: "canceled", collectedSats: 0, status: "canceled", payouts: [] } as const;
const held = { ...lost, stage: "held", status: "funded", acceptedRequest: undefined } as const;

const cases: readonly [name: string, Partial<TradeBooks>, problems: string[]][] = [
  ["is paid once, for a fee that the seller's covers", {}, []],
  ["is paid twice", { payouts: [payout(), payout()] }, ["APP_LOSES 990"]],
  ["is paid with the app's fee", { payouts: [payout({ sats: 1010 })] }, ["PAID_TOO_MUCH"]],
  ["is paid to the seller", { payouts: [payout({ payers: [seller] })] }, ["UNAUTHORIZED"]],
  ["is collected without a release", { isReleaseRequested: false }, ["UNAUTHORIZED"]],
  ["is collected, and not paid", { payouts: [] }, ["USERS_LOSE 1000"]],
  ["is collected, and under review", { payouts: [], isUnderReview: true }, []],
  ["is collected in part", { ...lost, collectedSats: 750 }, ["USERS_LOSE 750"]],
  ["is lost after its release", lost, []],
  ["is lost, and called released", { ...lost, status: "released" }, ["WRONG_STATUS"]],
  ["is lost, and paid", { ...lost, payouts: [payout()], isUnderReview: true }, ["APP_LOSES 1000"]],
  ["is canceled for no reason", { ...lost, mustKeepPayment: true }, ["UNAUTHORIZED"]],
  ["is funded", held, []],
  ["is held, and called unfunded", { ...held, status: "unfunded" }, ["WRONG_STATUS"]],
  ["is held, and called canceled", { ...held, status: "canceled" }, ["STILL_HELD"]],
  ["is held after its release", { ...held, acceptedRequest: "releaseTrade" }, ["STILL_HELD"]],
];

for (const [name, fields, expected] of cases) {
  test(`a trade that ${name} has ${expected.join(", ") || "no problem"}`, () => {
    const problems = checkTrade({ ...released, ...fields });
    assert.deepEqual(
      problems.map(({ code, sats }) => [code, sats ?? []].flat().join(" ")),
      expected,
    );
  });
}
