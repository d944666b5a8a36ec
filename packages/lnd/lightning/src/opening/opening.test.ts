import assert from "node:assert/strict";
import { beforeEach, test } from "node:test";
import { settle } from "@leaderlab/clock";
import * as lnd from "@leaderlab/proto/lnd";
import { formatChannelPoint } from "../chain/channel-point.ts";
import { foreignAddress, startChannelLab } from "../testing/channel-lab.ts";

const ln = lnd.lightning.methods;
const kit = lnd.walletKit.methods;
const { network, alice, bob, carol } = await startChannelLab({
  flags: [
    "--maxpendingchannels=10",
    "--protocol.zero-conf",
    "--protocol.option-scid-alias",
    "--protocol.simple-taproot-chans",
    "--minchansize=30000",
    "--bitcoin.basefee=7",
  ],
});
beforeEach(() => network.fund("alice", 1_000_000));

const balance = async () => Number((await alice.call(ln.WalletBalance)).total_balance);
const step = (request: lnd.FundingTransitionMsgInput) => alice.call(ln.FundingStateStep, request);

async function askForPsbt(id: number, shim: lnd.PsbtShimInput = {}) {
  const pending_chan_id = Buffer.alloc(32, id);
  const next = alice.stream(ln.OpenChannel, {
    node_pubkey: bob.keyBytes,
    local_funding_amount: 100_000,
    funding_shim: { psbt_shim: { pending_chan_id, ...shim } },
  }).next;
  const { psbt } = (await next()).psbt_fund ?? assert.fail("psbt_fund comes first");
  return { next, psbt, pending_chan_id };
}

async function payFromCarol(psbt: Buffer) {
  await network.fund("carol", 500_000);
  const { funded_psbt } = await carol.call(kit.FundPsbt, { psbt, sat_per_vbyte: 2 });
  return { funded_psbt, ...(await carol.call(kit.FinalizePsbt, { funded_psbt })) };
}

test("fund_max leaves only the reserve, and stops at the largest channel", async () => {
  const request = { fund_max: true, local_funding_amount: 0, sat_per_vbyte: 2 };
  const all = await alice.open(bob, request);
  assert.equal(await balance(), 10_000);
  await network.fund("alice", 20_000_000);
  assert.equal((await alice.channel(all)).capacity, String(1_000_000 - 10_000 - 2 * 154));
  const largest = await alice.open(bob, request);
  network.mine(6);
  assert.equal((await alice.channel(largest)).capacity, "16777215");
});

test("unconfirmed coins are not available, and the funding's label gets the id when it confirms", async () => {
  const { network, alice, bob } = await startChannelLab({ flags: ["--maxpendingchannels=2"] });
  for (const amount of [10_000, 1_000_000]) await network.fund("alice", amount);
  const point = await alice.open(bob, { local_funding_amount: 510_000 });
  // Only the small coin is still confirmed.
  await assert.rejects(alice.open(bob), /need 0.00100000 BTC only have 0.00010000 BTC available/);
  await alice.open(bob, { spend_unconfirmed: true });
  const label = async () =>
    (await alice.call(kit.GetTransaction, { txid: formatChannelPoint(point).slice(0, 64) })).label;
  assert.equal(await label(), "0:openchannel");
  network.mine();
  assert.equal(await label(), `0:openchannel:shortchanid-${(await alice.channel(point)).chan_id}`);
});

test("another wallet pays for a channel with a PSBT, which must not change after it is verified", async () => {
  const before = await balance();
  const { next, psbt, pending_chan_id } = await askForPsbt(1);
  const { funded_psbt, signed_psbt } = await payFromCarol(psbt);
  const finalize = (request: lnd.FundingPsbtFinalizeInput) =>
    step({ psbt_finalize: { pending_chan_id, ...request } });
  await assert.rejects(finalize({ signed_psbt }), /got output_known expected verified/);
  await assert.rejects(
    step({ psbt_verify: { pending_chan_id, funded_psbt: psbt } }),
    /PSBT has no inputs/,
  );
  await step({ psbt_verify: { pending_chan_id, funded_psbt } });
  await assert.rejects(finalize({ signed_psbt: funded_psbt }), /error finalizing PSBT/);
  await assert.rejects(
    finalize({ final_raw_tx: (await payFromCarol(psbt)).raw_final_tx }),
    /outputs differ/,
  );
  await finalize({ signed_psbt });
  assert.ok((await next()).chan_pending);
  network.mine();
  assert.ok((await next()).chan_open);
  assert.equal(await balance(), before);
});

