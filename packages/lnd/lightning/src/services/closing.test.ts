import assert from "node:assert/strict";
import { test } from "node:test";
import { assertHas } from "@leaderlab/lnd-node/testing";
import type * as lnd from "@leaderlab/proto/lnd";
import { formatChannelPoint } from "../chain/channel-point.ts";
import {
  bytes,
  createChainLab,
  foreignAddress,
  hex,
  kit,
  ln,
  toScript,
} from "../testing/memory-lab.ts";
import type { MemoryNode } from "../testing/memory-node.ts";

const lab = await createChainLab();
const [alice, bob, carol] = [await lab.start(), await lab.start(), await lab.start()];
const first = await lab.open(alice, bob);
const onward = await lab.open(bob, carol, { push_sat: 50_000 });
const hidden = await lab.open(carol, alice, { local_funding_amount: 200_000, private: true });

test("a pending channel counts down its confirmations, and is in the backup until it is abandoned", async () => {
  const backups = alice.stream(ln.SubscribeChannelBackups);
  await lab.fund(alice, 9_000_000);
  const order = {
    node_pubkey: bob.keyBytes,
    local_funding_amount: 8_400_000,
    push_sat: 7,
    memo: "m",
  };
  const point = await alice.call(ln.OpenChannelSync, order);
  const pending = async (node: MemoryNode) =>
    (await node.call(ln.PendingChannels)).pending_open_channels;
  assertHas(await pending(bob), [
    {
      confirmations_until_active: 3,
      confirmation_height: 0,
      fee_per_kw: "500",
      funding_expiry_blocks: 2016,
      channel: {
        local_balance: "7",
        initiator: "INITIATOR_REMOTE",
        memo: "",
        chan_status_flags: "",
      },
    },
  ]);
  await lab.mine();
  assertHas(await pending(alice), [
    { confirmations_until_active: 2, confirmation_height: lab.height(), channel: { memo: "m" } },
  ]);
  assertHas(await pending(alice), [{ funding_expiry_blocks: 2015 }]);
  assertHas(await alice.call(ln.ChannelBalance), {
    pending_open_balance: String(8_400_000 - 7 - 1222),
    pending_open_remote_balance: { sat: "7" },
  });
  const policy = { chan_point: point, time_lock_delta: 80 };
  assertHas(await alice.call(ln.UpdateChannelPolicy, policy), {
    failed_updates: [{ reason: "UPDATE_FAILURE_PENDING" }],
  });

  const snapshot = (await backups.one()) as lnd.ChanBackupSnapshotInput;
  const { multi_chan_backup: multi, single_chan_backups: singles } = snapshot;
  const verify = async (request: lnd.ChanBackupSnapshotInput) =>
    (await alice.call(ln.VerifyChanBackup, request)).chan_points;
  const all = [first.text, hidden.text, formatChannelPoint(point)];
  assert.deepEqual(await verify({ multi_chan_backup: multi }), all);
  const file = alice.files.get("/lnd/data/chain/bitcoin/regtest/channel.backup");
  assert.deepEqual(await verify({ multi_chan_backup: { multi_chan_backup: file } }), all);
  const { chan_backup } = await alice.call(ln.ExportChannelBackup, { chan_point: point });
  assert.deepEqual(
    await verify({ single_chan_backups: { chan_backups: [{ chan_backup }] } }),
    all.slice(2),
  );
  await alice.assertRejects(ln.VerifyChanBackup, {}, [
    [{}, "must be specified"],
    [{ multi_chan_backup: multi, single_chan_backups: singles }, "but not both"],
    [{ single_chan_backups: singles }, "only one Single"],
    [{ single_chan_backups: {} }, "only one Single"],
    [{ multi_chan_backup: { multi_chan_backup: chan_backup } }, "unexpected EOF"],
    [{ multi_chan_backup: { multi_chan_backup: bytes(23) } }, "at least 24 bytes"],
    [{ multi_chan_backup: { multi_chan_backup: bytes(24) } }, "authentication failed"],
  ]);
  await alice.assertRejects(ln.AbandonChannel, { channel_point: point }, [
    [{}, "only available in dev builds"],
    [{ pending_funding_shim_only: true }, "is not externally funded"],
    [{ i_know_what_i_am_doing: true, channel_point: undefined }, "invalid hash length of 0"],
  ]);
  await alice.call(ln.AbandonChannel, { channel_point: point, i_know_what_i_am_doing: true });
  await alice.assertRejects(ln.ExportChannelBackup, {}, [
    [{ chan_point: point }, "unable to find"],
  ]);
  assertHas((await alice.call(ln.ClosedChannels)).channels, [
    { close_type: "ABANDONED", closing_tx_hash: "0".repeat(64), settled_balance: "8398771" },
  ]);
});

