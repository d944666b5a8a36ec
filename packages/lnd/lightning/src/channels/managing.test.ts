import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { test } from "node:test";
import * as lnd from "@leaderlab/proto/lnd";
import { formatChannelPoint } from "../chain/channel-point.ts";
import { foreignAddress, startChannelLab } from "../testing/channel-lab.ts";

const ln = lnd.lightning.methods;
const { network, alice, bob, carol } = await startChannelLab({
  flags: ["--externalip=192.0.2.1"],
});
await network.fund("alice", 50_000_000);

async function openChannel(to = bob, request: lnd.OpenChannelRequestInput = {}) {
  const point = await alice.open(to, request);
  network.mine(6);
  return point;
}

test("the node between two others is central, and knows their signatures", async () => {
  await openChannel(bob);
  await openChannel(carol);
  const { betweenness_centrality: found } = await bob.call(ln.GetNodeMetrics, {
    types: ["BETWEENNESS_CENTRALITY"],
  });
  assert.deepEqual(
    [alice, bob, carol].map(({ key }) => found[key]?.value),
    [1, 0, 0],
  );
  const msg = Buffer.from("hello");
  const { signature } = await carol.call(ln.SignMessage, { msg });
  assert.equal((await bob.call(ln.VerifyMessage, { msg, signature })).valid, true);
  assert.equal(
    (await bob.call(ln.VerifyMessage, { msg: Buffer.from("other"), signature })).valid,
    false,
  );
});

test("a changed announcement reaches GetInfo and the graph of others", async () => {
  // Only a node with a channel is in the graph.
  await openChannel(bob);
  const { UpdateNodeAnnouncement } = lnd.peers.methods;
  assert.deepEqual((await bob.call(ln.GetInfo)).uris, [`${bob.key}@192.0.2.1:9735`]);
  const { ops } = await bob.call(UpdateNodeAnnouncement, {
    alias: "robert",
    color: "#FF0001",
    address_updates: [
      { action: "REMOVE", address: "192.0.2.1" },
      { action: "ADD", address: "192.0.2.2:1" },
    ],
  });
  assert.deepEqual(
    ops.flatMap(({ actions }) => actions),
    ["changed to {255 0 1 0}", "changed to robert", "192.0.2.1:9735 removed", "192.0.2.2:1 added"],
  );
  assert.deepEqual((await bob.call(ln.GetInfo)).uris, [`${bob.key}@192.0.2.2:1`]);
  const { node } = await carol.call(ln.GetNodeInfo, { pub_key: bob.key });
  assert.deepEqual(
    [node?.alias, node?.color, node?.addresses[0]?.addr],
    ["robert", "#ff0001", "192.0.2.2:1"],
  );
  await assert.rejects(
    bob.call(UpdateNodeAnnouncement, { alias: "robert" }),
    /unable to detect any new values/,
  );
  await assert.rejects(bob.call(UpdateNodeAnnouncement, { color: "red" }), /unable to parse color/);
});

test("a policy is refused as a whole, or fails for single channels", async () => {
  const update = async (request: lnd.PolicyUpdateRequestInput) =>
    (
      await alice.call(ln.UpdateChannelPolicy, { time_lock_delta: 24, ...request })
    ).failed_updates.map(({ reason }) => reason);
  const global = true;
  await assert.rejects(update({}), /unknown scope/);
  await assert.rejects(update({ global, time_lock_delta: 23 }), /minimum supported is 24/);
  await assert.rejects(
    update({ global, time_lock_delta: 2017 }),
    /exceeds max-cltv-expiry of 2016/,
  );
  await assert.rejects(update({ global, fee_rate: 0.1, fee_rate_ppm: 1 }), {
    code: "INVALID_ARGUMENT",
  });
  await assert.rejects(update({ global, fee_rate: 1e-7 }), /fee rate of 1e-07 is too small/);
  await assert.rejects(update({ global, inbound_fee: { fee_rate_ppm: 1 } }), /positive values/);
  assert.deepEqual(await update({ chan_point: { funding_txid_str: "ab".repeat(32) } }), [
    "UPDATE_FAILURE_NOT_FOUND",
  ]);
  const chan_point = await alice.open(bob);
  assert.deepEqual(await update({ chan_point }), ["UPDATE_FAILURE_PENDING"]);
  network.mine();
  assert.deepEqual(await update({ chan_point, max_htlc_msat: 99_000_001 }), [
    "UPDATE_FAILURE_INVALID_PARAMETER",
  ]);
  assert.deepEqual(await update({ chan_point, inbound_fee: { base_fee_msat: -5 } }), []);
  await update({ chan_point, fee_rate: 0.00025, time_lock_delta: 2016 });
  const fees = (await alice.call(ln.FeeReport)).channel_fees.at(-1);
  assert.deepEqual([fees?.fee_per_mil, fees?.inbound_base_fee_msat], ["250", -5]);
});

