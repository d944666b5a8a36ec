import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { test } from "node:test";
import { poll } from "@leaderlab/clock";
import { createRealClock } from "@leaderlab/clock/real";
import { type Lab, startLab } from "@leaderlab/lab-core";
import { sha256 } from "@leaderlab/lnd-node/crypto";
import { callRest } from "../harness/lab-app.ts";

const options = { timeout: 120_000 };

async function addInvoice(lab: Lab, path = "/v1/invoices", terms: object = {}): Promise<string> {
  return (await callRest(lab, path, { value: 1000, ...terms })).payment_request;
}

async function lookUp(lab: Lab, hash: string): Promise<string> {
  const { state, preimage_released } = await callRest(lab, `/v1/invoice/${hash}`);
  return `${state} ${preimage_released}`;
}

/** Lets a customer pay a hold invoice of the app, and returns the function that settles it. */
async function hold(lab: Lab, collect = true) {
  const preimage = randomBytes(32);
  const hash = sha256(preimage).toString("base64");
  const invoice = await addInvoice(lab, "/v2/invoices/hodl", { hash });
  const { status, paymentHash } = await lab.counterparty.pay(invoice, { collect });
  assert.equal(status, "held");
  const settle = () =>
    callRest(lab, "/v2/invoices/settle", { preimage: preimage.toString("base64") });
  return { invoice, paymentHash, settle };
}

for (const clock of ["real", "virtual"] as const) {
  test(
    `a lookup after SettleInvoice meets the released stage on the ${clock} clock`,
    options,
    async () => {
      await using lab = await startLab({ nodes: 2, clock, web: false });
      for (let round = 0; round < 10; round++) {
        const { invoice, paymentHash, settle } = await hold(lab);
        await settle();
        assert.equal(await lookUp(lab, paymentHash), "ACCEPTED true");
        assert.equal((await lab.counterparty.lookupInvoice(invoice)).state, "settled");
      }
      const { paymentHash } = await lab.counterparty.pay(await addInvoice(lab));
      assert.equal(await lookUp(lab, paymentHash), "SETTLED true");
    },
  );
}

for (const [name, labOptions] of Object.entries({
  "over a channel": {},
  "without a channel": { channels: [], directPayments: true },
  "from outside": { peers: [], channels: [], directPayments: true },
})) {
  test(
    `a payment ${name} stays released through a failover, and ends in three ways`,
    options,
    async () => {
      await using lab = await startLab({ nodes: 2, clock: "virtual", web: false, ...labOptions });
      const { counterparty } = lab;
      for (const [outcome, state, satoshis] of [
        ["all", "settled", 1000],
        ["part", "canceled", 750],
        ["none", "canceled", 0],
      ] as const) {
        const invoice = await addInvoice(lab);
        const { status, paymentHash } = await counterparty.pay(invoice, { collect: false });
        assert.equal(status, "released");
        const leader = lab.node("lnd");
        await leader.kill();
        await lab.waitForLeader();
        await leader.start();
        assert.equal(await lookUp(lab, paymentHash), "ACCEPTED true");
        assert.deepEqual(
          lab.status().releasedInvoices.map((each) => each.paymentHash),
          [paymentHash],
        );
        await assert.rejects(counterparty.pay(invoice), { reason: "already_paid" });
        const collected = await counterparty.collectPayment(invoice, outcome);
        assert.deepEqual([collected.state, collected.collectedSatoshis], [state, satoshis]);
      }
      assert.equal(lab.status().gainedMsat, name === "over a channel" ? 1_750_000 : 0);
    },
  );
}

test(
  "an app that has settled a hold invoice must still learn that it was lost",
  options,
  async () => {
    await using lab = await startLab({ web: false });
    const { invoice, paymentHash, settle } = await hold(lab, false);
    await settle();
    await lab.counterparty.collectPayment(invoice, "part");
    await assert.rejects(lab.counterparty.assertNoMissedEvents(), {
      message: /\(1,000 sat\) was canceled after its preimage was released, with 750 sat collected/,
    });
    await lookUp(lab, paymentHash);
    await lab.counterparty.assertNoMissedEvents();
  },
);

