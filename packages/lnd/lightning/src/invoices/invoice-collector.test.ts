import assert from "node:assert/strict";
import { test } from "node:test";
import { createVirtualClock, settle } from "@leaderlab/clock";
import { sha256 } from "@leaderlab/lnd-node/crypto";
import { bytes, createChainLab, invoices, ln, pay, router, send } from "../testing/memory-lab.ts";

const newNames = "--invoices.usestatuspendingsettle";
const preimage = bytes(32, 7);
const hash = sha256(preimage);

/** Starts a payer and a payee with a channel. `appClock` is the real time of their apps. */
async function startPair(...flags: string[]) {
  const lab = await createChainLab();
  const appClock = createVirtualClock();
  lab.lightning.collections.start(appClock);
  const [payer, payee] = [await lab.start(), await lab.start(...flags)];
  const channel = lab.ledger.channelOf((await lab.open(payer, payee)).id) ?? assert.fail();
  const lookUp = () => payee.call(ln.LookupInvoice, { r_hash: hash });
  return {
    ...lab,
    appClock,
    payer,
    payee,
    channel,
    lookUp,
    key: { to: payee.key, hash: hash.toString("hex") },
    /** Returns the state, the HTLCs' states, `preimage_released`, the amount paid and the settle index. */
    async describe() {
      const { state, htlcs, preimage_released, amt_paid_sat, settle_index } = await lookUp();
      const parts = htlcs.map((htlc) => htlc.state).join("+");
      return `${state} ${parts} ${preimage_released} ${amt_paid_sat} ${settle_index}`;
    },
    balance: async () => (await payee.call(ln.ChannelBalance)).local_balance?.sat,
    /** Pays an ordinary invoice of 50,000 sat. With `maxPartSat`, the payment has two parts. */
    async payInvoice(maxPartSat = 0) {
      const { payment_request } = await payee.call(ln.AddInvoice, {
        value: 50_000,
        r_preimage: preimage,
      });
      const request = { payment_request, max_shard_size_msat: 1000 * maxPartSat };
      assert.equal((await pay(payer, request)).status, "SUCCEEDED");
    },
    /** Sends a payment to a hold invoice of 50,000 sat. */
    async hold() {
      const { payment_request } = await payee.call(invoices.AddHoldInvoice, {
        value: 50_000,
        hash,
      });
      await send(payer, { payment_request }).take();
    },
    /** Mines until the oldest HTLC expires in this many blocks. */
    mineUntilExpiry: (blocksLeft: number) =>
      lab.mine((channel.htlcs[0]?.expiry ?? 0) - blocksLeft - lab.height()),
  };
}

for (const [flags, released] of [
  [[], "ACCEPTED"],
  [[newNames], "PENDING_SETTLE"],
] as const) {
  test(`a lookup right after a payment finds it ${released}, and the money still pending`, async () => {
    const lab = await startPair(...flags);
    await lab.payInvoice();
    assert.equal(await lab.describe(), `${released} ${released} true 50000 0`);
    assert.equal(await lab.balance(), "0");
    await lab.appClock.advance(60);
    assert.equal(await lab.describe(), "SETTLED SETTLED true 50000 1");
    assert.equal(await lab.balance(), "50000");
  });
}

test("an app that reads only its channels sees the HTLC pending, and then the money", async () => {
  const lab = await startPair();
  const describeChannel = async () => {
    const [channel] = (await lab.payee.call(ln.ListChannels)).channels;
    const { local_balance, unsettled_balance, total_satoshis_received } = channel ?? assert.fail();
    return [
      local_balance,
      unsettled_balance,
      total_satoshis_received,
      channel?.pending_htlcs.length,
    ];
  };
  await lab.payInvoice(30_000);
  assert.deepEqual(await describeChannel(), ["0", "50000", "0", 2]);
  await lab.appClock.advance(320);
  assert.deepEqual(await describeChannel(), ["50000", "0", "50000", 0]);
  assert.equal(await lab.describe(), "SETTLED SETTLED+SETTLED true 50000 1");
});

