import assert from "node:assert/strict";
import { test } from "node:test";
import { assertHas } from "@leaderlab/lnd-node/testing";
import type * as lnd from "@leaderlab/proto/lnd";
import { startChannelLab } from "../testing/channel-lab.ts";
import {
  bytes,
  createChainLab,
  foreignAddress,
  foreignKey,
  hex,
  kit,
  ln,
} from "../testing/memory-lab.ts";
import type { MemoryNode } from "../testing/memory-node.ts";

const lab = await createChainLab();
const modern = ["--maxpendingchannels=100", "--protocol.zero-conf", "--protocol.option-scid-alias"];
/** The last release that opens channels without anchors. */
const older = "--sim.version=0.21.8";
const [alice, bob, picky] = [
  await lab.start(older, ...modern, "--protocol.simple-taproot-chans"),
  await lab.start(...modern, "--protocol.simple-taproot-chans", "--acceptortimeout=3s"),
  await lab.start(
    ...[older, "--minchansize=50000", "--maxchansize=60000", "--rejectpush"],
    ...["--protocol.no-anchors", "--bitcoin.maxlocaldelay=200", "--bitcoin.defaultchanconfs=2"],
  ),
];
const coin = await lab.fund(alice, 30_000_000);
for (const { key } of [bob, picky]) lab.ledger.connect(alice.key, key);
const toBob = { node_pubkey: bob.keyBytes, local_funding_amount: 100_000 };
let lastId = 0;

/** Starts opening a channel from a PSBT, which needs no coins in the wallet. */
function propose(request: lnd.OpenChannelRequestInput = {}, shim: lnd.PsbtShimInput = {}) {
  const pending_chan_id = Buffer.concat([bytes(31, 0), bytes(1, ++lastId)]);
  const funding_shim = { psbt_shim: { pending_chan_id, ...shim } };
  const updates = alice.stream(ln.OpenChannel, { ...toBob, funding_shim, ...request });
  return Object.assign(updates, { pending_chan_id });
}

const connect = (node: MemoryNode) => node.bidi(ln.ChannelAcceptor);
const step = (request: lnd.FundingTransitionMsgInput) => alice.call(ln.FundingStateStep, request);

async function lastPending(node: MemoryNode) {
  return (await node.call(ln.PendingChannels)).pending_open_channels.at(-1);
}

test("a request just beyond a limit is refused", async () => {
  await alice.assertRejects(ln.OpenChannelSync, toBob, [
    [{ push_sat: -1 }, "amount cannot be negative"],
    [{ local_funding_amount: 0 }, "must be non-zero"],
    [{ push_sat: 100_000 }, "must be below the local funding amount"],
    [{ push_sat: 100_000 - 1222 - 708 }, "too small (708) with fee=562 sat, minimum=708"],
    [{ remote_chan_reserve_sat: 20_000 }, "less than the %20"],
    [{ remote_chan_reserve_sat: 353 }, "353 sat is too small, min is 354"],
    [{ local_funding_amount: 16_777_216 }, "max channel size is: 0.16777215 BTC"],
    [{ local_funding_amount: 19_999 }, "minimum channel size is: 20000 SAT"],
    [{ remote_max_htlcs: 484 }, "(484) cannot be greater than 483"],
    [{ remote_max_htlcs: 4 }, "too small: 4, min is 5"],
    [{ remote_max_value_in_flight_msat: 49, min_htlc_msat: 10 }, "49 mSAT, min is 50"],
    [{ remote_max_value_in_flight_msat: 10, min_htlc_msat: 10 }, "10 mSAT, min is 50"],
    [{ min_htlc_msat: -1 }, "too large: 18446744073709551615 mSAT"],
    [{ remote_csv_delay: 201, max_local_csv: 200 }, "CSV delay too large: 201, max is 200"],
    [{ remote_csv_delay: 100, max_local_csv: 143 }, "CSV delay too large: 144, max is 143"],
    [{ node_pubkey: bytes(0) }, "malformed public key: invalid length: 0"],
    [{ node_pubkey: bytes(0), node_pubkey_string: alice.key }, "channel to self"],
    [{ node_pubkey: hex(foreignKey) }, "is not online"],
    [{ close_address: "x" }, "error parsing upfront shutdown"],
    [{ memo: "x".repeat(501) }, "of length 501, exceeds 500"],
    [{ zero_conf: true }, "use anchors for zero-conf"],
    [{ commitment_type: "SIMPLE_TAPROOT" }, "taproot channels must be private"],
    [{ commitment_type: "ANCHORS", scid_alias: true }, "chantype for public channel"],
    [{ commitment_type: "ANCHORS", zero_conf: true }, "channel rejected"],
    [{ fund_max: true }, "funding amount and fundmax"],
    [
      { fund_max: true, local_funding_amount: 0, min_confs: 9 },
      "funds(0 BTC) below the minimum amount(0.00020000",
    ],
    [{ fund_max: true, local_funding_amount: 0, push_sat: 4e7 }, "minimum amount(0.40000000 BTC)"],
    [{ fund_max: true, local_funding_amount: 0, push_sat: 2e7 }, "must be below the local funding"],
    [{ outpoints: [{ ...coin.outpoint, output_index: 9 }] }, "does not belong to the wallet"],
    [{ sat_per_vbyte: 40_000 }, "exceeds max fee"],
  ]);
  await alice.assertRejects(
    ln.OpenChannel,
    { ...toBob, funding_shim: { psbt_shim: { pending_chan_id: bytes(32) } } },
    [
      [{ fund_max: true }, "cannot provide a psbt funding shim"],
      [{ funding_shim: { psbt_shim: {} } }, "pending chan ID not set"],
      [{ target_conf: 1 }, "not supported for PSBT funding"],
      [
        { funding_shim: { psbt_shim: { pending_chan_id: bytes(32), base_psbt: bytes(1) } } },
        "base PSBT: unexpected EOF",
      ],
    ],
  );
  await alice.assertRejects(ln.BatchOpenChannel, {}, [
    [{}, "specify at least one channel"],
    [{ channels: [{ ...toBob, pending_chan_id: bytes(1) }] }, "invalid temp chan ID 01"],
    [{ channels: [toBob, {}] }, "error parsing channel 1"],
    [{ channels: Array(2).fill({ ...toBob, pending_chan_id: bytes(32) }) }, "already present"],
    [{ channels: [toBob], min_confs: 9 }, "error funding PSBT for batch channel open"],
  ]);
});

