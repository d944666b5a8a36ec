import assert from "node:assert/strict";
import { beforeEach, test } from "node:test";
import { sha256 } from "@leaderlab/lnd-node/crypto";
import { assertHas } from "@leaderlab/lnd-node/testing";
import type * as lnd from "@leaderlab/proto/lnd";
import {
  bytes,
  createChainLab,
  createInvoice,
  hex,
  ln,
  pay,
  router,
  send,
} from "../testing/memory-lab.ts";

const lab = await createChainLab();
const [alice, bob, carol, dave] = [
  await lab.start(),
  await lab.start(),
  await lab.start(),
  await lab.start(),
];
const size = { local_funding_amount: 4_000_000 };
const [first, second] = [await lab.open(alice, bob, size), await lab.open(bob, carol, size)];
const hidden = await lab.open(carol, dave, { ...size, private: true });

/** Bob's fees towards carol; the time lock delta is 40. */
const charge = (base_fee_msat: number, fee_rate_ppm = 0, more: lnd.PolicyUpdateRequestInput = {}) =>
  bob.call(ln.UpdateChannelPolicy, {
    chan_point: second.point,
    time_lock_delta: 40,
    base_fee_msat,
    fee_rate_ppm,
    ...more,
  });

async function routeToCarol() {
  const hop_pubkeys = [bob.keyBytes, carol.keyBytes];
  const { route } = await alice.call(router.BuildRoute, { hop_pubkeys, amt_msat: 5000 });
  return route as lnd.RouteInput & { readonly total_time_lock: number };
}

const toKey = (request: lnd.routerrpc.ForwardHtlcInterceptRequest) => ({
  incoming_circuit_key: { ...request.incoming_circuit_key },
});

beforeEach(() => alice.call(router.ResetMissionControl));

let probes = 0;
const probe = async (route: lnd.RouteInput) =>
  (await alice.call(router.SendToRouteV2, { payment_hash: sha256(bytes(32, ++probes)), route }))
    .failure;

test("QueryRoutes allows all of a small amount as a fee and 5 % of a larger one, unless it is given a limit", async () => {
  const none = "unable to find a path";
  await charge(100_000);
  await alice.assertRejects(ln.QueryRoutes, { pub_key: carol.key, amt_msat: 1_000_000 }, [
    [{}, "OK"],
    [{ amt_msat: 99_999 }, none],
    [{ amt_msat: 1_000_001 }, none],
    [{ amt_msat: 1_999_999 }, none],
    [{ amt_msat: 2_000_000 }, "OK"],
    [{ fee_limit: { fixed: 100 } }, "OK"],
    [{ fee_limit: { fixed_msat: 99_999 } }, none],
    [{ fee_limit: { percent: 10 } }, "OK"],
    [{ fee_limit: { percent: 9 } }, none],
    [{ cltv_limit: 120 }, "OK"],
    [{ cltv_limit: 119 }, none],
    [{ cltv_limit: 80 }, "80 should be greater than 80"],
    [{ cltv_limit: 2017 }, "exceeds max allowed 2016"],
    [{ cltv_limit: 2017, source_pub_key: bob.key }, "OK"],
    [{ time_pref: -1, final_cltv_delta: 65_536 + 9, cltv_limit: 49 }, "OK"],
    [{ time_pref: 1.1 }, "time preference out of range"],
    [{ dest_features: ["MPP_OPT"] }, "missing dependent feature"],
    [{ dest_features: [9, 100] as never }, "unknown required feature"],
    [{ amt_msat: 5e9 }, "insufficient local balance"],
    [{ last_hop_pubkey: dave.keyBytes }, none],
    [{ ignored_edges: [{ channel_id: second.id, direction_reverse: bob.key > carol.key }] }, none],
    [{ ignored_edges: [{ channel_id: second.id, direction_reverse: bob.key < carol.key }] }, "OK"],
  ]);
  await charge(100_100);
  await alice.assertRejects(ln.QueryRoutes, { pub_key: carol.key, amt: 1000 }, [
    [{ fee_limit: { fixed: 100 } }, none],
  ]);
});