test("two channels share one PSBT, and stay pending until it is published", async () => {
  const first = await askForPsbt(2, { no_publish: true });
  const second = await askForPsbt(3, { no_publish: true, base_psbt: first.psbt });
  const { funded_psbt, raw_final_tx } = await payFromCarol(second.psbt);
  for (const { pending_chan_id, next } of [first, second]) {
    await step({ psbt_verify: { pending_chan_id, funded_psbt, skip_finalize: true } });
    assert.ok((await next()).chan_pending);
  }
  network.mine();
  assert.equal((await bob.call(ln.GetInfo)).num_pending_channels, 2);
  await carol.call(kit.PublishTransaction, { tx_hex: raw_final_tx });
  network.mine();
  for (const { next } of [first, second]) assert.ok((await next()).chan_open);
});

test("a funding ends when it is canceled, or after ten minutes", async () => {
  const [canceled, late] = [await askForPsbt(4), await askForPsbt(5)];
  await assert.rejects(askForPsbt(4), /already present/);
  const { pending_chan_id } = canceled;
  await assert.rejects(
    step({ psbt_verify: { pending_chan_id, funded_psbt: late.psbt } }),
    /funding output not found/,
  );
  await step({ shim_cancel: { pending_chan_id } });
  await assert.rejects(canceled.next(), /user canceled funding/);
  await assert.rejects(step({ shim_cancel: { pending_chan_id } }), /no funding intent found/);
  await network.advance("10m");
  await assert.rejects(late.next(), /remote canceled funding, possibly timed out/);
});

test("the limits of a request bind the peer, and its fees are the funder's policy", async () => {
  const point = await alice.open(bob, {
    remote_csv_delay: 200,
    remote_chan_reserve_sat: 5000,
    remote_max_value_in_flight_msat: 9_000_000,
    min_htlc_msat: 2000,
    remote_max_htlcs: 6,
    use_base_fee: true,
    base_fee: 42,
  });
  network.mine();
  const { local_constraints, remote_constraints, chan_id } = await bob.channel(point);
  assert.deepEqual(
    { ...local_constraints },
    {
      csv_delay: 200,
      chan_reserve_sat: "5000",
      dust_limit_sat: "354",
      max_pending_amt_msat: "9000000",
      min_htlc_msat: "2000",
      max_accepted_htlcs: 6,
    },
  );
  assert.equal(remote_constraints?.csv_delay, 144);
  const { node1_policy, node2_policy } = await bob.call(ln.GetChanInfo, { chan_id });
  assert.deepEqual(
    [node1_policy, node2_policy]
      .map((item) => `${item?.fee_base_msat} ${item?.min_htlc} ${item?.max_htlc_msat}`)
      .sort(),
    ["42 1000 99000000", "7 2000 9000000"],
  );
});

for (const [commitment_type, cost] of [
  ["ANCHORS", 562 + 660],
  ["SIMPLE_TAPROOT", 484 + 660],
] as const) {
  test(`a ${commitment_type} channel costs its funder ${cost} satoshis, and can be force closed`, async () => {
    const channel_point = await alice.open(bob, { commitment_type, private: true });
    network.mine();
    const channel = await alice.channel(channel_point);
    assert.equal(channel.commitment_type, commitment_type);
    assert.equal(Number(channel.local_balance), 100_000 - cost);
    assert.ok(
      (await alice.stream(ln.CloseChannel, { channel_point, force: true }).next()).close_pending,
    );
  });
}

