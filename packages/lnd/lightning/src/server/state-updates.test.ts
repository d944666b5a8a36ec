import assert from "node:assert/strict";
import { test } from "node:test";
import { readStateUpdates, stateReaders } from "./state-updates.ts";

for (const [method, response, state] of [
  ["GetTransaction", { tx_hash: "ab", num_confirmations: 0 }, "UNCONFIRMED"],
  ["SubscribeTransactions", { tx_hash: "ab", num_confirmations: 1 }, "CONFIRMED"],
  ["OpenChannel", { chan_pending: undefined, chan_open: {} }, "CHAN_OPEN"],
  ["SubscribeHtlcEvents", { event_type: "SEND", settle_event: {} }, "SETTLE_EVENT"],
  ["SubscribeChannelEvents", { type: "INACTIVE_CHANNEL" }, "INACTIVE_CHANNEL"],
  ["ListPayments", { payments: [{ payment_hash: "ab", status: "FAILED" }] }, "FAILED"],
] as const) {
  test(`${method} reports ${state}`, () => {
    const states = readStateUpdates(method, response).map((update) => update.state);
    assert.deepEqual(states, [state]);
    assert.ok(stateReaders[method]?.states.includes(state));
  });
}

test("an AMP invoice reports the settle index of its latest payment, and SendCoins no state", () => {
  const amp_invoice_state = { a: { settle_index: "7" }, b: { settle_index: "3" } };
  const invoice = { state: "SETTLED", r_hash: Uint8Array.of(171), add_index: 2, amp_invoice_state };
  const item = { kind: "invoice", index: 2, createdUnixMs: 5000 };
  assert.deepEqual(readStateUpdates("LookupInvoice", { ...invoice, creation_date: 5 }), [
    { state: "SETTLED", hash: "ab", item, ampSettleIndex: 7 },
  ]);
  assert.deepEqual(readStateUpdates("SendCoins", { txid: "ab" }), []);
});