test("a fee is estimated from the graph for a node, and by a probe for an invoice", async () => {
  await charge(1000, 10_000);
  const expected = { routing_fee_msat: "2000", time_lock_delay: String(lab.height() + 83 + 40) };
  const toNode = { dest: carol.keyBytes, amt_sat: 100 };
  assertHas(await alice.call(router.EstimateRouteFee, toNode), expected);
  assertHas(
    await alice.call(router.EstimateRouteFee, await createInvoice(carol, { value: 100 })),
    expected,
  );
  assertHas(await alice.call(router.EstimateRouteFee, await createInvoice(dave, { value: 100 })), {
    failure_reason: "FAILURE_REASON_NO_ROUTE",
  });
  await alice.assertRejects(router.EstimateRouteFee, {}, [
    [{}, "either a destination or an invoice"],
    [{ ...toNode, payment_request: "x" }, "either a destination or an invoice"],
    [{ dest: bytes(1) }, "invalid length destination key"],
    [{ ...toNode, amt_sat: 0 }, "amount must be greater than 0"],
    [{ ...toNode, amt_sat: 1 }, "OK"],
    [await createInvoice(carol, {}), "payment request amount must be greater than 0"],
  ]);
});

test("a forwarding node's failure has the amount or expiry that it got, and its policy", async () => {
  await charge(1000, 10_000);
  const route = await routeToCarol();
  assertHas(route, {
    total_fees: "1",
    total_fees_msat: "1050",
    hops: [
      { fee_msat: "1050", chan_capacity: "6" },
      { fee_msat: "0", amt_to_forward: "5" },
    ],
  });
  assertHas(await probe({ ...route, total_amt_msat: 6049 }), {
    code: "FEE_INSUFFICIENT",
    htlc_msat: "5000",
    cltv_expiry: 0,
    height: 0,
    channel_update: {
      chan_id: second.id,
      base_fee: 1000,
      fee_rate: 10_000,
      time_lock_delta: 40,
      message_flags: 1,
      channel_flags: bob.key < carol.key ? 0 : 1,
      signature: bytes(64, 0),
    },
  });
  const cltv_expiry = route.total_time_lock - 1;
  assertHas(await probe({ ...route, total_time_lock: cltv_expiry }), {
    code: "INCORRECT_CLTV_EXPIRY",
    cltv_expiry,
    htlc_msat: "0",
  });
  // Bob's second policy failure within a minute counts against all of his channels.
  const history = { success_time: "0", fail_time: String(lab.nowUnix()), fail_amt_sat: "0" };
  assertHas((await alice.call(router.QueryMissionControl)).pairs, [
    { node_from: alice.keyBytes, node_to: bob.keyBytes, history },
    { node_from: bob.keyBytes, node_to: alice.keyBytes, history },
    { node_from: bob.keyBytes, node_to: carol.keyBytes, history },
    { node_from: carol.keyBytes, node_to: bob.keyBytes, history },
  ]);
  const pair = { from_node: bob.keyBytes, to_node: carol.keyBytes, amt_msat: 1 };
  assertHas(await alice.call(router.QueryProbability, pair), { probability: 0 });
  await alice.assertRejects(ln.QueryRoutes, { pub_key: carol.key, amt: 5 }, [
    [{ use_mission_control: true }, "unable to find a path"],
    [{}, "OK"],
  ]);
  await alice.call(router.ResetMissionControl);
  assertHas(await alice.call(router.QueryProbability, pair), { probability: 0.6 });
  await bob.call(router.UpdateChanStatus, { chan_point: second.point, action: "DISABLE" });
  assertHas(await probe({ ...route, total_amt_msat: 6049 }), {
    channel_update: { channel_flags: bob.key < carol.key ? 2 : 3 },
  });
  await bob.call(router.UpdateChanStatus, { chan_point: second.point, action: "ENABLE" });
});

test("an invalid answer ends an interceptor's stream, and its HTLC is forwarded", async () => {
  const route = await routeToCarol();
  const id = BigInt(first.id);
  for (const [response, text] of [
    [{ incoming_circuit_key: undefined }, "CircuitKey missing"],
    [
      { incoming_circuit_key: { chan_id: first.id, htlc_id: 99 } },
      `(Chan ID=${id >> 40n}:1:${id % 65_536n}, HTLC ID=99)`,
    ],
    [{ action: "SETTLE" }, "missing preimage"],
    [{ action: "FAIL", failure_code: "FEE_INSUFFICIENT" }, "unsupported failure code"],
    [{ action: "RESUME_MODIFIED", out_wire_custom_records: { 1: bytes(1) } }, "below min: 65536"],
  ] as const) {
    const interceptor = bob.bidi(router.HtlcInterceptor);
    const failure = probe(route);
    const request = await interceptor.one();
    assertHas(request, {
      auto_fail_height: route.total_time_lock - 19,
      onion_blob: bytes(1366, 0),
    });
    assert.equal(
      await bob.bidi(router.HtlcInterceptor).finalStatus(),
      "interceptor already exists",
    );
    interceptor.send({ ...toKey(request), ...response });
    assert.ok((await interceptor.finalStatus()).includes(text), interceptor.end);
    assertHas(await failure, { failure_source_index: 2 });
  }
});

