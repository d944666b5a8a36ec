import assert from "node:assert/strict";
import { test } from "node:test";
import { type FollowContext, followInterruptedPayment } from "./follow-payment.ts";

const invoice = {
  invoice: "lnbcrt1",
  paymentHash: "a",
  payee: "alice",
  payer: null,
  state: "open",
  memo: "",
};

function follow(changes: object, isOffline = false): string {
  const network = { nodes: [], channels: [], payments: [], invoices: [invoice], ...changes };
  return followInterruptedPayment(
    { network, isOffline } as unknown as FollowContext,
    "LIGHTNING:LNBCRT1",
  );
}

test("an interrupted payment is called unpaid only when nothing can still pay it", () => {
  const payments = (status: string) => [{ paymentHash: "a", status }];
  assert.match(follow({}), /Nothing was paid/);
  assert.match(follow({ payments: payments("failed") }), /Nothing was paid/);
  assert.match(follow({ payments: payments("inFlight") }), /Don’t pay again/);
  assert.match(follow({ channels: [{ inFlight: 5 }] }), /Nothing was paid/);
  assert.match(follow({ channels: [{ inFlight: 5 }], isReal: true }), /Don’t pay again/);
  assert.match(follow({ invoices: [{ ...invoice, payer: "bob" }] }), /Don’t pay again/);
  assert.match(follow({ invoices: [{ ...invoice, state: "held" }] }), /Don’t pay again/);
  assert.match(follow({ nodes: [{ name: "lnd", isOnline: false }] }), /when lnd serves again/);
  assert.match(follow({ invoices: [] }), /unknown/);
  assert.match(follow({}, true), /unknown/);
});
