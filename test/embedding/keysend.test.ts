// The counterparty pays a node without an invoice, or with one that can be paid many times.
import assert from "node:assert/strict";
import { test } from "node:test";
import { startLab } from "@leaderlab/lab-core";
import { addInvoice, callRest } from "../harness/lab-app.ts";

for (const options of [{}, { nodes: 2 }, { peers: [], directPayments: true }]) {
  test(`a keysend arrives with its records (${JSON.stringify(options)})`, async () => {
    await using lab = await startLab({ ...options, acceptKeysend: true });
    const customRecords = { 696969: "zoë", 7629169: Uint8Array.of(0, 255) };
    const payment = await lab.counterparty.pay("lnd", { amountMsat: 21_500, customRecords });
    assert.deepEqual([payment.status, payment.to], ["settled", "lnd"]);
    const invoice = await callRest(lab, `/v1/invoice/${payment.paymentHash}`);
    assert.deepEqual([invoice.is_keysend, invoice.amt_paid_msat], [true, "21500"]);
    const read = (type: number) => Buffer.from(invoice.htlcs[0].custom_records[type], "base64");
    assert.deepEqual([String(read(696969)), read(7629169).toString("hex")], ["zoë", "00ff"]);
    const again = await lab.counterparty.pay(lab.env.LND_PUBKEY, { amountMsat: 21_500 });
    assert.notEqual(again.paymentHash, payment.paymentHash);
  });
}

test("a keysend that the node holds is settled or canceled by its hash", async () => {
  await using lab = await startLab({ acceptKeysend: true, lndFlags: ["--keysend-hold-time=1h"] });
  const { pay, settleInvoice, cancelInvoice } = lab.counterparty;
  const [kept, refused] = [await pay("lnd", { satoshis: 21 }), await pay("lnd", { satoshis: 5 })];
  assert.deepEqual([kept.status, refused.status], ["held", "held"]);
  assert.equal((await settleInvoice(kept.paymentHash)).state, "settled");
  assert.equal((await cancelInvoice(refused.paymentHash)).state, "canceled");
  assert.equal((await callRest(lab, `/v1/invoice/${kept.paymentHash}`)).state, "SETTLED");
  assert.equal((await callRest(lab, `/v1/invoice/${refused.paymentHash}`)).state, "CANCELED");
  await assert.rejects(cancelInvoice(kept.paymentHash), /cannot cancel the keysend: it is settled/);
  await assert.rejects(settleInvoice("00".repeat(32)), { code: "LAB_NOT_FOUND" });
});

test("an AMP invoice can be paid more than once, until it expires", async () => {
  await using lab = await startLab({ clock: "virtual" });
  const { pay, failNextPayment } = lab.counterparty;
  const invoice = await callRest(lab, "/v1/invoices", { value: 100, is_amp: true, expiry: 60 });
  const request = invoice.payment_request;
  assert.equal((await pay(request)).status, "settled");
  assert.equal((await pay(request)).status, "settled");
  assert.equal(lab.status().gainedMsat, 200_000);
  await failNextPayment("timeout");
  await assert.rejects(pay(request), { reason: "injected" });
  await lab.advance("2m");
  await assert.rejects(pay(request), { reason: "expired" });
});

test("a keysend that cannot be sent says why", async () => {
  await using lab = await startLab();
  const { pay } = lab.counterparty;
  await assert.rejects(pay("lnd", { satoshis: 1 }), {
    reason: "rejected",
    message: /--accept-keysend/,
  });
  await assert.rejects(pay("lnd"), { reason: "no_amount" });
  const code = "LAB_INVALID_ARGUMENT";
  const badRecords = [
    { 65535: "" },
    { 5482373484: "" },
    { 65536: 7 },
    { 65536: "x".repeat(1300) },
    [],
  ];
  // Each record's type and length take room too.
  const emptyRecords = Object.fromEntries(Array.from({ length: 600 }, (_, i) => [70_000 + i, ""]));
  for (const customRecords of [...badRecords, emptyRecords] as never[])
    await assert.rejects(pay("lnd", { satoshis: 1, customRecords }), { code });
  await assert.rejects(pay(await addInvoice(lab, 1), { customRecords: {} }), /only a keysend/);
});