test("an HTLC is not offered within 22 blocks of its expiry, and fails 19 blocks before it", async () => {
  const [route, interceptor] = [await routeToCarol(), bob.bidi(router.HtlcInterceptor)];
  const expiring = (blocks: number) => probe({ ...route, total_time_lock: lab.height() + blocks });
  assertHas(await expiring(21), { code: "EXPIRY_TOO_SOON", failure_source_index: 1 });
  const failure = expiring(22);
  await interceptor.one();
  await lab.mine(2);
  assert.equal(lab.ledger.payments.heldAt(bob.key).length, 1);
  await lab.mine();
  assert.equal(lab.ledger.payments.heldAt(bob.key).length, 0);
  assertHas(await failure, { code: "TEMPORARY_CHANNEL_FAILURE" });

  const refused = probe(route);
  interceptor.send({ ...toKey(await interceptor.one()), action: "FAIL" });
  assertHas(await refused, { code: "TEMPORARY_CHANNEL_FAILURE" });
  interceptor.close();
  assert.equal(await interceptor.finalStatus(), "OK");
});

test("a payment whose client has left begins no more attempts, if it is cancelable", async () => {
  const interceptor = bob.bidi(router.HtlcInterceptor);
  for (const [cancelable, failure_reason] of [
    [true, "FAILURE_REASON_CANCELED"],
    [false, "FAILURE_REASON_NO_ROUTE"],
  ] as const) {
    await alice.call(router.ResetMissionControl);
    const states = send(alice, { ...(await createInvoice(carol, { value: 5 })), cancelable });
    const request = await interceptor.one();
    states.cancel();
    interceptor.send({ ...toKey(request), action: "FAIL" });
    assertHas((await alice.stream(router.TrackPaymentV2, request).take()).at(-1), {
      failure_reason,
    });
  }
  interceptor.cancel();
  await interceptor.finalStatus();
});

test("a private invoice has a hint with the peer's policy, once for each channel", async () => {
  const getHints = async (request: lnd.InvoiceInput, node = dave) =>
    (
      await node.call(
        ln.LookupInvoice,
        await node.call(ln.AddInvoice, { private: true, ...request }),
      )
    ).route_hints;
  const hop = {
    node_id: carol.key,
    chan_id: hidden.id,
    fee_base_msat: 1000,
    cltv_expiry_delta: 80,
  };
  assertHas(await getHints({ value: 1 }), [{ hop_hints: [hop] }]);
  const route_hints = [{ hop_hints: [{ ...hop, fee_base_msat: 7 }] }];
  assertHas(await getHints({ route_hints }), route_hints);
  // Payers could not find dave, who has no public channel.
  assert.deepEqual(await getHints({}, carol), []);
  const toCarol = {
    node_id: bob.key,
    chan_id: second.id,
    fee_base_msat: 1050,
    cltv_expiry_delta: 40,
  };
  const request = { pub_key: dave.key, amt: 5, route_hints: [{ hop_hints: [toCarol, hop] }] };
  assertHas((await alice.call(ln.QueryRoutes, request)).routes, [
    { hops: [{}, {}, { chan_id: hidden.id }] },
  ]);
});

async function blind(config: lnd.BlindedPathConfigInput, value_msat = 1_000_000, node = dave) {
  const request = await createInvoice(node, {
    is_blinded: true,
    value_msat,
    blinded_path_config: config,
  });
  const decoded = await alice.call(ln.DecodePayReq, { pay_req: request.payment_request });
  assert.notEqual(decoded.destination, node.key);
  return { request, paths: decoded.blinded_paths as lnd.BlindedPaymentPathInput[] };
}

