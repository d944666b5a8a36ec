import assert from "node:assert/strict";
import { test } from "node:test";
import { settle } from "@leaderlab/clock";
import { sha256 } from "@leaderlab/lnd-node/crypto";
import * as lnd from "@leaderlab/proto/lnd";
import { keysendType } from "../htlc/custom-records.ts";
import { startPaymentLab } from "../testing/payment-lab.ts";

const {
  AddInvoice,
  LookupInvoice,
  ListPayments,
  DeletePayment,
  SubscribeInvoices,
  CloseChannel,
  ListChannels,
} = lnd.lightning.methods;
const { SendToRouteV2, SubscribeHtlcEvents, TrackPaymentV2 } = lnd.router.methods;
const { AddHoldInvoice, SettleInvoice, LookupInvoiceV2, HtlcModifier } = lnd.invoices.methods;

const lab = await startPaymentLab(["--accept-keysend", "--accept-amp"]);

const getParts = ({ htlcs }: lnd.Payment) =>
  htlcs.map(({ status, route }) => `${status} ${route?.hops.at(-1)?.amt_to_forward}`);

/** Returns Dave's invoice, and asserts its number of HTLCs. */
async function withHtlcs(r_hash: Buffer, count: number): Promise<lnd.Invoice> {
  await settle();
  const invoice = await lab.dave.call(LookupInvoice, { r_hash });
  assert.equal(invoice.htlcs.length, count);
  return invoice;
}

/** Sends a part of 3000 satoshis. */
async function sendPart(
  invoice: lnd.AddInvoiceResponse,
  satoshis: number,
  total_amt_msat = 3_000_000,
) {
  const built = await lab.alice.routeThrough([lab.bob, lab.dave], { amt_msat: satoshis * 1000 });
  const mpp_record = { payment_addr: invoice.payment_addr, total_amt_msat };
  const route = { ...built, hops: [{ ...built.hops?.[0] }, { ...built.hops?.[1], mpp_record }] };
  return lab.alice.call(SendToRouteV2, { payment_hash: invoice.r_hash, route });
}

test("a payment that fits no channel is halved, within max_parts and one fee limit", async () => {
  const { alice, dave } = lab;
  const { payment_request, r_hash } = await dave.call(AddInvoice, { value: 700_000 });
  assert.equal(
    (await alice.pay({ payment_request, max_parts: 1 })).failure_reason,
    "FAILURE_REASON_NO_ROUTE",
  );
  const paid = await alice.pay({ payment_request });
  assert.deepEqual(getParts(paid), ["SUCCEEDED 350000", "SUCCEEDED 350000"]);
  assert.equal(paid.fee_msat, "2700");
  const { htlcs, amt_paid_sat } = await dave.call(LookupInvoice, { r_hash });
  assert.deepEqual(
    [amt_paid_sat, ...htlcs.map((htlc) => htlc.mpp_total_amt_msat)],
    ["700000", "700000000", "700000000"],
  );
  assert.equal(
    (await dave.pay({ dest: alice.keyBytes, amt: 700_000, amp: true })).status,
    "SUCCEEDED",
  );

  const small = await dave.call(AddInvoice, { value: 2000 });
  const limits = { max_shard_size_msat: 1_000_000, fee_limit_sat: 2 };
  const stuck = alice.pay({ payment_request: small.payment_request, ...limits });
  await withHtlcs(small.r_hash, 1);
  await lab.network.advance("120s");
  assert.deepEqual(getParts(await stuck), ["FAILED 1000"]);
});

test("parts from SendToRouteV2 wait for each other, and cannot exceed the total", async () => {
  const invoice = await lab.dave.call(AddInvoice, { value: 3000 });
  const first = sendPart(invoice, 1000);
  const partial = await withHtlcs(invoice.r_hash, 1);
  assert.deepEqual([partial.state, partial.amt_paid_sat], ["OPEN", "0"]);
  await assert.rejects(sendPart(invoice, 2001), /attempted value exceeds payment amount/);
  await assert.rejects(sendPart(invoice, 2000, 4_000_000), /total amount mismatch/);
  await assert.rejects(
    lab.alice.call(DeletePayment, { payment_hash: invoice.r_hash }),
    /inflight HTLCs/,
  );
  assert.equal((await sendPart(invoice, 2000)).status, "SUCCEEDED");
  assert.deepEqual(sha256((await first).preimage), invoice.r_hash);
});

