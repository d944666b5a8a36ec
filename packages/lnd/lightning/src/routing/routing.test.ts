import assert from "node:assert/strict";
import { test } from "node:test";
import { settle } from "@leaderlab/clock";
import { sha256 } from "@leaderlab/lnd-node/crypto";
import { assertHas } from "@leaderlab/lnd-node/testing";
import * as lnd from "@leaderlab/proto/lnd";
import { bytes, foreignKey } from "../testing/memory-lab.ts";
import { type PaymentLab, type PaymentNode, startPaymentLab } from "../testing/payment-lab.ts";
import { readRoute } from "./read-route.ts";

const {
  AddInvoice,
  LookupInvoice,
  DecodePayReq,
  QueryRoutes,
  ForwardingHistory,
  UpdateChannelPolicy,
  ConnectPeer,
} = lnd.lightning.methods;
const { SendToRouteV2, HtlcInterceptor, EstimateRouteFee, ResetMissionControl } =
  lnd.router.methods;

// Only master has the `outgoing_chan_ids` of EstimateRouteFee.
const lab = await startPaymentLab();

const getNodes = (route?: lnd.Route | null) => route?.hops.map(({ pub_key }) => pub_key);
const query = async (request: lnd.QueryRoutesRequestInput) =>
  (await lab.alice.call(QueryRoutes, { pub_key: lab.dave.key, amt: 1000, ...request })).routes[0];

/** Sends 1000 satoshis through Bob to Dave, who has no matching invoice. */
async function probe({ alice, bob, dave }: PaymentLab, change: lnd.RouteInput = {}) {
  const route = { ...(await alice.routeThrough([bob, dave], { amt_msat: 1_000_000 })), ...change };
  const { failure } = await alice.call(SendToRouteV2, { payment_hash: Buffer.alloc(32), route });
  return `${failure?.code} at ${failure?.failure_source_index}`;
}
const reachedPayee = "INCORRECT_OR_UNKNOWN_PAYMENT_DETAILS at 2";

async function intercept(node: PaymentNode) {
  const call = node.bidi(HtlcInterceptor);
  await settle();
  const { next } = call;
  return {
    next,
    async respond(response: lnd.routerrpc.ForwardHtlcInterceptResponseInput) {
      const held = await next();
      call.send({ incoming_circuit_key: { ...held.incoming_circuit_key }, ...response });
      return held;
    },
    async leave() {
      call.close();
      await assert.rejects(next(), /the stream has ended/);
    },
  };
}

test("a node pays itself in a circle, and loses only the fees", async () => {
  const { alice, bob, carol, dave } = lab;
  const circle = [bob, dave, carol, alice];
  const ends = { outgoing_chan_ids: [await alice.channelTo(bob)], last_hop_pubkey: carol.keyBytes };
  const found = await query({ pub_key: alice.key, ...ends });
  assert.deepEqual(found, await alice.routeThrough(circle, { amt_msat: 1_000_000 }));
  const balance = await alice.balanceMsat();
  const { payment_request } = await alice.call(AddInvoice, { value: 1000 });
  await assert.rejects(alice.pay({ payment_request }), /self-payments not allowed/);
  const paid = await alice.pay({ payment_request, allow_self_payment: true, ...ends });
  assert.deepEqual(getNodes(paid.htlcs[0]?.route), getNodes(found));
  assert.equal(await alice.balanceMsat(), balance - 3003);

  await lab.network.advance("48h");
  const count = async (request: lnd.ForwardingHistoryRequestInput) =>
    (await bob.call(ForwardingHistory, request)).forwarding_events.length;
  const ids = ends.outgoing_chan_ids;
  assert.deepEqual(
    [await count({ incoming_chan_ids: ids }), await count({ outgoing_chan_ids: ids })],
    [1, 0],
  );
});

test("QueryRoutes keeps to what a request ignores and limits", async () => {
  const { alice, bob, carol, dave } = lab;
  const edge = { channel_id: await bob.channelTo(dave), direction_reverse: bob.key > dave.key };
  assert.deepEqual(getNodes(await query({})), [bob.key, dave.key]);
  for (const request of [
    { ignored_nodes: [bob.keyBytes] },
    { ignored_pairs: [{ from: alice.keyBytes, to: bob.keyBytes }] },
    { ignored_edges: [edge] },
  ]) {
    assert.deepEqual(getNodes(await query(request)), [carol.key, dave.key]);
  }
  assert.deepEqual(getNodes(await query({ source_pub_key: carol.key })), [dave.key]);
  await assert.rejects(query({ cltv_limit: 159 }), /unable to find a path/);
  await assert.rejects(query({ fee_limit: { fixed: 1 } }), /unable to find a path/);
});

