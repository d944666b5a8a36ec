import assert from "node:assert/strict";
import { test } from "node:test";
import { createLightningNetwork, type PaymentSummary } from "@leaderlab/lnd-lightning";
import type { NodeMirror } from "./node-mirror.ts";
import { SentPayments } from "./sent-payments.ts";

test("a spontaneous AMP payment is not confused with a keysend to another node", async () => {
  const { stuck } = createLightningNetwork().failures;
  const sent = new SentPayments(stuck, async () => {}, new AbortController().signal);
  for (const [pubkey, hash, destination] of [
    ["lnd", "keysend to bob", "bob"],
    ["alice", "keysend from alice", ""],
    ["lnd", "amp", "alice"],
  ]) {
    const payment = { hash, destination, request: "", valueMsat: 1000, status: "IN_FLIGHT" };
    sent.onPayment({ pubkey } as NodeMirror, payment as PaymentSummary);
  }
  assert.equal(await sent.findAmpPayment("alice", ""), "amp");
});
