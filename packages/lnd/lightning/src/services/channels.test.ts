import assert from "node:assert/strict";
import { test } from "node:test";
import { sha256 } from "@leaderlab/lnd-node/crypto";
import { assertHas } from "@leaderlab/lnd-node/testing";
import * as lnd from "@leaderlab/proto/lnd";
import {
  bytes,
  createChainLab,
  createInvoice,
  foreignKey,
  hex,
  invoices,
  ln,
  pay,
  router,
} from "../testing/memory-lab.ts";
import type { MemoryNode } from "../testing/memory-node.ts";

const lab = await createChainLab();
const [alice, bob, carol] = [
  await lab.start("--alias=alice", "--accept-positive-inbound-fees", "--max-cltv-expiry=65535"),
  await lab.start("--alias=bob", "--accept-keysend"),
  await lab.start("--externalip=10.0.0.3"),
];
const first = await lab.open(alice, bob, { push_sat: 100_000, memo: "first" });
const onward = await lab.open(bob, carol, { local_funding_amount: 500_000 });
const hidden = await lab.open(carol, alice, { local_funding_amount: 200_000, private: true });
const getIds = async (node: MemoryNode, request: lnd.ListChannelsRequestInput) =>
  (await node.call(ln.ListChannels, request)).channels.map(({ chan_id }) => chan_id);

test("each side sees a channel with its own balance first; the funder pays the commitment", async () => {
  await lab.clock.advance(5000);
  const { channels } = await alice.call(ln.ListChannels, {
    public_only: true,
    peer_alias_lookup: true,
  });
  // 1124 weight units at 500 satoshis per thousand, and two anchors of 330.
  const own = String(900_000 - 562 - 660);
  const limits = { csv_delay: 144, chan_reserve_sat: "10000", dust_limit_sat: "354" };
  assertHas(channels, [
    {
      chan_id: first.id,
      channel_point: first.text,
      remote_pubkey: bob.key,
      peer_alias: "bob",
      local_balance: own,
      remote_balance: "100000",
      push_amount_sat: "100000",
      memo: "first",
      initiator: true,
      active: true,
      private: false,
      static_remote_key: false,
      close_address: "",
      zero_conf: false,
      zero_conf_confirmed_scid: "0",
      lifetime: "5",
      uptime: "5",
      total_satoshis_sent: "0",
      total_satoshis_received: "0",
      fee_per_kw: "500",
      local_constraints: limits,
      remote_constraints: limits,
    },
  ]);
  assertHas((await bob.call(ln.ListChannels, { peer: alice.keyBytes })).channels, [
    { local_balance: "100000", remote_balance: own, initiator: false, memo: "", peer_alias: "" },
  ]);
  assert.deepEqual(await getIds(alice, { private_only: true }), [hidden.id]);
  assert.deepEqual((await alice.call(ln.ListAliases)).alias_maps, []);
  await alice.assertRejects(ln.ListChannels, {}, [
    [{ active_only: true, inactive_only: true }, "either `active_only`"],
    [{ public_only: true, private_only: true }, "either `public_only`"],
    [{ peer: bytes(1) }, "invalid vertex length of 1"],
  ]);
});

test("a private channel is only in the graphs of its two sides", async () => {
  const edges = async (node: MemoryNode, include_unannounced: boolean) =>
    (await node.call(ln.DescribeGraph, { include_unannounced })).edges.length;
  assert.deepEqual(
    [await edges(alice, true), await edges(alice, false), await edges(bob, true)],
    [3, 2, 2],
  );
  assertHas(await bob.call(ln.GetNetworkInfo), {
    graph_diameter: 2,
    avg_out_degree: 4 / 3,
    max_out_degree: 2,
    num_nodes: 3,
    num_channels: 2,
    total_network_capacity: "1500000",
    avg_channel_size: 750_000,
    min_channel_size: "500000",
    max_channel_size: "1000000",
    median_channel_size_sat: "750000",
  });
  assertHas(await alice.call(ln.GetNetworkInfo), {
    graph_diameter: 1,
    median_channel_size_sat: "500000",
  });
  const centrality = async (
    node: MemoryNode,
    types: lnd.NodeMetricType[] = ["BETWEENNESS_CENTRALITY"],
  ) => (await node.call(ln.GetNodeMetrics, { types })).betweenness_centrality[bob.key];
  assert.deepEqual(await centrality(bob), { value: 1, normalized_value: 1 });
  assert.deepEqual(await centrality(alice), { value: 0, normalized_value: 0 });
  assert.equal(await centrality(bob, []), undefined);
  assertHas(await bob.call(ln.GetNodeInfo, { pub_key: carol.key }), {
    num_channels: 1,
    total_capacity: "500000",
    channels: [],
    node: { addresses: [{ network: "tcp", addr: "10.0.0.3:9735" }] },
  });
  await bob.assertRejects(ln.GetNodeInfo, { pub_key: carol.key }, [
    [{ include_auth_proof: true }, "depends on include_channels"],
    [{ pub_key: "02" }, "invalid vertex string length of 2"],
    [{ pub_key: foreignKey }, "unable to find node"],
  ]);
  const [node1_pub = "", node2_pub = ""] = [alice.key, carol.key].sort();
  assertHas(await alice.call(ln.GetChanInfo, { chan_point: hidden.text }), {
    node1_pub,
    node2_pub,
  });
  await bob.assertRejects(ln.GetChanInfo, {}, [
    [{}, "specify either chan_id or chan_point"],
    [{ chan_id: hidden.id }, "edge not found"],
    [{ chan_id: 1 }, "edge not found"],
  ]);
});