test("a refused request spends nothing", async () => {
  const before = await balance();
  const refusals: readonly [lnd.OpenChannelRequestInput, RegExp][] = [
    [{ node_pubkey: alice.keyBytes }, /cannot open channel to self/],
    [
      { local_funding_amount: 25_000 },
      /received funding error .* below min chan size of 0.00030000 BTC/,
    ],
    [{ push_sat: 99_000 }, /funder balance too small/],
    [{ fund_max: true }, /local funding amount and fundmax/],
    [{ remote_max_htlcs: 4 }, /maxHtlcs is too small: 4, min is 5/],
    [{ max_local_csv: 100 }, /CSV delay too large: 144, max is 100/],
    [{ commitment_type: "SIMPLE_TAPROOT" }, /must be private/],
    [{ commitment_type: "ANCHORS", zero_conf: true }, /channel rejected/],
    [{ commitment_type: "ANCHORS", scid_alias: true }, /for public channel/],
    [{ commitment_type: "SCRIPT_ENFORCED_LEASE" }, /not simulated/],
    [{ sat_per_vbyte: 2, target_conf: 6 }, /fee preference conflict/],
    [{ outpoints: [{ txid_str: "ab".repeat(32) }] }, /does not belong to the wallet/],
    [{ local_funding_amount: before - 5000 }, /reserved wallet balance invalidated/],
  ];
  for (const [request, text] of refusals) await assert.rejects(alice.open(bob, request), text);
  assert.equal(await balance(), before);
});

test("a batch opens all its channels with one transaction, or none", async () => {
  const batch = (local_funding_amount: number) =>
    alice.call(ln.BatchOpenChannel, {
      label: "both",
      channels: [
        { node_pubkey: bob.keyBytes, local_funding_amount: 50_000 },
        { node_pubkey: carol.keyBytes, local_funding_amount },
      ],
    });
  await assert.rejects(batch(25_000), /batch funding failed: .*initial negotiation failed/);
  await batch(60_000);
  assert.equal((await alice.call(ln.GetInfo)).num_pending_channels, 2);
  const { transactions } = await alice.call(ln.GetTransactions);
  assert.equal(transactions.find(({ label }) => label === "both")?.output_details.length, 3);
});

test("an acceptor refuses channels, sets their terms, and allows zero-conf; silence refuses", async () => {
  const acceptor = carol.bidi(ln.ChannelAcceptor);
  const { next } = acceptor;
  await settle();
  const open = async (
    response: lnd.ChannelAcceptResponseInput,
    request: lnd.OpenChannelRequestInput = {},
  ) => {
    const opening = alice.open(carol, request);
    const { pending_chan_id, funding_amt, wants_zero_conf } = await next();
    assert.deepEqual([funding_amt, wants_zero_conf], ["100000", request.zero_conf === true]);
    acceptor.send({ pending_chan_id, ...response });
    return opening;
  };
  await assert.rejects(open({ error: "not today" }), /err=not today$/);
  await assert.rejects(open({ accept: true, reserve_sat: 1 }), /err=channel rejected$/);
  const point = await open(
    { accept: true, zero_conf: true, csv_delay: 300, upfront_shutdown: foreignAddress },
    { zero_conf: true, commitment_type: "ANCHORS", private: true },
  );
  const { active, zero_conf_confirmed_scid, csv_delay, chan_id } = await alice.channel(point);
  assert.deepEqual([active, zero_conf_confirmed_scid, csv_delay], [true, "0", 300]);
  const { payment_request } = await carol.call(ln.AddInvoice, { value: 1000 });
  const payment = alice.stream(lnd.router.methods.SendPaymentV2, {
    payment_request,
    outgoing_chan_ids: [chan_id],
    no_inflight_updates: true,
  }).next;
  assert.equal((await payment()).status, "SUCCEEDED");
  network.mine();
  const confirmed = await carol.channel(point);
  assert.equal(BigInt(confirmed.zero_conf_confirmed_scid) >> 40n, BigInt(network.height));
  assert.equal(confirmed.close_address, foreignAddress);
  const unanswered = assert.rejects(alice.open(carol), /err=channel rejected$/);
  await next();
  await network.advance("15s");
  await unanswered;
  acceptor.close();
  await assert.rejects(next(), /the stream has ended/);
  await alice.open(carol);
});