test("a request exactly at each limit is accepted", async () => {
  for (const request of [
    { push_sat: 100_000 - 1222 - 709, memo: "x".repeat(500), remote_max_htlcs: 483 },
    { local_funding_amount: 20_000, remote_chan_reserve_sat: 3999, remote_max_htlcs: 5 },
    { local_funding_amount: 16_777_215, remote_chan_reserve_sat: 354 },
    { remote_max_value_in_flight_msat: 50, min_htlc_msat: 10, max_local_csv: 144 },
    { commitment_type: "SIMPLE_TAPROOT_FINAL", private: true, scid_alias: true } as const,
    { node_pubkey: picky.keyBytes, local_funding_amount: 60_000, remote_csv_delay: 200 },
  ]) {
    const funding_amount = String(request.local_funding_amount ?? 100_000);
    assertHas(await propose(request).one(), { psbt_fund: { funding_amount } });
  }
  // Let the proposals expire, because they count as pending channels.
  await lab.clock.advance(600_000);
});

test("a peer refuses what its flags rule out, and gets the best type that both support", async () => {
  const toPicky = { node_pubkey: picky.keyBytes, local_funding_amount: 50_000 };
  await alice.assertRejects(ln.OpenChannelSync, toPicky, [
    [{ local_funding_amount: 49_999 }, "0.00049999 BTC is below min chan size of 0.00050000 BTC"],
    [{ local_funding_amount: 60_001 }, "exceeds maximum chan size"],
    [{ push_sat: 1 }, "push amounts are disabled"],
    [{ remote_csv_delay: 201 }, "err=CSV delay too large: 201"],
    [{ commitment_type: "ANCHORS" }, "channel type not supported"],
  ]);
  assert.match(
    await propose({ ...toPicky, push_sat: 1 }).finalStatus(),
    /^remote canceled funding/,
  );
  const fees = {
    use_base_fee: true,
    base_fee: 2 ** 32 + 5,
    use_fee_rate: true,
    fee_rate: 2 ** 32 + 6,
  };
  const updates = alice.stream(ln.OpenChannel, { ...toPicky, ...fees });
  assert.ok((await updates.one()).pending_chan_id.some((byte) => byte !== 0));
  assertHas(await lastPending(picky), {
    confirmations_until_active: 2,
    channel: { commitment_type: "STATIC_REMOTE_KEY" },
  });
  await alice.assertRejects(ln.OpenChannelSync, toPicky, [
    [{ spend_unconfirmed: true }, "pending channels exceed maximum"],
  ]);
  await lab.mine(2);
  assert.ok((await updates.one()).chan_open);
  assertHas((await alice.call(ln.FeeReport)).channel_fees, [
    { base_fee_msat: "5", fee_per_mil: "6" },
  ]);
});

