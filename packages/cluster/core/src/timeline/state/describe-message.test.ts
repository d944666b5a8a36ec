import assert from "node:assert/strict";
import { test } from "node:test";
import { describeRequest, describeResponse } from "./describe-message.ts";

test("a response shows millisatoshis only if they differ from its satoshis", () => {
  const invoice = (msat: number) => ({
    content: { r_preimage: "ab", value: "1", value_msat: String(msat), state: "OPEN" },
  });
  assert.equal(describeResponse(invoice(1000)), "state=OPEN value=1");
  assert.equal(describeResponse(invoice(1500)), "state=OPEN value=1 value_msat=1500");
});

test("a list shows its newest item, unless that was cut off", () => {
  const items = [{ amount: "1" }, { amount: "2" }];
  assert.equal(describeResponse({ content: { payments: items } }), "payments=[1 more, {amount=2}]");
  const isTruncated = true;
  assert.equal(
    describeResponse({ content: { payments: items }, isTruncated }),
    "payments=[at least 2]",
  );
  assert.equal(
    describeResponse({ content: { transactions: items }, isTruncated }),
    "transactions=[{amount=1}, at least 1 more]",
  );
});

test("a long request says that it goes on", () => {
  const content = { memo: "a b", r_hash: "ab".repeat(32), expiry: "60" };
  assert.equal(describeRequest({ content }, 30), 'memo="a b" r_hash=abababab… …');
});