test("the events of an HTLC's removal wait until the balance shows it", async () => {
  const lab = await startPair();
  const [channels, htlcs] = [
    lab.payee.stream(ln.SubscribeChannelEvents),
    lab.payee.stream(router.SubscribeHtlcEvents),
  ];
  const takeEvents = async () => [
    (await channels.take()).map(({ updated_channel }) => updated_channel?.channel?.local_balance),
    (await htlcs.take()).some(({ final_htlc_event }) => final_htlc_event),
  ];
  await takeEvents();
  await lab.payInvoice();
  assert.deepEqual(await takeEvents(), [["0"], false]);
  await lab.appClock.advance(400);
  assert.deepEqual(await takeEvents(), [["50000"], true]);
});

test("an invoice settles without a lookup, on either clock", async () => {
  for (const clock of ["appClock", "clock"] as const) {
    const lab = await startPair();
    await lab.payInvoice();
    await lab[clock].advance(400);
    assert.equal(await lab.describe(), "SETTLED SETTLED true 50000 1");
  }
});

test("the stage lasts as long when both clocks run", async () => {
  const lab = await startPair();
  await lab.payInvoice();
  for (let step = 0; step < 15; step++) {
    await lab.appClock.advance(20);
    await lab.clock.advance(20);
  }
  assert.equal((await lab.lookUp()).state, "ACCEPTED");
});

test("the stage waits for the next poll of an app that polls", async () => {
  const lab = await startPair();
  await lab.hold();
  const { r_hash } = await lab.payee.call(ln.AddInvoice, { value: 1 });
  for (let poll = 0; poll < 2; poll++) {
    await lab.appClock.advance(1000);
    await lab.payee.call(ln.LookupInvoice, { r_hash });
  }
  await lab.payee.call(invoices.SettleInvoice, { preimage });
  const finishing = lab.lightning.collections.finish(lab.key);
  await lab.appClock.advance(1000);
  assert.equal(await lab.describe(), "ACCEPTED ACCEPTED true 50000 0");
  assert.equal(await finishing, true);
  assert.equal(await lab.describe(), "SETTLED SETTLED true 50000 1");
});

test("the stage waits for an app's first lookup, even if the payment is quicker", async () => {
  const lab = await startPair();
  await lab.payInvoice();
  const finishing = lab.lightning.collections.finish(lab.key);
  await lab.appClock.advance(100);
  assert.equal((await lab.lookUp()).state, "ACCEPTED");
  assert.equal(await finishing, true);
});

test("lnd 0.21 settles an invoice as it releases the preimage", async () => {
  const lab = await startPair("--sim.version=0.21");
  await lab.payInvoice();
  assert.equal(await lab.describe(), "SETTLED SETTLED false 50000 1");
});

test("an invoice that is settled while the payer is offline stays released until it is back", async () => {
  const lab = await startPair();
  const { payee } = lab;
  await lab.hold();
  await lab.payer.process.kill();
  await payee.call(invoices.SettleInvoice, { preimage });
  await lab.clock.advance(2 * 86_400_000);
  await lab.restart(payee);
  const [all, single] = [
    payee.stream(ln.SubscribeInvoices),
    payee.stream(invoices.SubscribeSingleInvoice, { r_hash: hash }),
  ];
  assert.equal(await lab.describe(), "ACCEPTED ACCEPTED true 50000 0");
  assert.equal((await payee.call(ln.ListInvoices, { pending_only: true })).invoices.length, 1);
  await payee.call(invoices.SettleInvoice, { preimage });
  await assert.rejects(payee.call(invoices.CancelInvoice, { payment_hash: hash }), {
    message: "invoice already settled",
  });
  await lab.restart(lab.payer);
  assert.deepEqual(
    (await all.take()).map(({ state }) => state),
    ["SETTLED"],
  );
  assert.deepEqual(
    (await single.take()).map(({ state }) => state),
    ["ACCEPTED", "SETTLED"],
  );
  assert.equal(await lab.balance(), "50000");
});

test("a node that is killed during the stage finalizes the invoice at its next start", async () => {
  const lab = await startPair();
  await lab.payInvoice();
  await lab.restart(lab.payee);
  assert.equal(await lab.describe(), "SETTLED SETTLED true 50000 1");
});