test("a close pays the delivery address, and that of a large channel takes five blocks", async () => {
  const channel_point = await openChannel(bob, { local_funding_amount: 16_000_000 });
  const close = (request: lnd.CloseChannelRequestInput) =>
    alice.stream(ln.CloseChannel, { channel_point, sat_per_vbyte: 3, ...request }).next;
  await assert.rejects(close({ force: true })(), /pre-defined fee/);
  await assert.rejects(close({ max_fee_per_vbyte: 2 })(), /less than the required fee rate/);
  await assert.rejects(close({ delivery_address: "nowhere" })(), /invalid delivery address/);
  const next = close({ delivery_address: foreignAddress });
  await next();
  network.mine(4);
  const [waiting] = (await alice.call(ln.PendingChannels, { include_raw_tx: true }))
    .waiting_close_channels;
  assert.equal(waiting?.blocks_til_close_confirmed, 1);
  network.mine();
  const script = "0014751e76e8199196d454941c45d1b3a323f1433bd6";
  assert.equal((await next()).chan_close?.local_close_output?.pk_script.toString("hex"), script);
  assert.ok(waiting.closing_tx_hex.includes(script));
});

test("with no_wait a close waits for the last HTLC; it keeps to the address promised at the opening", async () => {
  const channel_point = await openChannel(bob, { close_address: foreignAddress });
  const close = (request: lnd.CloseChannelRequestInput) =>
    alice.stream(ln.CloseChannel, { channel_point, ...request }).next;
  const { address } = await alice.call(ln.NewAddress);
  await assert.rejects(
    close({ delivery_address: address })(),
    /does not match upfront shutdown script/,
  );
  const { AddHoldInvoice, SubscribeSingleInvoice, SettleInvoice } = lnd.invoices.methods;
  const preimage = Buffer.alloc(32, 1);
  const hash = createHash("sha256").update(preimage).digest();
  const { payment_request } = await bob.call(AddHoldInvoice, { hash, value: 5000 });
  const invoice = bob.stream(SubscribeSingleInvoice, { r_hash: hash }).next;
  await invoice();
  const outgoing_chan_ids = [(await alice.channel(channel_point)).chan_id];
  await alice
    .stream(lnd.router.methods.SendPaymentV2, { payment_request, outgoing_chan_ids })
    .next();
  assert.equal((await invoice()).state, "ACCEPTED");
  await assert.rejects(close({})(), /number of active htlcs: 1/);
  const next = close({ no_wait: true });
  assert.equal((await next()).close_instant?.num_pending_htlcs, 1);
  await bob.call(SettleInvoice, { preimage });
  await next();
  network.mine(3);
  // As in lnd, the update has the balance from before the HTLC settled.
  assert.equal((await next()).chan_close?.remote_close_output?.amount_sat, "0");
  const { channels } = await bob.call(ln.ClosedChannels);
  assert.equal(channels.at(-1)?.settled_balance, "5000");
});

test("a backup brings back the coins of an abandoned channel, and leaves the others alone", async () => {
  const snapshot = alice.stream(ln.SubscribeChannelBackups, {}).next();
  const channel_point = await openChannel();
  const multi_chan_backup = (await snapshot).multi_chan_backup?.multi_chan_backup;
  const { chan_backup } = await alice.call(ln.ExportChannelBackup, { chan_point: channel_point });
  const verified = await alice.call(ln.VerifyChanBackup, {
    single_chan_backups: { chan_backups: [{ chan_backup }] },
  });
  assert.deepEqual(verified.chan_points, [formatChannelPoint(channel_point)]);
  const restore = async (node = alice) =>
    (await node.call(ln.RestoreChannelBackups, { multi_chan_backup })).num_restored;
  await assert.rejects(restore(bob), /unable to unpack chan backup: chacha20poly1305/);
  assert.equal(await restore(), 0);
  await assert.rejects(
    alice.call(ln.AbandonChannel, { channel_point }),
    /only available in dev builds/,
  );
  await alice.call(ln.AbandonChannel, { channel_point, i_know_what_i_am_doing: true });
  await assert.rejects(alice.channel(channel_point), /not open/);
  assert.equal((await bob.channel(channel_point)).active, false);
  assert.equal((await alice.call(ln.ClosedChannels, { abandoned: true })).channels.length, 1);
  assert.equal(await restore(), 1);
  network.mine(3);
  assert.equal((await alice.call(ln.WalletBalance)).unconfirmed_balance, String(98_778 - 124));
  network.mine();
  assert.equal((await alice.call(ln.ClosedChannels, { remote_force: true })).channels.length, 1);
});

test("a channel can be spent down to its reserve; lnd 0.20 sends no event for that", async () => {
  const old = await startChannelLab({ flags: ["--sim.version=0.20"] });
  await old.open(old.alice, old.bob, { local_funding_amount: 100_000 });
  const event = old.alice.stream(ln.SubscribeChannelEvents, {}).next();
  const pay = async (value_msat: number) => {
    const { payment_request } = await old.bob.call(ln.AddInvoice, { value_msat });
    const request = { payment_request, max_parts: 1, no_inflight_updates: true };
    return (await old.alice.stream(lnd.router.methods.SendPaymentV2, request).next()).status;
  };
  const spendableMsat = (98_778 - 1000 - 906) * 1000;
  assert.equal(await pay(spendableMsat + 1), "FAILED");
  assert.equal(await pay(spendableMsat), "SUCCEEDED");
  await old.alice.call(ln.DisconnectPeer, { pub_key: old.bob.key });
  assert.equal((await event).type, "INACTIVE_CHANNEL");
});
