import assert from "node:assert/strict";
import { test } from "node:test";
import { StuckPayments } from "./stuck-payments.ts";

test("the next process releases a payment that a point delayed, but not one that a test made stuck", () => {
  const stored = new Map();
  const payment = { from: "02aa", to: "02bb", amountMsat: 1000n, request: "" };
  const stuck = new StuckPayments(stored);
  stuck.isArmed = true;
  stuck.onStart({ ...payment, hash: "test" });
  stuck.shouldStick = () => true;
  stuck.onSent({ ...payment, hash: "point" });
  assert.deepEqual(
    new StuckPayments(stored).list().map(({ hash, state }) => `${hash} ${state}`),
    ["test waiting", "point delivered"],
  );
});