test("a lone part comes back after two minutes, even across a crash of its payee, and the invoice stays open", async () => {
  const balance = await lab.alice.balanceMsat();
  const invoice = await lab.dave.call(AddInvoice, { value: 3000 });
  const lone = sendPart(invoice, 1000);
  await withHtlcs(invoice.r_hash, 1);
  await lab.network.advance("118s");
  assert.equal((await withHtlcs(invoice.r_hash, 1)).htlcs[0]?.state, "ACCEPTED");
  await lab.crash("dave");
  await lab.network.advance("2s");
  assert.equal((await lone).failure?.code, "MPP_TIMEOUT");
  assert.equal(await lab.alice.balanceMsat(), balance);
  await lab.alice.pay({ payment_request: invoice.payment_request });
  assert.equal((await withHtlcs(invoice.r_hash, 2)).amt_paid_sat, "3000");
});

test("held parts survive a crash of payer, forwarder and payee, and move each satoshi once", async () => {
  const balances = () => Promise.all([lab.alice, lab.dave].map((item) => item.balanceMsat()));
  const [payer = 0, payee = 0] = await balances();
  const preimage = Buffer.alloc(32, 1);
  const hash = sha256(preimage);
  const { payment_request } = await lab.dave.call(AddHoldInvoice, { hash, value: 3000 });
  const cut = assert.rejects(lab.alice.pay({ payment_request, max_shard_size_msat: 1_000_000 }));
  assert.equal((await withHtlcs(hash, 3)).state, "ACCEPTED");
  await lab.network.advance("10m");
  for (const name of ["dave", "bob", "alice"] as const) await lab.crash(name);
  await cut;
  await lab.dave.call(SettleInvoice, { preimage });
  const paid = await lab.alice
    .stream(TrackPaymentV2, {
      payment_hash: hash,
      no_inflight_updates: true,
    })
    .next();
  assert.deepEqual(getParts(paid), Array(3).fill("SUCCEEDED 1000"));
  assert.deepEqual(await balances(), [payer - 3_003_003, payee + 3_000_000]);
});

test("an AMP invoice is paid twice, with a set and a settle index each time", async () => {
  const { alice, dave } = lab;
  const { payment_request, payment_addr } = await dave.call(AddInvoice, {
    value: 2000,
    is_amp: true,
  });
  const request = { payment_request, amp: true, max_shard_size_msat: 1_000_000 };
  const [first, second] = [await alice.pay(request), await alice.pay(request)];
  const blank = await dave.call(LookupInvoiceV2, {
    payment_addr,
    lookup_modifier: "HTLC_SET_BLANK",
  });
  assert.deepEqual([blank.state, blank.amt_paid_sat, blank.htlcs], ["SETTLED", "4000", []]);
  const set_id = Buffer.from(second.payment_hash, "hex");
  const { htlcs } = await dave.call(LookupInvoiceV2, { set_id, lookup_modifier: "HTLC_SET_ONLY" });
  assert.deepEqual(
    htlcs.map(({ amp }) => amp?.hash),
    second.htlcs.map(({ preimage }) => sha256(preimage)),
  );
  const settle_index = blank.amp_invoice_state[first.payment_hash]?.settle_index;
  const next = dave.stream(SubscribeInvoices, { settle_index }).next;
  assert.deepEqual((await next()).htlcs, htlcs);
  await lab.payFromOutside(payment_request);
  assert.equal((await next()).htlcs.length, 1);
});