test("a forward is in the history and the fee report of the node between, for a day, a week and a month", async () => {
  const at = lab.nowUnix();
  assertHas(await pay(alice, await createInvoice(carol, { value: 50_000 })), { fee_msat: "1050" });
  const history = async (request: lnd.ForwardingHistoryRequestInput, node = bob) =>
    (await node.call(ln.ForwardingHistory, request)).forwarding_events;
  assertHas(await history({ peer_alias_lookup: true }), [
    {
      timestamp: String(at),
      timestamp_ns: `${at}000000000`,
      peer_alias_in: "alice",
      chan_id_in: first.id,
      amt_in: "50001",
      amt_in_msat: "50001050",
      fee: "1",
      fee_msat: "1050",
      chan_id_out: onward.id,
      amt_out: "50000",
      amt_out_msat: "50000000",
    },
  ]);
  for (const [request, count] of [
    [{ start_time: at, end_time: at, incoming_chan_ids: [first.id] }, 1],
    [{ outgoing_chan_ids: [onward.id] }, 1],
    [{ start_time: at + 1 }, 0],
    [{ end_time: at - 1 }, 0],
    [{ incoming_chan_ids: [onward.id] }, 0],
    [{ outgoing_chan_ids: [first.id] }, 0],
    [{ index_offset: 1 }, 0],
  ] as const) {
    assert.equal((await history(request)).length, count, JSON.stringify(request));
  }
  assert.deepEqual(await history({}, alice), []);
  assertHas((await bob.call(ln.ListPeers)).peers, [
    { pub_key: alice.key, inbound: true, sat_sent: "0", sat_recv: "50001", ping_time: "-1" },
    { pub_key: carol.key, inbound: false, sat_sent: "50000", address: "10.0.0.3:9735" },
  ]);
  const day = 86_400_000;
  for (const [ms, ...sums] of [
    [day - 1, "1", "1", "1"],
    [1, "0", "1", "1"],
    [6 * day, "0", "0", "1"],
    [23 * day, "0", "0", "0"],
  ] as const) {
    await lab.clock.advance(ms);
    const report = await bob.call(ln.FeeReport);
    assert.deepEqual([report.day_fee_sum, report.week_fee_sum, report.month_fee_sum], sums);
  }
});

test("a held payment is unsettled on both sides of each channel, and blocks a cooperative close", async () => {
  // Each forward uses up an HTLC index on both channels. This one keeps the next index above 0.
  await pay(alice, await createInvoice(carol, { value: 1000 }));
  const index = String((await bob.call(ln.ForwardingHistory)).forwarding_events.length);
  const hash = sha256(bytes(32));
  const { payment_request } = await carol.call(invoices.AddHoldInvoice, { hash, value: 2000 });
  await pay(alice, { payment_request });
  const htlc = {
    hash_lock: hash,
    htlc_index: index,
    forwarding_channel: "0",
    forwarding_htlc_index: "0",
  };
  const forwarded = { ...htlc, forwarding_channel: first.id, forwarding_htlc_index: index };
  assertHas((await bob.call(ln.ListChannels)).channels, [
    {
      unsettled_balance: "2001",
      pending_htlcs: [
        { ...forwarded, forwarding_channel: onward.id, incoming: true, locked_in: true },
      ],
    },
    {
      unsettled_balance: "2000",
      pending_htlcs: [{ ...forwarded, incoming: false, locked_in: true }],
    },
  ]);
  assertHas(await bob.call(ln.ChannelBalance), {
    unsettled_local_balance: { sat: "2001", msat: "2001002" },
    unsettled_remote_balance: { sat: "2000", msat: "2000000" },
    custom_channel_data: Buffer.of(2, 0, 0, 0),
  });
  await alice.assertRejects(ln.CloseChannel, { channel_point: first.point }, [
    [{}, "number of active htlcs: 1"],
    [{ channel_point: undefined }, "must specify channel point"],
    [{ channel_point: onward.point }, "channel not found"],
    [{ channel_point: { funding_txid_bytes: bytes(1) } }, "invalid hash length of 1"],
    [{ channel_point: { funding_txid_str: "1" } }, "channel not found"],
    [{ force: true, target_conf: 1 }, "pre-defined fee"],
    [{ no_wait: true, delivery_address: "x" }, "invalid delivery address"],
    [{ no_wait: true, sat_per_vbyte: 3, max_fee_per_vbyte: 2 }, "(500 sat/kw) is less than"],
  ]);
  await carol.call(invoices.CancelInvoice, { payment_hash: hash });
});

