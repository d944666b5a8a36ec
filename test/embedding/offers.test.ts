// The counterparty pays BOLT 12 offers. The expected invoice is the one that lnd 0.22.0 stored.
import assert from "node:assert/strict";
import { mkdtempDisposableSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { type Lab, startLab } from "@leaderlab/lab-core";
import { addInvoice, callRest } from "../harness/lab-app.ts";

const lndFlags = ["--db.use-native-sql", "--protocol.bolt12-offers"];
const tea = { description: "tea", amount_msat: 2_000_000, public_node_id: true };

const createOffer = (lab: Lab, request: object) =>
  callRest(lab, "/v2/invoices/createoffer", request);

test("a payment to an offer creates a settled invoice with the payer's request", async () => {
  await using lab = await startLab({ lndFlags });
  const { offer, offer_hash } = await createOffer(lab, { ...tea, quantity_max: 5 });
  const payment = await lab.counterparty.pay(offer, { quantity: 2, note: "é".repeat(40) });
  assert.deepEqual([payment.status, payment.satoshis, payment.memo], ["settled", 4000, "tea"]);
  const invoice = await callRest(lab, `/v1/invoice/${payment.paymentHash}`);
  const { invreq_payer_id, ...detail } = invoice.bolt12_detail;
  assert.deepEqual(detail, { offer_hash, quantity: "2", payer_note: "é".repeat(32) });
  assert.equal(Buffer.from(invreq_payer_id, "base64").length, 33);
  assert.partialDeepStrictEqual(invoice, {
    state: "SETTLED",
    memo: "tea",
    value_msat: "4000000",
    payment_request: "",
    expiry: "7200",
    cltv_expiry: "80",
    is_keysend: false,
  });
  assert.deepEqual(Object.keys(invoice.features), ["8", "14", "17"]);
  assert.deepEqual(Object.keys(invoice.htlcs[0].custom_records), ["106823"]);
  assert.equal(lab.status().gainedMsat, 4_000_000);
});

test("an offer can be paid again, above its price, and from a URI", async () => {
  await using lab = await startLab({ lndFlags });
  const { offer } = await createOffer(lab, tea);
  await lab.counterparty.pay(`bitcoin:?lno=${offer}`);
  await lab.counterparty.pay(`LIGHTNING:${offer.toUpperCase()}`, { satoshis: 9000 });
  const { invoices } = await callRest(lab, "/v1/invoices");
  assert.deepEqual(
    invoices.map(({ value }: { value: string }) => value),
    ["2000", "9000"],
  );
});

test("a blinded offer is paid through the channels behind it", async () => {
  const channels = ["alice:bob=1000000", "bob:lnd=1000000"];
  await using lab = await startLab({ lndFlags, peers: ["alice", "bob"], channels });
  const { offer } = await createOffer(lab, {});
  const payment = await lab.counterparty.pay(offer, { from: "alice", satoshis: 21 });
  assert.deepEqual([payment.status, payment.to], ["settled", "lnd"]);
});

test("a payment to an offer can be collected in part", async () => {
  await using lab = await startLab({ lndFlags });
  const { offer } = await createOffer(lab, tea);
  const { paymentHash } = await lab.counterparty.pay(offer, { collect: false });
  const { state, collectedSatoshis } = await lab.counterparty.collectPayment(paymentHash, "part");
  assert.deepEqual([state, collectedSatoshis], ["canceled", 1500]);
});

test("a payment that an offer does not allow says why, and leaves no invoice", async () => {
  await using lab = await startLab({ lndFlags, clock: "virtual" });
  const { pay, lookupInvoice } = lab.counterparty;
  const { offer, offer_hash } = await createOffer(lab, tea);
  const { offer: several } = await createOffer(lab, { ...tea, quantity_max: 5 });
  const { offer: donation } = await createOffer(lab, { public_node_id: true });
  await assert.rejects(pay(several, { quantity: 2, satoshis: 3999 }), { reason: "amount_too_low" });
  await assert.rejects(
    pay(several, { quantity: 6 }),
    /quantity is 6; expected a whole number from 1 to 5/,
  );
  await assert.rejects(pay(offer, { quantity: 1 }), /this offer takes no quantity/);
  await assert.rejects(pay(donation), { reason: "no_amount" });
  await assert.rejects(pay(offer.slice(0, -8)), { reason: "invalid_invoice" });
  await assert.rejects(pay(offer, { from: "lnd" }), /choose another node/);
  await assert.rejects(lookupInvoice(offer), /this is an offer, which only pay takes/);
  await callRest(lab, "/v2/invoices/disableoffer", { offer_hash });
  await assert.rejects(pay(offer), { reason: "canceled", message: /the offer is disabled/ });
  const { creation_date } = (await callRest(lab, "/v2/invoices/offers")).offers[0];
  const brief = await createOffer(lab, { ...tea, absolute_expiry: Number(creation_date) + 600 });
  await lab.advance("11m");
  await assert.rejects(pay(brief.offer), { reason: "expired" });
  assert.deepEqual((await callRest(lab, "/v1/invoices")).invoices, []);
});

test("only an offer takes a quantity or a note", async () => {
  await using lab = await startLab();
  const invoice = await addInvoice(lab, 1000);
  for (const target of [invoice, "shop@localhost:1"])
    await assert.rejects(lab.counterparty.pay(target, { note: "hi" }), /only an offer takes/);
});

test("a stored lab keeps its offers, and takes no payment to them without the flag", async () => {
  using folder = mkdtempDisposableSync(join(tmpdir(), "leaderlab-test-"));
  const dir = join(folder.path, "lab");
  let offer: string;
  {
    await using lab = await startLab({ dir, lndFlags });
    ({ offer } = await createOffer(lab, tea));
  }
  {
    await using lab = await startLab({ dir });
    assert.equal((await lab.counterparty.pay(offer)).status, "settled");
  }
  await using lab = await startLab({ dir, lndFlags: ["--db.use-native-sql"] });
  await assert.rejects(lab.counterparty.pay(offer), /lnd takes no offers; it needs/);
});
