import type { Story } from "../story.ts";
import {
  alice,
  at,
  b64,
  bob,
  carol,
  type Fields,
  list,
  stranger,
  text64,
  unknownHash,
  url64,
} from "../values.ts";
import type { Shared } from "./shared.ts";

export async function paying(s: Story, v: Shared): Promise<void> {
  const direct = await s.invoice("direct", bob, { value: 50_000, memo: "direct" });
  await s.pay("direct", alice, { payment_request: direct.request });
  await s.get("direct at the payee", bob, `/v1/invoice/${direct.hash}`);
  await s.get("channel after payment", alice, "/v1/channels");
  const htlcs = await Promise.all(
    ([alice, bob, carol] as const).map((node) => s.subscribe(node, "/v2/router/htlcevents")),
  );
  const everything = await s.subscribe(alice, "/v2/router/payments");
  await s.pay(
    "two hops with updates",
    alice,
    { payment_request: v.plain.request },
    { updates: true },
  );
  await s.take("settled invoice is streamed", v.invoices, { count: 1, close: true });
  await s.take("stream of all payments", everything, {
    count: 3,
    view: (lines) =>
      lines.map((line) => [at(line, "result.status"), list(line, "result.htlcs").length]),
    close: true,
  });
  for (const stream of htlcs) {
    await s.take(`htlc events of ${stream.node}`, stream, { count: 3, seconds: 3, close: true });
  }
  await s.pay("twice", alice, { payment_request: v.plain.request });
  await s.pay("paid invoice by another payer", bob, { payment_request: v.plain.request });
  await s.post("cancel settled", carol, "/v2/invoices/cancel", { payment_hash: b64(v.plain.hash) });
  await s.streamed("track", alice, "GET", `/v2/router/track/${url64(v.plain.hash)}`);
  await s.streamed("track unknown", alice, "GET", `/v2/router/track/${url64(unknownHash)}`);
  await s.streamed("track with hex", alice, "GET", `/v2/router/track/${unknownHash}`);
  await s.streamed(
    "single stream of settled",
    carol,
    "GET",
    `/v2/invoices/subscribe/${url64(v.plain.hash)}`,
    { seconds: 3 },
  );
  await s.pay("open invoice without amount", alice, { payment_request: v.open.request });
  await s.pay("open invoice with amount", alice, { payment_request: v.open.request, amt: 3000 });
  await s.get("open invoice at the payee", carol, `/v1/invoice/${v.open.hash}`, {
    only: [
      "value",
      "amt_paid",
      "amt_paid_sat",
      "amt_paid_msat",
      "state",
      "settled",
      "settle_index",
    ],
  });
  await s.get("index after a refused payment", alice, "/v1/payments", {
    query: { reversed: "true", max_payments: 1 },
    only: ["last_index_offset"],
  });
  await s.pay("millisatoshis", alice, { payment_request: v.rich.request });
  await s.pay("expired", alice, { payment_request: v.brief.request });
  await s.pay("cancelled", alice, { payment_request: v.cancelled.request });
  const some = await s.invoice("some", carol, { value: 20_000 });
  const pay = (title: string, fields: Fields = {}) =>
    s.pay(title, alice, { payment_request: some.request, ...fields });
  await pay("amount beside invoice", { amt: 5 });
  await pay("dest beside invoice", { dest: b64(s.key.carol) });
  await pay("both fee limits", { fee_limit_msat: 5000 });
  await pay("negative fee limit", { fee_limit_sat: -1 });
  await pay("fee limit too low", { fee_limit_sat: 1 });
  await pay("no fee limit", { fee_limit_sat: undefined });
  await pay("cltv limit too low", { cltv_limit: 50 });
  await pay("cltv limit too low for the route", { cltv_limit: 100 });
  await pay("cltv limit too high", { cltv_limit: 5000 });
  await pay("unknown outgoing channel", { outgoing_chan_ids: ["12345"] });
  await pay("wrong last hop", { last_hop_pubkey: b64(s.key.alice) });
  await pay("low custom record", { dest_custom_records: { "100": text64("x") } });
  await pay("amp for a plain invoice", {
    amp: true,
    payment_request: (await s.invoice("not-amp", carol, { value: 200 })).request,
  });
  await pay("time preference out of range", { time_pref: 2 });
  await pay("negative timeout", {
    timeout_seconds: -1,
    payment_request: (await s.invoice("no-time", carol, { value: 300 })).request,
    fee_limit_sat: 1,
  });
  await pay("again after failures, without timeout", {
    timeout_seconds: undefined,
    dest_custom_records: { "696969": text64("note") },
  });
  await s.get("custom record at the payee", carol, `/v1/invoice/${some.hash}`, { only: ["htlcs"] });
  await s.pay("empty", alice, {});
  await s.pay("nonsense", alice, { payment_request: "nonsense" });
  await s.pay("own invoice", carol, {
    payment_request: (await s.invoice("own", carol, { value: 10 })).request,
  });
  await s.pay("above own balance", alice, {
    payment_request: (await s.invoice("huge", carol, { value: 2_000_000 })).request,
  });
  await s.pay("above far capacity", alice, {
    payment_request: (await s.invoice("large", carol, { value: 600_000 })).request,
    max_parts: 1,
  });
  await s.pay("within balance but not reserve", bob, {
    payment_request: (await s.invoice("reserve", alice, { value: 80_000 })).request,
    max_parts: 1,
    outgoing_chan_ids: [v.ab.id],
  });
  await s.pay("below the smallest htlc", alice, {
    payment_request: (await s.invoice("tiny", carol, { value_msat: 500 })).request,
  });
  const manual = await s.invoice("manual", carol, { value: 5000 });
  const byHand = (title: string, fields: Fields = {}) =>
    s.pay(title, alice, {
      dest: b64(s.key.carol),
      amt: 5000,
      payment_hash: b64(manual.hash),
      payment_addr: b64(manual.addr),
      final_cltv_delta: 80,
      ...fields,
    });
  await byHand("by hand too little", { amt: 4000 });
  await byHand("by hand without address", { payment_addr: undefined });
  await byHand("by hand with wrong address", { payment_addr: b64(unknownHash) });
  await byHand("by hand with short time lock", { final_cltv_delta: 20 });
  await byHand("by hand without amount", { amt: undefined });
  await byHand("by hand with both amounts", { amt_msat: 5_000_000 });
  await byHand("by hand with short hash", { payment_hash: b64("0102") });
  await byHand("by hand to stranger", { dest: b64(stranger) });
  await byHand("by hand too much", { amt: 15_000 });
  await s.get("overpaid at the payee", carol, `/v1/invoice/${manual.hash}`, {
    only: ["value", "amt_paid_sat", "state"],
  });
  await s.post("estimate fee by probe", alice, "/v2/router/route/estimatefee", {
    payment_request: (await s.invoice("probed", carol, { value: 4000 })).request,
    timeout: 10,
  });
  await s.settleHtlcs();
}