test("a policy is accepted up to each of its limits, and the graph's subscribers see it", async () => {
  const base = { chan_point: first.point, time_lock_delta: 24 };
  await bob.assertRejects(ln.UpdateChannelPolicy, base, [
    [{ chan_point: undefined }, "unknown scope"],
    [{ fee_rate: 1, fee_rate_ppm: 1 }, "both FeeRate and FeeRatePpm"],
    [{ fee_rate: 9.999999e-7 }, "fee rate of 9.999999e-07 is too small"],
    [{ time_lock_delta: 23 }, "minimum supported is 24"],
    [{ time_lock_delta: 65_536 }, "maximum supported is 65535"],
    [{ time_lock_delta: 2017 }, "exceeds max-cltv-expiry of 2016"],
    [{ inbound_fee: { base_fee_msat: 1 } }, "inbound base fee msat"],
    [{ inbound_fee: { fee_rate_ppm: 1 } }, "inbound fee rate ppm"],
  ]);
  const update = async (request: lnd.PolicyUpdateRequestInput, node = alice) => {
    const { failed_updates } = await node.call(ln.UpdateChannelPolicy, { ...base, ...request });
    return failed_updates.map(({ update_error }) => update_error).join();
  };
  const min = (min_htlc_msat: number) => ({ min_htlc_msat, min_htlc_msat_specified: true });
  assert.match(await update(min(0)), /0 mSAT is below min htlc parameter of 1 mSAT/);
  assert.match(
    await update({ max_htlc_msat: 990_000_001 }),
    /above max pending amount of 990000000/,
  );
  assert.match(await update({ ...min(2), max_htlc_msat: 1 }), /2 mSAT greater than max_htlc 1/);
  assert.equal(await update({ chan_point: onward.point }), "not found");
  assert.equal(await update({ ...min(1), max_htlc_msat: 1, time_lock_delta: 65_535 }), "");
  assert.equal(await update({ inbound_fee: {}, base_fee_msat: 2 ** 32 + 1000 }, bob), "");
  assertHas((await bob.call(ln.FeeReport)).channel_fees[0], { base_fee_msat: "1000" });
  const graph = bob.stream(ln.SubscribeChannelGraph);
  await graph.take();
  await update({ chan_point: hidden.point });
  const inbound_fee = { base_fee_msat: 2, fee_rate_ppm: 3 };
  await update({ fee_rate: 1e-6, max_htlc_msat: 990_000_000, inbound_fee });
  assertHas((await graph.one()).channel_updates, [
    {
      chan_id: first.id,
      advertising_node: alice.key,
      connecting_node: bob.key,
      routing_policy: { fee_rate_milli_msat: "1", inbound_fee_base_msat: 2, last_update: 0 },
    },
  ]);
  assertHas((await alice.call(ln.FeeReport)).channel_fees[0], {
    fee_rate: 1e-6,
    fee_per_mil: "1",
    inbound_base_fee_msat: 2,
    inbound_fee_per_mil: 3,
  });
  for (const action of ["DISABLE", "ENABLE"] as const) {
    await alice.call(router.UpdateChanStatus, { chan_point: first.point, action });
    const [changed] = (await graph.one()).channel_updates;
    assert.equal(changed?.routing_policy?.disabled, action === "DISABLE");
  }
  await alice.assertRejects(router.UpdateChanStatus, {}, [[{}, "invalid hash length of 0"]]);
});