test("a forwarding node checks fee and time lock, and mission control remembers it", async () => {
  assert.equal(await probe(lab), reachedPayee);
  assert.equal(await probe(lab, { total_amt_msat: 1_001_000 }), "FEE_INSUFFICIENT at 1");
  assert.equal(
    await probe(lab, { total_time_lock: lab.network.height + 159 }),
    "INCORRECT_CLTV_EXPIRY at 1",
  );
  const overBob = { use_mission_control: true, last_hop_pubkey: lab.bob.keyBytes };
  await assert.rejects(query(overBob), /unable to find a path/);
  await lab.alice.call(ResetMissionControl);
  assert.equal((await query(overBob))?.hops.length, 2);
});

test("an inbound discount lowers a fee, but not below zero", async () => {
  const { alice, bob, carol, dave } = lab;
  const discount = (base_fee_msat: number) =>
    carol.call(UpdateChannelPolicy, {
      global: true,
      base_fee_msat: 1000,
      fee_rate_ppm: 1,
      time_lock_delta: 80,
      inbound_fee: { base_fee_msat },
    });
  await discount(-400);
  const { payment_request } = await dave.call(AddInvoice, { value: 1000 });
  assert.equal((await alice.pay({ payment_request })).fee_msat, "601");
  await discount(-5000);
  const outgoing_chan_ids = [await alice.channelTo(bob)];
  for (const target of [{ dest: dave.keyBytes, amt_sat: 1000 }, { payment_request }]) {
    assert.equal((await alice.call(EstimateRouteFee, target)).routing_fee_msat, "0");
    assert.equal(
      (await alice.call(EstimateRouteFee, { ...target, outgoing_chan_ids })).routing_fee_msat,
      "1001",
    );
  }
  await discount(0);
});

test("an interceptor resumes, changes or fails a forward, and what it leaves behind is resumed", async () => {
  const client = await intercept(lab.bob);
  await assert.rejects((await intercept(lab.bob)).next(), /interceptor already exists/);
  for (const [response, expected] of [
    [{ action: "RESUME" }, reachedPayee],
    [{ action: "FAIL" }, "TEMPORARY_CHANNEL_FAILURE at 1"],
    [{ action: "RESUME_MODIFIED", out_amount_msat: 999_000 }, "FINAL_INCORRECT_HTLC_AMOUNT at 2"],
  ] as const) {
    const [result, held] = await Promise.all([probe(lab), client.respond(response)]);
    assert.deepEqual([result, held.incoming_amount_msat], [expected, "1001001"]);
  }
  const expiring = probe(lab);
  lab.network.mine((await client.next()).auto_fail_height - lab.network.height);
  assert.equal(await expiring, "TEMPORARY_CHANNEL_FAILURE at 1");
  const left = probe(lab);
  await client.respond({ action: "SETTLE", preimage: Buffer.alloc(32) });
  await assert.rejects(client.next(), /preimage does not match hash/);
  assert.equal(await left, reachedPayee);
});

test("an interceptor settles a payment to a hinted channel that does not exist, and keeps the amount", async () => {
  const { alice, bob } = lab;
  const [client, balance] = [await intercept(bob), await bob.balanceMsat()];
  const preimage = Buffer.alloc(32, 7);
  const route_hints = [
    { hop_hints: [{ node_id: bob.key, chan_id: 42, fee_base_msat: 5, cltv_expiry_delta: 40 }] },
  ];
  const paying = alice.pay({
    dest: Buffer.alloc(33, 2),
    amt: 1000,
    payment_hash: sha256(preimage),
    route_hints,
  });
  assert.equal(
    (await client.respond({ action: "SETTLE", preimage })).outgoing_requested_chan_id,
    "42",
  );
  assert.equal((await paying).status, "SUCCEEDED");
  assert.equal(await bob.balanceMsat(), balance + 1_000_005);
  await client.leave();
});

test("a payment tries another route after a failure, unless its time is over", async () => {
  const { alice, bob, dave } = lab;
  for (const [delay, reason] of [
    ["4s", /NONE/],
    ["6s", /TIMEOUT/],
  ] as const) {
    await alice.call(ResetMissionControl);
    const client = await intercept(bob);
    const { payment_request } = await dave.call(AddInvoice, { value: 1000 });
    const paying = alice.pay({ payment_request, timeout_seconds: 5 });
    const { auto_fail_height } = await client.next();
    await lab.network.advance(delay);
    lab.network.mine(auto_fail_height - lab.network.height);
    assert.match((await paying).failure_reason, reason);
    await client.leave();
  }
});

test("a held forward is resumed by the next leader; --requireinterceptor keeps it for the next client", async () => {
  const strict = await startPaymentLab(["--requireinterceptor"]);
  assert.equal(await probe(strict), "TEMPORARY_CHANNEL_FAILURE at 1");
  for (const one of [lab, strict]) {
    const client = await intercept(one.bob);
    const result = probe(one);
    const held = await client.next();
    const successor = await one.crash("bob");
    if (one === strict)
      assert.deepEqual(await (await intercept(successor)).respond({ action: "RESUME" }), held);
    assert.equal(await result, reachedPayee);
  }
});

