import assert from "node:assert/strict";
import { test } from "node:test";
import { sha256 } from "@leaderlab/lnd-node/crypto";
import { assertHas } from "@leaderlab/lnd-node/testing";
import {
  bytes,
  createInvoice,
  createMemoryLab,
  foreignKey,
  hex,
  invoices,
  ln,
  pay,
  router,
  send,
} from "../testing/memory-lab.ts";

const lab = createMemoryLab();
const [payer, payee] = [await lab.start(), await lab.start("--accept-keysend", "--accept-amp")];

async function hold(value: number) {
  const preimage = bytes(32, value);
  const hash = sha256(preimage);
  const added = await payee.call(invoices.AddHoldInvoice, { hash, value });
  return { hash, preimage, request: { payment_request: added.payment_request } };
}

test("a request to pay names either an invoice or a node with an amount and a hash", async () => {
  const [fixed, open, amp] = [
    await createInvoice(payee, { value: 1 }),
    await createInvoice(payee, {}),
    await createInvoice(payee, { is_amp: true }),
  ];
  const direct = { dest: payee.keyBytes, amt: 1, payment_hash: bytes(32) };
  await payer.assertRejects(router.SendPaymentV2, {}, [
    [{ ...fixed, dest: bytes(1) }, "dest and payment_request"],
    [{ ...fixed, payment_hash: bytes(1) }, "payment_hash and payment_request"],
    [{ ...fixed, final_cltv_delta: 1 }, "final_cltv_delta and payment_request"],
    [{ ...fixed, amt_msat: 1 }, "amount must not be specified"],
    [open, "when paying a zero amount invoice"],
    [{ ...amp, amt: 1 }, "the AMP flag"],
    [{ ...direct, amt: 0 }, "amount must be specified"],
    [{ ...direct, payment_hash: bytes(1) }, "invalid hash length of 1"],
    [{ ...direct, dest: payer.keyBytes }, "self-payments not allowed"],
    [{ ...direct, dest_features: ["PAYMENT_ADDR_OPT"] }, "missing feature dependency: 9"],
    [{ ...direct, dest_features: ["MPP_REQ"] }, "missing feature dependency: 15"],
    [{ ...direct, dest_features: ["AMP_OPT"] }, "missing feature dependency: 15"],
    [{ ...direct, amp: true, dest_features: ["TLV_ONION_OPT"] }, "doesn't support AMP"],
    [
      { ...direct, final_cltv_delta: 65_536 + 97, cltv_limit: 100 },
      "100 should be greater than 100",
    ],
  ]);
  const [noRoute, noBalance] = [
    "FAILURE_REASON_NO_ROUTE",
    "FAILURE_REASON_INSUFFICIENT_BALANCE",
  ] as const;
  for (const [request, failure_reason] of [
    [{ payment_addr: bytes(32), dest_features: ["TLV_ONION_OPT"] }, noRoute],
    [{ last_hop_pubkey: hex(foreignKey) }, noRoute],
    [{ dest_custom_records: { 65536: bytes(1243) } }, noRoute],
    [{ dest_custom_records: { 65536: bytes(1242) } }, "FAILURE_REASON_INCORRECT_PAYMENT_DETAILS"],
    [{ outgoing_chan_ids: [1] }, noBalance],
    [{ dest: payer.keyBytes, allow_self_payment: true }, noBalance],
    [{ timeout_seconds: -1 }, "FAILURE_REASON_INCORRECT_PAYMENT_DETAILS"],
  ] as const) {
    assertHas(await pay(payer, { ...direct, ...request }), { status: "FAILED", failure_reason });
  }
  assertHas(await pay(payer, { ...open, amt_msat: 1500 }), { status: "SUCCEEDED", value_sat: "1" });
  assert.equal(await send(payer, { ...open, amt: 1 }).finalStatus(), "invoice is already paid");
});