test("a blinded path sums the policies of its hops, each raised by a tenth, and pads with free dummy hops", async () => {
  await charge(1000, 3000, { min_htlc_msat: 2000, min_htlc_msat_specified: true });
  const { paths } = await blind({});
  const limits = { htlc_max_msat: String(3_960_000_000 * 0.9) };
  assertHas(paths, [
    {
      ...limits,
      base_fee_msat: "1100",
      proportional_fee_rate: 1,
      total_cltv_delta: 88 + 88 + 83,
      htlc_min_msat: "1100",
      blinded_path: { introduction_node: carol.keyBytes, blinded_hops: [{}, {}, {}] },
    },
    {
      // BOLT 4: each fee also applies to the fees behind it, rounded up.
      ...limits,
      base_fee_msat: String(1100 + 1100 + 4),
      proportional_fee_rate: 3300 + 1 + 1,
      htlc_min_msat: "2200",
      total_cltv_delta: 44 + 88 + 83,
      blinded_path: { introduction_node: bob.keyBytes },
    },
  ]);
  assertHas((await blind({ max_num_paths: 1 }, 1000)).paths, [
    { htlc_min_msat: "1000", base_fee_msat: "1000" },
  ]);
  for (const msat of [0, 999])
    await assert.rejects(blind({}, msat), /could not build any blinded paths/);
  assertHas((await blind({ node_omission_list: [bob.keyBytes], num_hops: 5 })).paths, [
    { htlc_min_msat: "1100", total_cltv_delta: 5 * 88 + 83 },
  ]);
  assertHas((await blind({ min_num_real_hops: 0, num_hops: 1, max_num_paths: 1 })).paths, [
    {
      base_fee_msat: "0",
      total_cltv_delta: 88 + 83,
      blinded_path: { introduction_node: dave.keyBytes },
    },
  ]);
  const config = (blinded_path_config: lnd.BlindedPathConfigInput) => ({ blinded_path_config });
  await dave.assertRejects(ln.AddInvoice, { is_blinded: true, value_msat: 1_000_000 }, [
    [config({ max_num_paths: 0 }), "max num paths cannot be 0"],
    [
      config({ incoming_channel_list: [hidden.id, second.id] }),
      "(1) must be greater than or equal",
    ],
    [config({ incoming_channel_list: [second.id] }), "is not seen as owned by node"],
    [config({ min_num_real_hops: 3 }), "must be smaller than or equal"],
    [config({ num_hops: 6 }), "the number of hops, 7, exceeds the maximum of 6"],
    [config({ min_num_real_hops: 3, num_hops: 3 }), "could not find any routes to self"],
    [config({ min_num_real_hops: 256 + 2, num_hops: 256 + 2 }), "OK"],
    [{ value_msat: 4_000_000_001 }, "could not find any routes to self"],
    [{ value_msat: 4_000_000_000 }, "OK"],
  ]);
});

test("a route over a blinded path shows its whole fee at the first hop, and keeps to its limits", async () => {
  await charge(1000, 3000);
  const { request, paths } = await blind({ min_num_real_hops: 2 });
  const feeMsat = 2204 + 3302;
  const query = { amt_msat: 1_000_000, blinded_payment_paths: paths };
  const { routes } = await alice.call(ln.QueryRoutes, query);
  assertHas(routes, [
    {
      total_fees_msat: String(feeMsat),
      total_time_lock: lab.height() + 215,
      hops: [
        { chan_id: first.id, fee_msat: String(feeMsat), amt_to_forward_msat: "0", expiry: 0 },
        { chan_id: "0", fee_msat: "0", blinding_point: bytes(0) },
        { amt_to_forward_msat: "1000000", total_amt_msat: "1000000", expiry: lab.height() },
      ],
    },
  ]);
  const none = "unable to find a path";
  const limited = (more: object) => ({ blinded_payment_paths: [{ ...paths[0], ...more }] });
  await alice.assertRejects(ln.QueryRoutes, query, [
    [{ fee_limit: { fixed_msat: feeMsat } }, "OK"],
    [{ fee_limit: { fixed_msat: feeMsat - 1 } }, none],
    [limited({ htlc_min_msat: 1_000_000, htlc_max_msat: 1_000_000 }), "OK"],
    [limited({ htlc_min_msat: 1_000_001 }), none],
    [limited({ htlc_max_msat: 999_999 }), none],
    [limited({ blinded_path: {} }), "at least one hop"],
    [{ pub_key: "x" }, "target pubkey: 78 should not be set"],
    [{ route_hints: [{}] }, "can't both be set"],
    [{ final_cltv_delta: 1 }, "should be zero for blinded paths"],
    [{ source_pub_key: bob.key }, "introduction point as own node"],
  ]);
  assertHas(await probe(routes[0] as lnd.RouteInput), {
    code: "INVALID_ONION_BLINDING",
    failure_source_index: 1,
  });
  assertHas(await pay(alice, request), { failure_reason: "FAILURE_REASON_NO_ROUTE", htlcs: [] });
  await alice.call(router.ResetMissionControl);
  const paid = await pay(alice, request);
  assertHas(paid, { status: "SUCCEEDED", fee_msat: String(feeMsat) });
  assertHas(await dave.call(ln.LookupInvoice, { r_hash: hex(paid.payment_hash) }), {
    is_blinded: true,
    state: "SETTLED",
  });
  // Bob keeps 1100 + 0.33 % of what he forwards, rounded as in BOLT 4.
  const amt_out_msat = String(Math.ceil((1_000_000 + feeMsat - 1100) / 1.0033));
  assertHas((await bob.call(ln.ForwardingHistory)).forwarding_events.at(-1), { amt_out_msat });
});
