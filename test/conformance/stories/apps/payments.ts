import { recordPayment } from "../chain/steps.ts";
import type { Story } from "../story.ts";
import {
  alice,
  at,
  b64,
  bob,
  carol,
  hasState,
  keysendRecord,
  sha256,
  text64,
  url64,
} from "../values.ts";
import type { Shared } from "./shared.ts";

/** Carol sells to alice, refunds her, and holds a deposit. */
export async function shop(s: Story): Promise<void> {
  const order = await s.invoice(
    "order",
    carol,
    { value: 21_000, memo: "Café ☕ order #1042", expiry: 900, private: true },
    "invoice",
  );
  const single = await s.subscribe(carol, `/v2/invoices/subscribe/${url64(order.hash)}`);
  await s.take("open", single, { count: 1 });
  await s.get("decode", alice, `/v1/payreq/${order.request}`);
  await s.get(
    "quote",
    alice,
    `/v1/graph/routes/${s.key.carol}/21000?final_cltv_delta=80&fee_limit.fixed=50`,
  );
  await s.pay("pay", alice, {
    payment_request: order.request,
    fee_limit_sat: undefined,
    fee_limit_msat: 210_000,
    max_parts: 16,
    allow_self_payment: true,
  });
  await s.take("settled", single, { done: hasState("SETTLED"), close: true });
  const metadata = sha256(Buffer.from('[["text/plain","Pay carol"]]').toString("hex"));
  const lnurl = await s.invoice(
    "lnurl",
    carol,
    { value_msat: 1_500_500, description_hash: b64(metadata) },
    "lnurl invoice",
  );
  await s.get("decode lnurl", alice, `/v1/payreq/${lnurl.request}`);
  await s.pay("pay lnurl", alice, { payment_request: lnurl.request }, { updates: true });
  await s.get("lnurl is paid", carol, `/v1/invoice/${lnurl.hash}`);
  const refund = await s.invoice("refund", alice, { memo: "refund" });
  await s.pay("refund", carol, { payment_request: refund.request, amt_msat: 5_000_001 });
  await s.get("refund arrived", alice, "/v1/invoices?reversed=true&num_max_invoices=1");
  const deposit = await s.hold(
    "deposit",
    carol,
    { value: 30_000, memo: "deposit", expiry: 600, cltv_expiry: 144 },
    "deposit",
  );
  const body = { payment_request: deposit.request, timeout_seconds: 60, fee_limit_sat: 100 };
  const paying = s.open(alice, "POST", "/v2/router/send", body);
  await s.settleHtlcs(4);
  paying.close();
  await s.pause(1);
  await recordPayment(s, "still in flight without its stream", alice, deposit);
  await s.get("pending invoices", carol, "/v1/invoices?pending_only=true");
  await s.get(
    "pending payments",
    alice,
    "/v1/payments?include_incomplete=true&reversed=true&max_payments=1",
  );
  await s.get("balance of the payer while held", alice, "/v1/balance/channels");
  await s.get("balance of the payee while held", carol, "/v1/balance/channels");
  await s.post("capture", carol, "/v2/invoices/settle", { preimage: b64(deposit.preimage) });
  await s.settleHtlcs();
  await s.streamed(
    "result",
    alice,
    "GET",
    `/v2/router/track/${url64(deposit.hash)}?no_inflight_updates=true`,
  );
  await s.stop(carol);
  await s.start(carol);
  await s.streamed("missed invoices", carol, "GET", "/v1/invoices/subscribe?add_index=2", {
    count: 1,
  });
  await s.streamed(
    "missed payments",
    carol,
    "GET",
    "/v1/invoices/subscribe?add_index=3&settle_index=1",
    { count: 2 },
  );
  await s.get("count", alice, "/v1/payments?count_total_payments=true&max_payments=1", {
    only: ["total_num_payments", "payments.length", "payments.0.fee_msat"],
  });
}

/** Alice tips with keysend, and rebalances her two channels. */
export async function tips(s: Story, { ab, ba, bc }: Shared): Promise<void> {
  await s.untilActive(bc, [bob, carol]);
  const stream = await s.subscribe(carol, "/v1/invoices/subscribe");
  const { preimage, hash } = s.secret("boost");
  const records = { [keysendRecord]: b64(preimage), 7629169: text64('{"action":"boost"}') };
  await s.pay("boost", alice, {
    dest: b64(s.key.carol),
    amt: 100,
    payment_hash: b64(hash),
    dest_custom_records: records,
    dest_features: ["TLV_ONION_REQ"],
    final_cltv_delta: 40,
    outgoing_chan_ids: [ab.id],
  });
  await s.take("boost arrives", stream, { done: hasState("SETTLED"), close: true });
  const own = await s.invoice("rebalance", alice, { value: 40_000, memo: "rebalance" });
  // lnd picks at random among parallel channels with equal fees.
  await s.pay(
    "rebalance",
    alice,
    {
      payment_request: own.request,
      allow_self_payment: true,
      outgoing_chan_ids: [ab.id],
      last_hop_pubkey: b64(s.key.bob),
    },
    { ignore: ["chan_id"] },
  );
  await s.get("rebalance invoice", alice, `/v2/invoices/lookup?payment_hash=${url64(own.hash)}`);
  const manual = await s.invoice("manual", carol, { value: 7000 });
  const built = await s.post("build", alice, "/v2/router/route", {
    amt_msat: 7_000_000,
    final_cltv_delta: 83,
    outgoing_chan_id: ba.id,
    hop_pubkeys: [b64(s.key.bob), b64(s.key.carol)],
    payment_addr: b64(manual.addr),
  });
  await s.post("send to route", alice, "/v2/router/route/send", {
    payment_hash: b64(manual.hash),
    route: at(built, "route"),
  });
  await s.settleHtlcs();
  await s.get("balance of alice", alice, "/v1/balance/channels");
  await s.get("balance of bob", bob, "/v1/balance/channels");
}