test("keysend needs the preimage of its hash, and a message that fits into the onion", async () => {
  const preimage = Buffer.alloc(32, 2);
  const send = async (records: Record<string, Buffer>) => {
    const dest_custom_records = { [keysendType]: preimage, ...records };
    const request = {
      dest: lab.dave.keyBytes,
      amt: 5,
      payment_hash: sha256(preimage),
      dest_custom_records,
    };
    return (await lab.alice.pay(request)).failure_reason;
  };
  assert.match(await send({ [keysendType]: Buffer.alloc(32) }), /INCORRECT_PAYMENT_DETAILS/);
  assert.match(await send({ 34349334: Buffer.alloc(1300) }), /NO_ROUTE/);
  assert.match(await send({ 34349334: Buffer.from("hello") }), /NONE/);
  const { htlcs } = await withHtlcs(sha256(preimage), 1);
  assert.equal(String(htlcs[0]?.custom_records[34349334]), "hello");
});

test("an HtlcModifier cancels a set, or changes what counts as paid", async () => {
  const modifier = lab.dave.bidi(HtlcModifier);
  const serving = (async () => {
    for (const response of [{}, { cancel_set: true }, { amt_paid: 3_000_000 }]) {
      modifier.send({
        circuit_key: { ...(await modifier.next()).exit_htlc_circuit_key },
        ...response,
      });
    }
  })();
  const invoice = await lab.dave.call(AddInvoice, { value: 3000 });
  const canceled = await Promise.all([sendPart(invoice, 1000), sendPart(invoice, 1000)]);
  assert.deepEqual(
    canceled.map(({ status }) => status),
    ["FAILED", "FAILED"],
  );
  assert.equal((await sendPart(invoice, 1)).status, "SUCCEEDED");
  assert.equal((await withHtlcs(invoice.r_hash, 2)).amt_paid_sat, "3000");
  modifier.close();
  await serving;
  assert.equal(await modifier.finalStatus(), "OK");
});

test("a payment has succeeded by the time that its HTLC is reported as settled", async () => {
  const { payment_request, r_hash } = await lab.dave.call(AddInvoice, { value: 16 });
  const nextEvent = lab.bob.stream(SubscribeHtlcEvents, {}).next;
  let event = await nextEvent();
  const paying = lab.bob.pay({ payment_request, max_shard_size_msat: 1000 });
  while (!event.settle_event) event = await nextEvent();
  assert.equal(
    (await lab.bob.stream(TrackPaymentV2, { payment_hash: r_hash }).next()).status,
    "SUCCEEDED",
  );
  await paying;
});

test("ListPayments returns 100 by default", async () => {
  const request = { dest: Buffer.alloc(33, 2), amt: 1, amp: true };
  await Promise.all(Array.from({ length: 101 }, () => lab.carol.pay(request)));
  const listed = await lab.carol.call(ListPayments, {
    include_incomplete: true,
    count_total_payments: true,
  });
  assert.deepEqual([listed.payments.length, listed.total_num_payments], [100, "101"]);
});

test("a held payment stays in flight after a force close, until the payee claims it on chain", async () => {
  const { bob, dave } = lab;
  const preimage = Buffer.alloc(32, 3);
  const { payment_request } = await dave.call(AddHoldInvoice, {
    hash: sha256(preimage),
    value: 3000,
  });
  const paying = bob.pay({ payment_request });
  await withHtlcs(sha256(preimage), 1);
  const { channels } = await bob.call(ListChannels, { peer: dave.keyBytes });
  const [funding_txid_str, index] = channels[0]?.channel_point.split(":") ?? [];
  await bob
    .stream(CloseChannel, {
      channel_point: { funding_txid_str, output_index: Number(index) },
      force: true,
    })
    .next();
  lab.network.mine(6);
  await dave.call(SettleInvoice, { preimage });
  await lab.network.advance("1s");
  const { payments } = await bob.call(lnd.lightning.methods.ListPayments, {
    include_incomplete: true,
  });
  assert.equal(payments.at(-1)?.status, "IN_FLIGHT");
  lab.network.mine(2);
  assert.equal((await paying).status, "SUCCEEDED");
});