test("an announcement reports each change, and survives a restart without flags", async () => {
  const { UpdateNodeAnnouncement } = lnd.peers.methods;
  const [add, remove] = [
    { action: "ADD", address: "10.0.0.4" },
    { action: "REMOVE", address: "10.0.0.3:9735" },
  ] as const;
  await carol.assertRejects(UpdateNodeAnnouncement, {}, [
    [{ color: "#3399FF" }, "unable to detect any new values"],
    [{ color: "red" }, "unable to parse color"],
    [{ alias: "x".repeat(33) }, "max is 32, got 33"],
    [{ address_updates: [{ ...add, address: "a:b" }] }, "unable to resolve address a:b"],
    [{ address_updates: [add, { ...add, action: "REMOVE" }] }, "removing AND adding"],
  ]);
  const alias = "x".repeat(32);
  const changes = { alias, color: "#0A0B0C", address_updates: [add, remove] };
  assert.deepEqual((await carol.call(UpdateNodeAnnouncement, changes)).ops, [
    { entity: "color", actions: ["changed to {10 11 12 0}"] },
    { entity: "alias", actions: [`changed to ${alias}`] },
    { entity: "addresses", actions: ["10.0.0.3:9735 removed", "10.0.0.4:9735 added"] },
  ]);
  const again = await carol.call(UpdateNodeAnnouncement, { address_updates: [add] });
  assert.deepEqual(again.ops, [{ entity: "addresses", actions: [] }]);
  await lab.restart(carol);
  assertHas(await carol.call(ln.GetInfo), {
    alias,
    color: "#0a0b0c",
    uris: [`${carol.key}@10.0.0.4:9735`],
  });
});

test("peers exchange custom messages, and their channels are inactive while they are apart", async () => {
  const [events, messages] = [
    alice.stream(ln.SubscribePeerEvents),
    bob.stream(ln.SubscribeCustomMessages),
  ];
  const message = { peer: bob.keyBytes, type: 32_768, data: bytes(2) };
  await alice.assertRejects(ln.SendCustomMessage, message, [
    [{ type: 32_767 }, "32767 not in custom range"],
    [{ peer: hex(foreignKey) }, "peer is not connected"],
  ]);
  await alice.call(ln.SendCustomMessage, message);
  assert.deepEqual(await messages.one(), { ...message, peer: alice.keyBytes });
  await alice.assertRejects(ln.ConnectPeer, {}, [
    [{}, "need: lnc pubkeyhash@hostname"],
    [{ addr: { pubkey: alice.key } }, "connection to self"],
    [
      { addr: { pubkey: bob.key, host: "bob" } },
      `already connected to peer: ${bob.key}@127.0.0.1:9735`,
    ],
    [{ addr: { pubkey: foreignKey, host: "x:1" } }, "dial tcp x:1: connect: connection refused"],
  ]);
  await alice.assertRejects(ln.DisconnectPeer, {}, [
    [{ pub_key: "x" }, "unable to decode pubkey bytes"],
    [{ pub_key: "02" }, "unable to parse pubkey"],
    [{ pub_key: foreignKey }, "is not connected"],
  ]);
  const features = (await alice.call(ln.ListPeers)).peers[0]?.features ?? {};
  assert.deepEqual(
    [55, 261].map((bit) => bit in features),
    [false, false],
  );
  assert.deepEqual(features[23], {
    name: "anchors-zero-fee-htlc-tx",
    is_required: false,
    is_known: true,
  });
  await alice.call(ln.DisconnectPeer, { pub_key: bob.key.toUpperCase() });
  assert.deepEqual(await events.one(), { pub_key: bob.key, type: "PEER_OFFLINE" });
  assert.deepEqual(await getIds(alice, { active_only: true }), [hidden.id]);
  assertHas((await alice.call(ln.ListChannels, { inactive_only: true })).channels, [
    { uptime: "0" },
  ]);
  assertHas(await alice.call(ln.GetInfo), {
    num_active_channels: 1,
    num_inactive_channels: 1,
    num_pending_channels: 0,
    num_peers: 1,
    synced_to_graph: true,
    synced_to_chain: true,
    wallet_synced: true,
  });
  await alice.assertRejects(ln.CloseChannel, {}, [
    [{ channel_point: first.point }, "peer is offline"],
  ]);
  await bob.process.kill();
  await alice.call(ln.ConnectPeer, { addr: { pubkey: bob.key }, perm: true });
  await lab.restart(bob);
  assert.deepEqual(await events.one(), { pub_key: bob.key, type: "PEER_ONLINE" });
});