test("an acceptor whose call arrives together with the proposal is asked", async () => {
  const { alice, bob, network } = await startChannelLab();
  await network.fund("alice", 200_000);
  const updates = alice.stream(ln.OpenChannel, { ...toBob, node_pubkey: bob.keyBytes });
  // Requests on two sockets are handled in separate callbacks of one event loop iteration.
  const acceptor = await new Promise<ReturnType<typeof connect>>((resolve) =>
    setImmediate(() => resolve(connect(bob))),
  );
  const { pending_chan_id } = await acceptor.one();
  acceptor.send({ pending_chan_id, accept: false });
  assert.match(await updates.finalStatus(), /channel rejected$/);
});

test("an acceptor sees the proposal, and an answer beyond a limit rejects it", async () => {
  const acceptor = bob.bidi(ln.ChannelAcceptor);
  await acceptor.take();
  const answer = async (response: lnd.ChannelAcceptResponseInput, request = {}) => {
    const updates = propose(request);
    const question = await acceptor.one();
    acceptor.send({ pending_chan_id: question.pending_chan_id, accept: true, ...response });
    return { question, end: await updates.finalStatus() };
  };
  assertHas((await answer({}, { push_sat: 2 })).question, {
    ...{ node_pubkey: alice.keyBytes, funding_amt: "100000", push_amt: "2000", channel_flags: 1 },
    ...{ wants_zero_conf: false, wants_scid_alias: false, commitment_type: "ANCHORS" },
    chain_hash: hex(lab.ledger.chain.blockAt(0)?.hash ?? "").reverse(),
  });
  assertHas((await answer({}, { private: true })).question, { channel_flags: 0 });
  const [rejected, accepted] = [/err=channel rejected$/, /^still open$/];
  for (const [response, end] of [
    [{ accept: false }, rejected],
    [{ accept: false, error: "x".repeat(500) }, /err=x{500}$/],
    [{ accept: false, error: "x".repeat(501) }, rejected],
    [{ error: "x" }, rejected],
    [{ max_htlc_count: 484 }, rejected],
    [{ reserve_sat: 353 }, rejected],
    [{ upfront_shutdown: "x" }, rejected],
    [{ zero_conf: true, min_accept_depth: 1 }, rejected],
    [{ min_accept_depth: 145 }, /minimum depth of 145 is too large, max is 144/],
    [{ reserve_sat: 20_001 }, /reserve is too large: 20001 sat, max is 20000/],
    [{ max_htlc_count: 483, reserve_sat: 354, min_accept_depth: 144 }, accepted],
    [{ reserve_sat: 20_000, upfront_shutdown: foreignAddress }, accepted],
  ] as const) {
    assert.match((await answer(response)).end, end, JSON.stringify(response));
  }

  const other = bob.bidi(ln.ChannelAcceptor);
  await other.take();
  for (const [csv_delay, end] of [
    [150, accepted],
    [0, accepted],
    [151, rejected],
  ] as const) {
    const updates = propose();
    for (const [client, delay] of [
      [acceptor, 150],
      [other, csv_delay],
    ] as const) {
      client.send({ ...(await client.one()), accept: true, csv_delay: delay });
    }
    assert.match(await updates.finalStatus(), end);
  }
  other.close();
  assert.equal(await other.finalStatus(), "OK");
  const [unanswered] = [propose(), await acceptor.one()];
  await lab.clock.advance(2999);
  assert.equal(unanswered.end, undefined);
  await lab.clock.advance(1);
  assert.match(await unanswered.finalStatus(), rejected);
  const [left] = [propose(), await acceptor.one()];
  acceptor.cancel();
  assert.match(await left.finalStatus(), rejected);
  assert.ok((await propose().one()).psbt_fund);
});