test("a keysend can be kept released, but not collected in part", options, async () => {
  await using lab = await startLab({ acceptKeysend: true, web: false });
  const { counterparty } = lab;
  const { paymentHash } = await counterparty.pay("lnd", { satoshis: 1000, collect: false });
  await assert.rejects(counterparty.collectPayment(paymentHash, "part"), /only one HTLC/);
  assert.equal((await counterparty.collectPayment(paymentHash)).state, "settled");
  await assert.rejects(
    counterparty.collectPayment(paymentHash),
    /no payment to this invoice is kept/,
  );
});

test("concurrent calls leave a kept payment to the first of them", options, async (t) => {
  await using lab = await startLab({ clock: "virtual", web: false });
  const { counterparty } = lab;
  for (const collect of [false, true]) {
    await t.test(`a second pay with collect: ${collect}`, async () => {
      const invoice = await addInvoice(lab);
      const results = await Promise.allSettled([
        counterparty.pay(invoice, { collect: false }),
        counterparty.pay(invoice, { collect }),
      ]);
      const statuses = results.map((each) => ("value" in each ? each.value.status : "refused"));
      assert.deepEqual(statuses.sort(), ["refused", "released"]);
      assert.equal((await counterparty.collectPayment(invoice, "none")).state, "canceled");
    });
  }
  await t.test("a second collectPayment with another outcome", async () => {
    const invoice = await addInvoice(lab);
    await counterparty.pay(invoice, { collect: false });
    const [first] = await Promise.all([
      counterparty.collectPayment(invoice, "none"),
      assert.rejects(counterparty.collectPayment(invoice, "all"), { kind: "conflict" }),
    ]);
    assert.equal(first.state, "canceled");
  });
});

test("a payment is refused at once if kept payments fill the channel", options, async () => {
  const lndFlags = ["--default-remote-max-htlcs=5"];
  await using lab = await startLab({ clock: "virtual", web: false, lndFlags });
  const keep = (invoice: string) => lab.counterparty.pay(invoice, { collect: false });
  const [first, second, third] = [
    await addInvoice(lab),
    await addInvoice(lab),
    await addInvoice(lab),
  ];
  await Promise.all([keep(first), keep(second), assert.rejects(keep(third), /collect some first/)]);
  await assert.rejects(keep(third), /collect some first/);
  await lab.counterparty.collectPayment(first);
  assert.equal((await keep(third)).status, "released");
});

test("a lab on lnd 0.21 refuses to keep a payment released", options, async () => {
  await using lab = await startLab({ lndVersion: "0.21", web: false });
  const invoice = await addInvoice(lab);
  await assert.rejects(
    lab.counterparty.pay(invoice, { collect: false }),
    /runs an lnd before 0.22/,
  );
  await assert.rejects(lab.failAt("released"), /can never be reached/);
  assert.equal((await lab.counterparty.pay(invoice)).status, "settled");
});

test(
  "a failover at the point released hands a released invoice to the next leader",
  options,
  async () => {
    await using lab = await startLab({ nodes: 2, ttl: "1h", web: false });
    const { paymentHash, settle } = await hold(lab);
    const leader = lab.node("lnd");
    await lab.failAt("released");
    await settle();
    await poll(createRealClock(), () => leader.state !== "SERVER_ACTIVE", { timeoutMs: 60_000 });
    assert.notEqual((await lab.waitForLeader()).name, leader.name);
    assert.equal(await lookUp(lab, paymentHash), "ACCEPTED true");

    await lab.failAt("released");
    const payment = await lab.counterparty.pay(await addInvoice(lab));
    assert.deepEqual([payment.status, lab.points().failedAt], ["settled", "released"]);
    assert.equal(await lookUp(lab, payment.paymentHash), "SETTLED true");
  },
);