test("lnd 0.21 cannot read a released invoice, and leaves it to 0.22", async () => {
  const lab = await startPair();
  await lab.payInvoice();
  await lab.restart(lab.payee, "--sim.version=0.21");
  const error = { message: "unknown invoice state Unknown" };
  await assert.rejects(lab.lookUp(), error);
  await assert.rejects(lab.payee.call(ln.ListInvoices), error);
  assert.deepEqual((await lab.payee.call(ln.ListInvoices, { pending_only: true })).invoices, []);
  assert.equal(await lab.balance(), "50000");
  await assert.rejects(lab.payee.call(invoices.CancelInvoice, { payment_hash: hash }), {
    message: "unknown state transition",
  });
  await assert.rejects(lab.payee.call(invoices.SettleInvoice, { preimage }), {
    message: "unable to settle hodl invoice: 1 is not a hodl invoice",
  });
  await lab.restart(lab.payee);
  assert.equal(await lab.describe(), "SETTLED SETTLED true 50000 1");
});

test("a force close loses dust, and collects the rest with its last sweep", async () => {
  const gcFlags = ["--gc-canceled-invoices-on-the-fly", "--gc-canceled-invoices-on-startup"];
  const lab = await startPair(newNames, ...gcFlags);
  const { payee, channel } = lab;
  await lab.fund(payee, 100_000);
  lab.lightning.collections.keep(lab.key);
  await lab.payInvoice(49_900);
  await lab.payer.process.kill();
  await lab.appClock.advance(1000);
  const single = payee.stream(invoices.SubscribeSingleInvoice, { r_hash: hash });
  await lab.mineUntilExpiry(17);
  assert.equal(channel.status, "open");
  await lab.mine();
  assert.equal(channel.closing?.by, payee.key);
  await lab.mine(3);
  assert.equal(await lab.describe(), "PENDING_SETTLE PENDING_SETTLE+FAILED true 49900 0");
  await lab.mine(channel.limitsOf(payee.key).delay - 1);
  assert.equal((await lab.lookUp()).state, "PENDING_SETTLE");
  await lab.mine(3);
  assert.deepEqual(
    (await single.take()).map(({ state, amt_paid_sat }) => `${state} ${amt_paid_sat}`),
    ["PENDING_SETTLE 50000", "PENDING_SETTLE 49900", "CANCELED 49900"],
  );
  await payee.call(invoices.CancelInvoice, { payment_hash: hash });
  await assert.rejects(payee.call(invoices.SettleInvoice, { preimage }), {
    message: "invoice already canceled",
  });
  await assert.rejects(payee.call(ln.DeleteCanceledInvoice, { invoice_hash: lab.key.hash }), {
    code: "FAILED_PRECONDITION",
    message: "cannot delete invoice after preimage release",
  });
  await lab.restart(payee, ...gcFlags);
  assert.equal(await lab.describe(), "CANCELED SETTLED+CANCELED true 49900 0");
});

test("an HTLC that the payer has timed out on chain is lost", async () => {
  const lab = await startPair(newNames);
  await lab.hold();
  await lab.payer.process.kill();
  await lab.payee.call(invoices.SettleInvoice, { preimage });
  await lab.payee.process.kill();
  await lab.restart(lab.payer);
  await lab.mineUntilExpiry(-6);
  await lab.restart(lab.payee, newNames);
  assert.equal(await lab.describe(), "CANCELED FAILED true 0 0");
});

for (const [outcome, expected, balance] of [
  ["all", "SETTLED SETTLED+SETTLED true 50000 1", "50000"],
  ["part", "CANCELED SETTLED+CANCELED true 30000 0", "30000"],
  ["none", "CANCELED CANCELED+CANCELED true 0 0", "0"],
] as const) {
  test(`a kept payment ends as the test decides: ${outcome}`, async () => {
    const lab = await startPair();
    lab.lightning.collections.keep(lab.key);
    await lab.payInvoice(30_000);
    await lab.restart(lab.payee);
    assert.equal(await lab.describe(), "ACCEPTED ACCEPTED+ACCEPTED true 50000 0");
    assert.equal(await lab.balance(), "0");
    lab.lightning.collections.decide(lab.key, outcome);
    await settle();
    assert.equal(await lab.describe(), expected);
    assert.equal(await lab.balance(), balance);
    assert.deepEqual([lab.channel.htlcs, lab.lightning.collections.listKept()], [[], []]);
  });
}

test("an invoice stays released if its node stops before it has collected", async () => {
  const lab = await startPair();
  await lab.payInvoice();
  await lab.payee.process.kill();
  assert.equal(await lab.lightning.collections.finish(lab.key), false);
});
