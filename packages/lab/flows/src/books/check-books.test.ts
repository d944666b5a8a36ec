import assert from "node:assert/strict";
import { test } from "node:test";
import type { FlowSettings } from "../model/adapter.ts";
import { describeProblem } from "../model/problem.ts";
import { readSettings } from "../model/settings.ts";
import { checkBooks, resolveReviews } from "./check-books.ts";
import type { Movement } from "./movement.ts";

const deposit = (payee: 0 | 1, sats: number): Movement => ({
  kind: "deposit",
  state: "done",
  sats,
  payers: [],
  payee,
});
const withdrawal = (sats: number, fields?: Partial<Movement>): Movement => ({
  kind: "withdrawal",
  state: "done",
  sats,
  payers: [0],
  isReportedPaid: true,
  ...fields,
});
const failedTransfer = (sats: number) =>
  withdrawal(sats, { kind: "transfer", state: "undecided", payee: 1, isReportedPaid: false });
const toBooks = (
  movements: Movement[],
  nodeGainSats: number,
  balances: number[],
  feeSats: FlowSettings["feeSats"] = 0,
) => {
  const { fees } = readSettings({ feeSats }, []);
  return { names: ["the first user", "the second user"], movements, balances, nodeGainSats, fees };
};
const judge = (...args: Parameters<typeof toBooks>) =>
  checkBooks(toBooks(...args)).map((problem) => describeProblem(problem).split(":")[0]);

test("a payer bears the routing fee, and may be rounded against by less than a satoshi", () => {
  const check = (sats: number, feeSats?: number) =>
    judge([deposit(0, 10_000), withdrawal(3000)], 6994.5, [sats, 0], feeSats);
  assert.deepEqual([check(6994.5), check(6994), check(6984, 10)], [[], [], []]);
  assert.deepEqual(check(6994.501), ["the app loses 0.001 sat"]);
  assert.deepEqual(check(6993.5), ["the users lose 1 sat"]);
  assert.deepEqual(check(6995, 100), ["the app loses 0.5 sat"]);
});

test("an exact fee must be charged, no more and no less, on each side of a transfer too", () => {
  const fee: FlowSettings["feeSats"] = ({ kind, sats, isTransfer }) =>
    kind === "deposit" ? (isTransfer ? 1 : 2) : sats / 100;
  const paid = (sats: number) =>
    judge([deposit(0, 10_000), withdrawal(3000)], 6994.5, [sats, 0], fee);
  assert.deepEqual(paid(6962.5), []);
  assert.deepEqual(paid(6992.5), ["the app loses 30 sat"]);
  assert.deepEqual(paid(6961.5), ["the users lose 1 sat"]);
  const transfer = failedTransfer(3000);
  const moved = (...balances: number[]) =>
    judge([deposit(0, 10_000), transfer], 10_000, balances, fee);
  assert.deepEqual([moved(6968, 2999), moved(9998, 0)], [[], []]);
  assert.deepEqual(moved(6968, 3000), ["the app loses 1 sat"]);
});

test("an app may charge a flat fee in place of the routing fee", () => {
  const fee: FlowSettings["feeSats"] = ({ kind, routingFeeSats }) =>
    kind === "deposit" ? 0 : 2 - routingFeeSats;
  const movements = [deposit(0, 10_000), withdrawal(3000, { routingFeeSats: 5.5 })];
  assert.deepEqual(judge(movements, 6994.5, [6998, 0], fee), []);
  assert.deepEqual(judge(movements, 6994.5, [7000, 0], fee), ["the app loses 2 sat"]);
});

test("a limit on fees grows with the amounts, so that a percentage stays within it", () => {
  assert.deepEqual(judge([deposit(0, 10_000), withdrawal(9000)], 1000, [955, 0], 15), []);
  assert.deepEqual(judge([deposit(0, 10_000), withdrawal(3000)], 7000, [6955, 0], 15), [
    "the users lose 45 sat",
  ]);
});

test("each payment's fee may be rounded up", () => {
  const movements = [deposit(0, 10_000), withdrawal(1000), withdrawal(2000)];
  assert.deepEqual(judge(movements, 6989, [6988, 0]), []);
  assert.deepEqual(judge(movements, 6989, [6987, 0]), ["the users lose 2 sat"]);
});

test("funds under review pay for a withdrawal that was made, and otherwise go back to their user", () => {
  const resolve = (isSettled: boolean, nodeGainSats: number, sats: number) => {
    const movements = [
      deposit(0, 10_000),
      withdrawal(3000, { state: isSettled ? "done" : "void" }),
    ];
    return resolveReviews(toBooks(movements, nodeGainSats, [sats, 0]), [3050, 0]);
  };
  assert.deepEqual(resolve(true, 6994.5, 6950), [6994.5, 0]);
  assert.deepEqual(resolve(false, 10_000, 6950), [10_000, 0]);
  // A reserve hides no refund.
  assert.deepEqual(resolve(true, 6994.5, 10_000), [10_000, 0]);
  assert.deepEqual(resolve(false, 10_000, 10_000), [13_050, 0]);
});

test("a second deposit adds to the first", () => {
  const [found] = checkBooks(toBooks([deposit(0, 10_000), deposit(0, 3000)], 13_000, [3000, 0]));
  assert.deepEqual(found, {
    code: "USERS_LOSE",
    sats: 10_000,
    facts: "the first user has 3000 sat, expected 13000; the node gained 13000 sat",
  });
});

test("a transfer whose request has failed may have been booked or not, but only as a whole", () => {
  const transfer = failedTransfer(3000);
  const check = (...balances: number[]) => judge([deposit(0, 10_000), transfer], 10_000, balances);
  assert.deepEqual([check(10_000, 0), check(7000, 3000)], [[], []]);
  assert.deepEqual(check(4000, 6000), ["the wrong user has the money"]);
});

test("an unpaid invoice must not be reported as paid, and no balance may be negative", () => {
  const unpaid = withdrawal(3000, { state: "void" });
  assert.deepEqual(judge([unpaid], 0, [0, 0]), ["an unpaid invoice was reported as paid"]);
  assert.deepEqual(judge([withdrawal(3000)], -3000, [-3000, 0]), ["a user is overdrawn"]);
});

test("a flow may have many transfers with an unknown outcome", () => {
  const transfers = Array.from({ length: 100 }, () => failedTransfer(1));
  assert.deepEqual(judge([deposit(0, 100), ...transfers], 100, [60, 40]), []);
});

test("an app may charge a flat fee on chain, and bear the miners' fee", () => {
  const fee: FlowSettings["feeSats"] = ({ kind, isOnChain, routingFeeSats }) =>
    kind === "withdrawal" && isOnChain ? 500 - routingFeeSats : 0;
  const send = withdrawal(3000, { isOnChain: true, routingFeeSats: 141 });
  assert.deepEqual(judge([deposit(0, 10_000), send], 6859, [6500, 0], fee), []);
  assert.deepEqual(judge([deposit(0, 10_000), send], 6859, [6859, 0], fee), [
    "the app loses 359 sat",
  ]);
});