test("each change of a payment reaches its trackers once, and HTLC events reach both nodes", async () => {
  const [sent, received] = [
    payer.stream(router.SubscribeHtlcEvents),
    payee.stream(router.SubscribeHtlcEvents),
  ];
  const { hash, preimage, request } = await hold(7);
  const states = send(payer, request);
  assertHas(await states.take(), [
    { htlcs: [] },
    { htlcs: [{ status: "IN_FLIGHT", resolve_time_ns: "0" }] },
  ]);
  assert.equal(await send(payer, request).finalStatus(), "payment is in transition");
  const all = payer.stream(router.TrackPayments);
  const final = payer.stream(router.TrackPaymentV2, {
    payment_hash: hash,
    no_inflight_updates: true,
  });
  assertHas(await all.take(), [{ status: "IN_FLIGHT" }]);
  await payee.call(invoices.SettleInvoice, { preimage });
  for (const stream of [states, all, final])
    assertHas(await stream.take(), [{ status: "SUCCEEDED" }]);
  const info = {
    incoming_amt_msat: "0",
    incoming_timelock: 0,
    outgoing_amt_msat: "7000",
    outgoing_timelock: 84,
  };
  const timestamp_ns = `${lab.nowUnix()}000000000`;
  assertHas(await sent.take(), [
    { subscribed_event: {} },
    { event_type: "SEND", incoming_htlc_id: "0", forward_event: { info }, timestamp_ns },
    { settle_event: { preimage } },
  ]);
  assertHas(await received.take(), [
    { subscribed_event: {} },
    { event_type: "RECEIVE", outgoing_htlc_id: "0", settle_event: { preimage } },
    { final_htlc_event: { settled: true, offchain: true } },
  ]);
  const refused = await send(payer, {
    dest: payee.keyBytes,
    amt: 1,
    payment_hash: bytes(32),
  }).take();
  const failure = {
    code: "INCORRECT_OR_UNKNOWN_PAYMENT_DETAILS",
    failure_source_index: 1,
    height: 1,
  } as const;
  assertHas(refused.slice(2), [
    { status: "IN_FLIGHT", failure_reason: "FAILURE_REASON_INCORRECT_PAYMENT_DETAILS" },
    { status: "FAILED", htlcs: [{ failure }] },
  ]);
  assertHas(await sent.take(), [{}, { forward_fail_event: {} }]);
  assertHas(await received.take(), [
    {
      link_fail_event: {
        failure_string: "invoice not found",
        info: { outgoing_amt_msat: "0", outgoing_timelock: 0 },
      },
    },
    { final_htlc_event: { settled: false } },
  ]);
  await payer.assertRejects(router.TrackPaymentV2, {}, [
    [{}, "invalid hash length of 0"],
    [{ payment_hash: bytes(32, 99) }, "isn't initiated"],
  ]);
});

test("keysend and AMP payments create their own invoices", async () => {
  const [preimage, dest] = [bytes(32, 8), payee.keyBytes];
  const r_hash = sha256(preimage);
  await pay(payer, {
    dest,
    amt: 8,
    payment_hash: r_hash,
    dest_custom_records: { 5482373484: preimage },
  });
  assertHas(await payee.call(ln.LookupInvoice, { r_hash }), {
    is_keysend: true,
    r_preimage: preimage,
    payment_addr: bytes(32, 0),
    amt_paid_sat: "8",
    expiry: "0",
    cltv_expiry: "19",
    settle_date: String(lab.nowUnix()),
    htlcs: [
      {
        mpp_total_amt_msat: "0",
        accept_time: String(lab.nowUnix()),
        resolve_time: String(lab.nowUnix()),
      },
    ],
  });
  const paid = await pay(payer, { dest, amt: 9, amp: true, max_shard_size_msat: 5000 });
  const set_id = hex(paid.payment_hash);
  const invoice = await payee.call(invoices.LookupInvoiceV2, {
    set_id,
    lookup_modifier: "HTLC_SET_ONLY",
  });
  assertHas(invoice, {
    is_amp: true,
    is_keysend: false,
    state: "SETTLED",
    value: "9",
    settle_index: "0",
    htlcs: [
      { amt_msat: "5000", amp: { child_index: 0 } },
      { amt_msat: "4000", amp: { child_index: 1 } },
    ],
    amp_invoice_state: {
      [paid.payment_hash]: { amt_paid_msat: "9000", settle_time: String(lab.nowUnix()) },
    },
  });
  assert.deepEqual(Object.keys(invoice.features), ["8", "15", "30"]);
  const blank = { payment_addr: invoice.payment_addr, lookup_modifier: "HTLC_SET_BLANK" } as const;
  assertHas(await payee.call(invoices.LookupInvoiceV2, blank), { htlcs: [] });
  const same = await payee.call(invoices.LookupInvoiceV2, { payment_addr: invoice.payment_addr });
  assert.deepEqual(same, invoice);
});