test("a funding PSBT must pay the channel and a fee from known inputs, and is verified once", async () => {
  const updates = propose({}, { no_publish: true });
  const { pending_chan_id } = updates;
  const { psbt } = (await updates.one()).psbt_fund ?? assert.fail("no PSBT");
  const { funded_psbt } = await alice.call(kit.FundPsbt, { psbt, sat_per_vbyte: 2 });
  const { inputs, outputs, unsigned } = lab.ledger.psbt.read(funded_psbt);
  const verify = (request: lnd.FundingPsbtVerifyInput) => ({
    psbt_verify: { pending_chan_id, funded_psbt, ...request },
  });
  const finalize = (request: lnd.FundingPsbtFinalizeInput) => ({
    psbt_finalize: { pending_chan_id, ...request },
  });
  const published = propose();
  await published.one();
  const create = (parts: object) => lab.ledger.psbt.create({ inputs, outputs, ...parts });
  const less = outputs.map((one) => ({ ...one, amount: one.amount - 1n }));
  await alice.assertRejects(ln.FundingStateStep, {}, [
    [{ shim_register: { psbt_shim: {} } }, "only be sent when opening"],
    [{ shim_cancel: { pending_chan_id: bytes(1) } }, "no funding intent found"],
    [verify({ funded_psbt: bytes(1) }), "error parsing psbt"],
    [verify({ pending_chan_id: bytes(1) }), "no channel reservation found"],
    [
      verify({ pending_chan_id: published.pending_chan_id, skip_finalize: true }),
      "did not set no_publish",
    ],
    [verify({ funded_psbt: create({ outputs: less }) }), "funding output not found"],
    [verify({ funded_psbt: create({}) }), "input 0 has no UTXO information"],
    [verify({}), "OK"],
    [verify({}), "got verified expected output_known"],
    [finalize({}), "to finalize missing"],
    [finalize({ signed_psbt: bytes(1), final_raw_tx: bytes(1) }), "cannot set both"],
    [finalize({ signed_psbt: bytes(1) }), "error parsing psbt"],
    [finalize({ final_raw_tx: bytes(1) }), "error parsing final raw TX"],
    [finalize({ final_raw_tx: unsigned }), "raw TX: inputs not signed: input 0"],
    ...(
      [
        [{ outputs: outputs.slice(1) }, "number of outputs are different"],
        [{ outputs: less }, "output 0 is different"],
        [
          { inputs: inputs.map((one) => ({ ...one, index: 9 })) },
          "outpoint of input 0 is different",
        ],
      ] as const
    ).map(
      ([parts, text]) =>
        [finalize({ final_raw_tx: lab.ledger.psbt.read(create(parts)).unsigned }), text] as const,
    ),
  ]);
  const again = propose({}, { pending_chan_id });
  assert.match(await again.finalStatus(), /already present/);
  const { raw_final_tx } = await alice.call(kit.FinalizePsbt, { funded_psbt });
  await step(finalize({ final_raw_tx: raw_final_tx }));
  assertHas(await updates.one(), { pending_chan_id });
  assert.equal(lab.ledger.chain.transaction(lab.ledger.read(raw_final_tx).txid), undefined);
  assertHas(await lastPending(bob), { confirmations_until_active: 1 });
  await assert.rejects(step({ shim_cancel: { pending_chan_id } }), /no funding intent found/);
});

test("a funding ends with its own peer's connection, after ten minutes, or with the process", async () => {
  const [withBob, withPicky] = [
    propose(),
    propose({ node_pubkey: picky.keyBytes, local_funding_amount: 50_000 }),
  ];
  await withBob.one();
  lab.ledger.disconnect(alice.key, picky.key);
  assert.equal(await withPicky.finalStatus(), `peer ${picky.key} is not online`);
  await lab.clock.advance(599_999);
  assert.equal(withBob.end, undefined);
  await lab.clock.advance(1);
  assert.match(await withBob.finalStatus(), /possibly timed out/);
  const last = propose();
  await last.one();
  await alice.process.kill();
  assert.match(await last.finalStatus(), /is not online/);
});

test("a node on 0.22 neither opens nor accepts a channel without anchors", async () => {
  const [newer, old] = [await lab.start(), await lab.start(older, "--protocol.no-anchors")];
  await assert.rejects(lab.open(newer, old), /peer does not support the anchors commitment type/);
  await assert.rejects(
    lab.open(old, newer),
    /received funding error .*err=channel type deprecated/,
  );
});

test("before 0.21.4 a legacy channel opens, and the peer's share of a force close reaches its wallet", async () => {
  const { alice, bob, network, open } = await startChannelLab({ flags: ["--sim.version=0.21.3"] });
  const { point } = await open(alice, bob, { commitment_type: "LEGACY", push_sat: 100_000 });
  const { commitment_type, static_remote_key, commit_weight } = await bob.channel(point);
  assert.deepEqual([commitment_type, static_remote_key, commit_weight], ["LEGACY", false, "724"]);
  await alice.stream(ln.CloseChannel, { channel_point: point, force: true }).next();
  network.mine(6);
  const { confirmed_balance } = await bob.call(ln.WalletBalance);
  assert.ok(Number(confirmed_balance) > 99_000, confirmed_balance);
});
