import assert from "node:assert/strict";
import { test } from "node:test";
import { assertHas } from "@leaderlab/lnd-node/testing";
import { createChainLab, createInvoice, ln, pay, toScript } from "../testing/memory-lab.ts";

/** Alice has an announced channel to bob. Only bob and carol get the flags. */
async function startLab(...flags: string[]) {
  const lab = await createChainLab();
  const alice = await lab.start();
  const [bob, carol] = [
    await lab.start("--alias=bob", ...flags),
    await lab.start("--alias=carol", ...flags),
  ];
  const channel = await lab.open(alice, bob);
  await lab.clock.advance(1000);
  /** Pays bob, and returns after how many milliseconds his balance shows it. */
  const timePayment = async () => {
    const balance = async () => (await bob.call(ln.ChannelBalance)).balance;
    const [before, startMs] = [await balance(), lab.clock.now()];
    assertHas(await pay(alice, await createInvoice(bob, { value: 1000 })), { status: "SUCCEEDED" });
    while ((await balance()) === before) assert.ok(await lab.clock.step());
    return lab.clock.now() - startMs;
  };
  return { ...lab, alice, bob, carol, channel, timePayment };
}

test("a payee's balance is current at once, unless it lags by delays that its seed determines", async () => {
  const measure = async (...flags: string[]) => {
    const { timePayment } = await startLab(...flags);
    return [await timePayment(), await timePayment(), await timePayment()];
  };
  assert.deepEqual(await measure(), [0, 0, 0]);
  const delays = await measure("--sim.lag=1");
  assert.ok(
    delays.every((ms) => ms >= 50 && ms < 150),
    `${delays}`,
  );
  assert.deepEqual(await measure("--sim.lag=1"), delays);
  assert.notDeepEqual(await measure("--sim.lag=2"), delays);
});

test("a lagging payee has settled the invoice while its channel still has the HTLC", async () => {
  const { alice, bob, clock } = await startLab("--sim.lag=1");
  await pay(alice, await createInvoice(bob, { value: 1000 }));
  assertHas(await bob.call(ln.ListInvoices), { invoices: [{ state: "SETTLED" }] });
  assertHas(await bob.call(ln.ListChannels), {
    channels: [{ local_balance: "0", pending_htlcs: [{ amount: "1000" }] }],
  });
  await clock.advance(150);
  assertHas(await bob.call(ln.ListChannels), {
    channels: [{ local_balance: "1000", pending_htlcs: [] }],
  });
});

test("after a block, a lagging node's wallet, channels and streams are behind for a moment", async () => {
  const { alice, bob, carol, ledger, clock, fund, mine } = await startLab("--sim.lag=1");
  await fund(alice, 500_000);
  ledger.connect(alice.key, carol.key);
  await alice.call(ln.OpenChannelSync, {
    node_pubkey: carol.keyBytes,
    local_funding_amount: 100_000,
  });
  ledger.deposit(toScript((await carol.call(ln.NewAddress)).address), 70_000n);
  await clock.advance(200);
  const transactions = carol.stream(ln.SubscribeTransactions);
  await transactions.take();
  await mine();
  assertHas(await carol.call(ln.GetInfo), {
    synced_to_chain: false,
    num_pending_channels: 1,
    num_active_channels: 0,
  });
  assertHas(await carol.call(ln.WalletBalance), {
    confirmed_balance: "0",
    unconfirmed_balance: "70000",
  });
  assertHas(await carol.call(ln.PendingChannels), { pending_open_channels: [{}] });
  assert.deepEqual(
    [(await carol.call(ln.ListChannels)).channels, await transactions.take()],
    [[], []],
  );
  await carol.assertRejects(
    ln.OpenChannelSync,
    { node_pubkey: bob.keyBytes, local_funding_amount: 20_000 },
    [[{}, "before the wallet is fully synced"]],
  );
  await clock.advance(200);
  assertHas(await carol.call(ln.GetInfo), {
    synced_to_chain: true,
    num_pending_channels: 0,
    num_active_channels: 1,
  });
  assertHas(await carol.call(ln.WalletBalance), { confirmed_balance: "70000" });
  assertHas(await transactions.take(), [{ num_confirmations: 1 }]);
});

test("a lagging node syncs the graph when it connects, and later gets gossip in batches", async () => {
  const { alice, carol, ledger, channel, clock } = await startLab(
    "--sim.lag=1",
    "--trickledelay=5000",
  );
  const deltas = async () => {
    const edge = await carol.call(ln.GetChanInfo, { chan_id: channel.id });
    return [edge.node1_policy?.time_lock_delta, edge.node2_policy?.time_lock_delta].sort();
  };
  ledger.connect(carol.key, alice.key);
  await alice.call(ln.UpdateChannelPolicy, { global: true, time_lock_delta: 40 });
  assert.deepEqual(await deltas(), [80, 80]);
  await clock.advance(5000);
  assert.deepEqual(await deltas(), [40, 80]);
});