test("a modifier gets one HTLC at a time, and those that it leaves unanswered are refused", async () => {
  const modifier = payee.bidi(invoices.HtlcModifier);
  await modifier.take();
  assert.match(await payee.bidi(invoices.HtlcModifier).finalStatus(), /already connected/);
  const payments = [];
  for (const value of [1, 2, 3, 4]) {
    payments.push(
      send(payer, { ...(await createInvoice(payee, { value })), no_inflight_updates: true }),
    );
  }
  modifier.send({ circuit_key: { ...(await modifier.one()).exit_htlc_circuit_key } });
  assertHas(await modifier.one(), { exit_htlc_amt: "2000" });
  modifier.send({});
  assertHas(await modifier.one(), { exit_htlc_amt: "3000" });
  modifier.cancel();
  const ends = await Promise.all(payments.map(async (payment) => (await payment.one()).status));
  assert.deepEqual(ends, ["SUCCEEDED", "FAILED", "FAILED", "FAILED"]);
});

test("without channels a route has one hop and no fee, and a payment waits for a payee that is away", async () => {
  const build = { hop_pubkeys: [payee.keyBytes] };
  const { route } = await payer.call(router.BuildRoute, { ...build, payment_addr: bytes(1) });
  const mpp_record = { payment_addr: Buffer.concat([bytes(1)], 32), total_amt_msat: "1" };
  assertHas(route, {
    total_amt_msat: "1",
    total_time_lock: 81,
    hops: [{ mpp_record, tlv_payload: true }],
  });
  await payer.assertRejects(router.BuildRoute, build, [
    [{ hop_pubkeys: [] }, "no hops specified"],
    [{ hop_pubkeys: [payee.keyBytes, payer.keyBytes] }, "node index 1"],
    [{ outgoing_chan_id: 1 }, "node index 0"],
    [{ first_hop_custom_records: { 65535: bytes(1) } }, "below min: 65536"],
  ]);
  const unknown = { ...route, hops: [{ pub_key: foreignKey, chan_id: 1, amt_to_forward_msat: 1 }] };
  const request = { payment_hash: bytes(32, 77), route: unknown };
  await payer.assertRejects(router.SendToRouteV2, request, [
    [{ route: undefined }, "no routes provided"],
    [{ payment_hash: bytes(1) }, "invalid hash length of 1"],
    [{ skip_temp_err: true }, "cannot skip temp error"],
  ]);
  assertHas(await payer.call(router.SendToRouteV2, request), {
    failure: { code: "UNKNOWN_NEXT_PEER", failure_source_index: 0 },
  });
  assertHas(await payer.stream(router.TrackPaymentV2, request).one(), {
    failure_reason: "FAILURE_REASON_ERROR",
  });

  const { preimage, request: held } = await hold(10);
  const states = send(payer, { ...held, no_inflight_updates: true });
  await states.take();
  await lab.restart(payee);
  await payee.call(invoices.SettleInvoice, { preimage });
  await lab.clock.advance(1000);
  assertHas(await states.one(), { status: "SUCCEEDED" });
});

test("the payment calls of lnd 0.19 check their own fields, and report failures as states", async () => {
  const old = await lab.start("--sim.version=0.19");
  const direct = { dest_string: payee.key, amt: 1, payment_hash_string: "aa" };
  await old.assertRejects(ln.SendPaymentSync, direct, [
    [{ dest_string: "02" }, "invalid key length"],
    [{ payment_addr: bytes(1) }, "invalid payment address length"],
    [{ fee_limit: { fixed: -1 } }, "cannot be negative"],
    [{ fee_limit: { fixed_msat: -1 } }, "cannot be negative"],
  ]);
  const payment_hash = Buffer.concat([hex("aa")], 32);
  assertHas(await old.call(ln.SendPaymentSync, { ...direct, payment_addr: bytes(32) }), {
    payment_hash,
    payment_error: "incorrect_payment_details",
  });
  assertHas(await old.stream(router.TrackPayment, { payment_hash }).one(), {
    state: "FAILED_INCORRECT_PAYMENT_DETAILS",
  });
  const request = { ...(await createInvoice(payee, { value: 1 })), max_parts: 1 };
  await old.assertRejects(router.SendPayment, request, [[{ max_parts: 2 }, "use SendPaymentV2"]]);
  assertHas((await old.stream(router.SendPayment, request).take()).at(-1), { state: "SUCCEEDED" });
  assertHas(await old.call(ln.SendPaymentSync, request), {
    payment_error: "invoice is already paid",
  });
  const [payments, routes] = [old.bidi(ln.SendPayment), old.bidi(ln.SendToRoute)];
  payments.send({});
  payments.close();
  assertHas(await payments.one(), {
    payment_error: "invalid key length",
    payment_hash: bytes(32, 0),
  });
  routes.send({});
  assert.deepEqual(
    [await routes.finalStatus(), payments.end],
    ["unable to send, no route provided", "OK"],
  );
});