test("a blinded invoice hides its payee, and is paid in parts or over a queried route", async () => {
  const { alice, bob, carol, dave } = lab;
  const blinded_path_config = { node_omission_list: [bob.keyBytes, alice.keyBytes] };
  const add = () => dave.call(AddInvoice, { value: 2000, is_blinded: true, blinded_path_config });
  const [first, second] = [await add(), await add()];
  const paid = await alice.pay({
    payment_request: first.payment_request,
    max_shard_size_msat: 1_000_000,
  });
  assert.deepEqual([paid.status, paid.htlcs.length], ["SUCCEEDED", 2]);
  const decoded = await alice.call(DecodePayReq, { pay_req: second.payment_request });
  assert.ok(!JSON.stringify([paid, decoded]).includes(dave.key));
  assert.deepEqual(
    decoded.blinded_paths.map((item) => item.blinded_path?.introduction_node),
    [carol.keyBytes],
  );
  const route = (await query({
    pub_key: "",
    amt: 2000,
    blinded_payment_paths: decoded.blinded_paths as lnd.BlindedPaymentPathInput[],
  })) as lnd.RouteInput;
  const wrong = await alice.call(SendToRouteV2, { payment_hash: Buffer.alloc(32), route });
  assert.equal(wrong.failure?.code, "INVALID_ONION_BLINDING");
  await alice.call(SendToRouteV2, { payment_hash: second.r_hash, route });
  const { state, is_blinded } = await dave.call(LookupInvoice, { r_hash: second.r_hash });
  assert.deepEqual([state, is_blinded], ["SETTLED", true]);
  await lab.payFromOutside((await add()).payment_request);
});

test("a private channel is used only when the invoice has a hint for it", async () => {
  const { alice, bob, carol } = lab;
  await bob.call(ConnectPeer, { addr: { pubkey: carol.key, host: "127.0.0.1" } });
  await lab.network.fund("bob", 200_000);
  await bob.open(carol, { private: true });
  lab.network.mine(6);
  for (const hasHints of [false, true]) {
    const { payment_request } = await carol.call(AddInvoice, { value: 1000, private: hasHints });
    const { status } = await alice.pay({ payment_request, last_hop_pubkey: bob.keyBytes });
    assert.equal(status, hasHints ? "SUCCEEDED" : "FAILED");
  }
});

test("a client's route is read with its missing keys and millisatoshis, and checked hop by hop", async () => {
  const { alice, bob, carol, dave } = lab;
  const [first, second, elsewhere] = await Promise.all([
    alice.channelTo(bob),
    bob.channelTo(dave),
    carol.channelTo(dave),
  ]);
  const read = (hop: lnd.HopInput) => {
    const given = { total_amt: 3, hops: [{ chan_id: first }, { chan_id: second, ...hop }] };
    const { route } = SendToRouteV2.decodeRequest(SendToRouteV2.encodeRequest({ route: given }));
    return readRoute(route ?? assert.fail(), alice.key, lab.network.ledger);
  };
  assertHas(read({ amt_to_forward: 2 }), {
    totalMsat: "3000",
    hops: [
      { pubKey: bob.key, forwardMsat: "0" },
      { pubKey: dave.key, forwardMsat: "2000" },
    ],
  });
  assertHas(read({ pub_key: "AB" }).hops[1], { pubKey: "ab".padEnd(66, "0") });
  assertHas(
    read({ pub_key: `${foreignKey}ff`, encrypted_data: bytes(1200), blinding_point: bytes(34) })
      .hops[1],
    {
      pubKey: foreignKey,
      blindingPoint: "01".repeat(33),
      totalMsat: undefined,
    },
  );
  const amp_record = { root_share: bytes(32), set_id: bytes(32, 2), child_index: 3 };
  assertHas(read({ amp_record }).hops[1], { amp: { share: "01".repeat(32), childIndex: 3 } });
  for (const [hop, text] of [
    [{ pub_key: "x" }, /cannot decode pubkey x/],
    [{ chan_id: 1 }, /edge not found/],
    [{ chan_id: elsewhere }, /does not match expected node/],
    [{ amt_to_forward_msat: -1 }, /cannot be negative/],
    [{ encrypted_data: bytes(1201) }, /size of 1300 bytes exceeded/],
    [{ mpp_record: {} }, /missing total_msat and payment_addr$/],
    [{ mpp_record: { total_amt_msat: 1 } }, /missing payment_addr$/],
    [{ mpp_record: { total_amt_msat: 1, payment_addr: bytes(1) } }, /hash length of 1/],
    [{ amp_record: { ...amp_record, root_share: bytes(1) } }, /root_share must be 32/],
    [{ amp_record: { ...amp_record, set_id: bytes(1) } }, /set_id must be 32/],
    [{ blinding_point: bytes(33) }, /if blinding point is provided/],
    [{ total_amt_msat: 1 }, /if blinded total amount is provided/],
  ] as const) {
    assert.throws(() => read(hop), text);
  }
});
