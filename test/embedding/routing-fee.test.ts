// An invoice with a routing fee behaves like one of a private wallet behind the payee.
import assert from "node:assert/strict";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { type Lab, startLab } from "@leaderlab/lab-core";
import { callRest } from "../harness/lab-app.ts";

const send = async (lab: Lab, payment_request: string, fields: object = {}) => {
  const body = { payment_request, timeout_seconds: 60, no_inflight_updates: true, ...fields };
  return (await callRest(lab, "/v2/router/send", body)).result;
};
const readBalance = async (lab: Lab) =>
  Number((await callRest(lab, "/v1/balance/channels")).local_balance.msat);

for (const directPayments of [false, true]) {
  test(`the fee limit refuses a routing fee, and a payment reports it (direct: ${directPayments})`, async () => {
    await using lab = await startLab({ directPayments });
    const { counterparty } = lab;
    const created = await counterparty.createInvoice({ amountMsat: 1500, routingFeeMsat: 5500 });
    const { invoice } = created;
    assert.deepEqual([created.payee, created.satoshis, created.state], ["alice", 1.5, "open"]);
    const beforeMsat = await readBalance(lab);
    const refused = await send(lab, invoice, { fee_limit_msat: 5499 });
    assert.equal(refused.failure_reason, "FAILURE_REASON_NO_ROUTE");
    const paid = await send(lab, invoice, { fee_limit_msat: 5500 });
    assert.deepEqual([paid.status, paid.fee_msat], ["SUCCEEDED", "5500"]);
    assert.equal(beforeMsat - (await readBalance(lab)), directPayments ? 0 : 7000);
    assert.equal((await counterparty.lookupInvoice(invoice)).state, "settled");
  });
}

test("a probe finds the fee, each part pays it, and a route that leaves it out fails", async () => {
  await using lab = await startLab();
  const terms = { satoshis: 30_000, routingFeeSat: 20_000 };
  const { invoice, paymentHash } = await lab.counterparty.createInvoice(terms);
  const probe = await callRest(lab, "/v2/router/route/estimatefee", { payment_request: invoice });
  assert.equal(probe.routing_fee_msat, "20000000");
  const { destination, route_hints, payment_addr } = await callRest(lab, `/v1/payreq/${invoice}`);
  const query = { route_hints, fee_limit: { fixed: 20_000 } };
  const [route] = (await callRest(lab, `/v1/graph/routes/${destination}/30000`, query)).routes;
  route.total_amt_msat = "30000000";
  route.hops[1].mpp_record = { payment_addr, total_amt_msat: "30000000" };
  const payment_hash = Buffer.from(paymentHash, "hex").toString("base64");
  const { failure } = await callRest(lab, "/v2/router/route/send", { payment_hash, route });
  assert.deepEqual([failure.code, failure.failure_source_index], ["FEE_INSUFFICIENT", 1]);
  await callRest(lab, "/v2/router/mc/reset", {});
  const paid = await send(lab, invoice, { fee_limit_sat: 40_000, max_shard_size_msat: 15_000_000 });
  assert.deepEqual([paid.status, paid.fee_sat], ["SUCCEEDED", "40000"]);
});

test("the payee's rejection ends a payment with a fee at its first attempt", async () => {
  await using lab = await startLab();
  const terms = { satoshis: 100, routingFeeSat: 3, outcome: "fail" } as const;
  const { invoice } = await lab.counterparty.createInvoice(terms);
  const { failure_reason, htlcs } = await send(lab, invoice, { fee_limit_sat: 3 });
  assert.equal(failure_reason, "FAILURE_REASON_INCORRECT_PAYMENT_DETAILS");
  assert.deepEqual([htlcs.length, htlcs[0].failure.failure_source_index], [1, 2]);
});

test("held and stuck payments keep their fee through a failover and a restart of the lab", async (t) => {
  const dir = await mkdtemp(join(tmpdir(), "routing-fee-"));
  t.after(() => rm(dir, { recursive: true, force: true }));
  const terms = { satoshis: 1000, routingFeeSat: 4000 };
  await using first = await startLab({ dir, nodes: 2 });
  const beforeMsat = await readBalance(first);
  const held = await first.counterparty.createInvoice({ ...terms, outcome: "hold" });
  await first.counterparty.pay(held.invoice, { from: "lnd" });
  const stuck = await first.counterparty.createInvoice(terms);
  await first.counterparty.failNextPayment("stuck");
  await first.counterparty.pay(stuck.invoice, { from: "lnd" });
  await first.node("lnd").stop();
  await first.waitForLeader();
  await first.stop();
  await using lab = await startLab({ dir });
  for (const { invoice, paymentHash } of [held, stuck]) {
    assert.equal((await lab.counterparty.settleInvoice(invoice)).state, "settled");
    const id = `${Buffer.from(paymentHash, "hex").toString("base64url")}=`;
    const { result } = await callRest(lab, `/v2/router/track/${id}?no_inflight_updates=true`);
    assert.deepEqual([result.status, result.fee_sat], ["SUCCEEDED", "4000"]);
  }
  assert.equal(beforeMsat - (await readBalance(lab)), 10_000_000);
});

test("the counterparty takes millisatoshis and a description hash, and refuses two units at once", async () => {
  await using lab = await startLab();
  const { createInvoice, pay } = lab.counterparty;
  const descriptionHash = "ab".repeat(32);
  const { invoice } = await createInvoice({ descriptionHash, payee: "lnd", outcome: "hold" });
  assert.equal((await callRest(lab, `/v1/payreq/${invoice}`)).description_hash, descriptionHash);
  assert.equal((await pay(invoice, { amountMsat: 1234 })).satoshis, 1.234);
  await assert.rejects(createInvoice({ satoshis: 1, amountMsat: 1 }), /either satoshis or/);
  await assert.rejects(createInvoice({ routingFeeMsat: 2 ** 32 }), /from 0 to 4294967295/);
  await assert.rejects(createInvoice({ descriptionHash: "ab" }), /64 hex digits/);
});