test("a forced close waits for a block, then for its delay; only the closer's coins are locked", async () => {
  const closing = carol.stream(ln.CloseChannel, { channel_point: hidden.point, force: true });
  const txid = Buffer.from((await closing.one()).close_pending?.txid ?? [])
    .reverse()
    .toString("hex");
  await carol.assertRejects(ln.CloseChannel, {}, [
    [{ channel_point: hidden.point, force: true }, "already"],
  ]);
  const pending = (node: MemoryNode, include_raw_tx = false) =>
    node.call(ln.PendingChannels, { include_raw_tx });
  const raw = Buffer.from(lab.ledger.chain.transaction(txid)?.raw ?? []).toString("hex");
  const chan_status_flags =
    "ChanStatusBorked|ChanStatusCommitBroadcasted|ChanStatusLocalCloseInitiator";
  const waiting = {
    closing_txid: txid,
    closing_tx_hex: raw,
    limbo_balance: "198778",
    close_height: 0,
  };
  assertHas(await pending(carol, true), {
    total_limbo_balance: "198778",
    waiting_close_channels: [
      { ...waiting, commitments: { local_txid: txid }, channel: { chan_status_flags } },
    ],
  });
  assert.deepEqual((await pending(alice)).waiting_close_channels, []);
  await lab.mine();
  const close_height = lab.height();
  assertHas((await closing.one()).chan_close, { success: true, local_close_output: null });
  assert.deepEqual((await pending(alice)).waiting_close_channels, []);
  const left = 3;
  assertHas((await pending(carol)).waiting_close_channels, [
    { blocks_til_close_confirmed: left - 1, close_height },
  ]);
  await lab.mine(left - 1);
  const limbo_balance = String(198_778 + 330);
  const maturity = { maturity_height: close_height + 144, blocks_til_maturity: 145 - left };
  const channel = { local_chan_reserve_sat: "0", remote_chan_reserve_sat: "0" };
  assertHas(await pending(carol), {
    total_limbo_balance: limbo_balance,
    pending_force_closing_channels: [{ limbo_balance, ...maturity, channel }],
  });
  assertHas((await alice.call(ln.ClosedChannels, { remote_force: true })).channels, [
    { close_height, close_initiator: "INITIATOR_REMOTE", time_locked_balance: "0" },
  ]);
  assert.deepEqual((await carol.call(ln.ClosedChannels)).channels, []);
  await lab.mine(145);
  assertHas((await carol.call(ln.ClosedChannels, { local_force: true })).channels, [
    { time_locked_balance: "198778", open_initiator: "INITIATOR_LOCAL" },
  ]);
  assert.deepEqual((await carol.call(ln.ClosedChannels, { breach: true })).channels, []);
});

test("a cooperative close pays both sides, and its transaction is labelled with the channel", async () => {
  const request = { sat_per_vbyte: 2, max_fee_per_vbyte: 2, delivery_address: foreignAddress };
  const closing = carol.stream(ln.CloseChannel, { channel_point: onward.point, ...request });
  assertHas(await closing.one(), { close_pending: { output_index: 0 } });
  await lab.mine(6);
  assertHas((await closing.one()).chan_close, {
    local_close_output: {
      amount_sat: "50000",
      is_local: true,
      pk_script: hex(toScript(foreignAddress)),
    },
    remote_close_output: { is_local: false },
  });
  const [closed] = (await bob.call(ln.ClosedChannels, { cooperative: true })).channels;
  const { label } = await bob.call(kit.GetTransaction, { txid: closed?.closing_tx_hash });
  assert.equal(label, `0:closechannel:shortchanid-${onward.id}`);
});
