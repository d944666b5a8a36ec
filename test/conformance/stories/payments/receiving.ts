import { outcomes, resetMissionControl } from "../network/shared.ts";
import type { Story } from "../story.ts";
import {
  alice,
  at,
  b64,
  bob,
  carol,
  type Fields,
  foreignAddress,
  hasState,
  keysendRecord,
  list,
  stranger,
  text,
  unknownHash,
  url64,
} from "../values.ts";
import { htlcEvents, type Shared, startPayment } from "./shared.ts";

export async function requests(s: Story): Promise<void> {
  const hint = {
    hop_hints: [{ node_id: stranger, chan_id: "7", fee_base_msat: 1, cltv_expiry_delta: 70_000 }],
  };
  const add = async (title: string, fields: Fields) => {
    const { hash } = await s.invoice(title, carol, fields, title);
    if (hash !== "") await s.get(`lookup ${title}`, carol, `/v1/invoice/${hash}`);
  };
  await add("with a hint", { value_msat: 1, route_hints: [hint], memo: "naïve ☕" });
  await add("with an empty hint", { route_hints: [{}] });
  await add("with 21 hints", { route_hints: Array(21).fill(hint) });
  await add("with a legacy fallback", { fallback_addr: "mipcBbFg9gMiCh81Kj8tqqdgoZub1ZJRfn" });
  await add("with the shortest time lock", { cltv_expiry: 24, expiry: 31_536_000 });
  await add("with a zero preimage", { r_preimage: b64("00".repeat(32)) });
  await add("with output fields", { value: 1, settled: true, is_keysend: true, amt_paid_sat: 5 });
  await add("amp without amount", { is_amp: true, private: true });
  const hold = (title: string, fields: Fields) =>
    s.post(title, carol, "/v2/invoices/hodl", { hash: b64(s.secret(title).hash), ...fields });
  await hold("hold with many fields", {
    value_msat: 1500,
    expiry: 60,
    cltv_expiry: 30,
    fallback_addr: foreignAddress,
    description_hash: b64(unknownHash),
  });
  await hold("hold with both values", { value: 1, value_msat: 1 });
  await hold("hold with a short time lock", { cltv_expiry: 5 });
  await hold("hold with a zero hash", { hash: b64("00".repeat(32)) });
  await s.get("lookup by unknown address", carol, "/v2/invoices/lookup", {
    query: { payment_addr: url64(unknownHash) },
  });
  await s.get("lookup by unknown set", carol, "/v2/invoices/lookup", {
    query: { set_id: url64(unknownHash) },
  });
  await s.get("lookup by short address", carol, "/v2/invoices/lookup", {
    query: { payment_addr: url64("01") },
  });
  await s.post("cancel on a node without invoices", alice, "/v2/invoices/cancel", {
    payment_hash: b64(unknownHash),
  });
  await s.post("settle on a node without invoices", alice, "/v2/invoices/settle", {
    preimage: b64(unknownHash),
  });
  await s.delete(
    "delete on a node without invoices",
    alice,
    `/v1/invoices?invoice_hash=${unknownHash}`,
  );
  await s.streamed(
    "invoices since an add index",
    carol,
    "GET",
    "/v1/invoices/subscribe?add_index=6",
    { seconds: 1, view: (lines) => lines.map((line) => at(line, "result.add_index")) },
  );
}

export async function holding(s: Story): Promise<void> {
  const events = await s.subscribe(carol, "/v2/router/htlcevents");
  const held = await s.hold("parts", carol, { value: 20_000, expiry: 3 });
  const single = await s.subscribe(carol, `/v2/invoices/subscribe/${url64(held.hash)}`);
  const payment = startPayment(s, {
    payment_request: held.request,
    max_shard_size_msat: 10_000_000,
  });
  await s.take("accepted in parts", single, { done: hasState("ACCEPTED"), ignore: ["htlc_index"] });
  await s.settleHtlcs(8);
  await s.pause(4);
  await s.get("accepted beyond its expiry", carol, `/v1/invoice/${held.hash}`, {
    only: ["state", "amt_paid_sat"],
  });
  await s.pay(
    "second payer while held",
    bob,
    {
      dest: b64(s.key.carol),
      amt: 20_000,
      payment_hash: b64(held.hash),
      payment_addr: b64(held.addr),
    },
    { view: outcomes, held: 8 },
  );
  await s.get("payments in flight", alice, "/v1/payments", {
    query: { include_incomplete: true, reversed: true, max_payments: 1 },
    only: ["payments.0.status", "payments.0.htlcs.1.status", "payments.0.fee_msat"],
  });
  await s.streamed("stream of payments in flight", alice, "GET", "/v2/router/payments", {
    count: 1,
    seconds: 2,
    view: outcomes,
  });
  await s.delete("delete all while held", alice, "/v1/payments?failed_payments_only=true");
  await s.ask(carol, "POST", "/v2/invoices/settle", { preimage: b64(held.preimage) });
  await s.take("settled in parts", payment, { view: outcomes });
  await s.settleHtlcs();
  await s.take("events of a hold", events, { seconds: 1, view: htlcEvents });
  const open = await s.hold("open", carol, {});
  const abandoned = startPayment(s, { payment_request: open.request, amt: 700, cancelable: true });
  await s.settleHtlcs(4);
  abandoned.close();
  await s.pause(1);
  await s.streamed("canceled by the client", alice, "GET", `/v2/router/track/${url64(open.hash)}`, {
    count: 1,
    view: outcomes,
  });
  await s.ask(carol, "POST", "/v2/invoices/cancel", { payment_hash: b64(open.hash) });
  await s.settleHtlcs();
  await s.streamed("canceled by both", alice, "GET", `/v2/router/track/${url64(open.hash)}`, {
    view: outcomes,
  });
  await s.take("events of a cancellation", events, { seconds: 1, view: htlcEvents });
  const plain = await s.invoice("plain", carol, { value: 500 });
  await s.post("settle a plain invoice", carol, "/v2/invoices/settle", {
    preimage: b64(plain.preimage),
  });
  const byHand = {
    dest: b64(s.key.carol),
    amt: 500,
    payment_hash: b64(plain.hash),
    payment_addr: b64(plain.addr),
  };
  for (const [title, fields] of Object.entries({
    "unknown invoice": { payment_hash: b64(unknownHash) },
    "wrong address": { payment_addr: b64(unknownHash) },
    "no address": { payment_addr: undefined },
    "too little": { amt: 499 },
    "too soon": { final_cltv_delta: 30 },
    "bad keysend": { dest_custom_records: { [keysendRecord]: b64("01") } },
    "canceled invoice": { payment_hash: b64(open.hash), payment_addr: b64(open.addr) },
    "keysend to an invoice": {
      payment_addr: undefined,
      dest_custom_records: { [keysendRecord]: b64(plain.preimage) },
    },
  })) {
    await s.pay(title, alice, { ...byHand, ...fields }, { view: outcomes });
    await s.take(`events of ${title}`, events, { seconds: 0.3, view: htlcEvents });
  }
  events.close();
}

export async function amp(s: Story): Promise<void> {
  const invoice = await s.invoice("amp", carol, { value: 2000, is_amp: true });
  const all = await s.subscribe(carol, "/v1/invoices/subscribe");
  const single = await s.subscribe(carol, `/v2/invoices/subscribe/${url64(invoice.hash)}`);
  const first = await s.pay(
    "in parts",
    alice,
    { payment_request: invoice.request, amp: true, max_shard_size_msat: 1_000_000 },
    { view: outcomes },
  );
  const second = await s.pay(
    "again",
    alice,
    { payment_request: invoice.request, amp: true },
    { view: outcomes },
  );
  const [setId] = [first, second].map((payment, index) =>
    s.name(`set:${index}`, text(payment, "payment_hash")),
  );
  const summary = (lines: readonly unknown[]) =>
    lines.map((line) => [
      ...["state", "settle_index", "amt_paid_sat"].map((key) => at(line, `result.${key}`)),
      list(line, "result.htlcs").length,
    ]);
  await s.take("stream of all", all, { count: 2, view: summary, close: true });
  await s.take("single stream", single, { seconds: 1, view: summary, close: true });
  const ignore = ["htlc_index"];
  await s.get("by set", carol, "/v2/invoices/lookup", {
    query: { set_id: url64(setId ?? ""), lookup_modifier: "HTLC_SET_ONLY" },
    ignore,
  });
  await s.get("without htlcs", carol, "/v2/invoices/lookup", {
    query: { payment_addr: url64(invoice.addr), lookup_modifier: "HTLC_SET_BLANK" },
  });
  await s.get("still pending", carol, "/v1/invoices", {
    query: { pending_only: true, reversed: true, num_max_invoices: 1 },
    only: ["invoices.0.is_amp", "invoices.0.state"],
  });
  await s.streamed("track by set", alice, "GET", `/v2/router/track/${url64(setId ?? "")}`, {
    view: outcomes,
  });
  await s.post("cancel after payments", carol, "/v2/invoices/cancel", {
    payment_hash: b64(invoice.hash),
  });
  await s.get("after the cancellation", carol, `/v1/invoice/${invoice.hash}`, {
    only: ["state", "amt_paid_sat"],
  });
}

export async function blinded(s: Story, v: Shared): Promise<void> {
  const add = async (
    title: string,
    node: typeof bob | typeof carol,
    blinded_path_config?: Fields,
  ) => {
    const invoice = await s.invoice(
      title,
      node,
      { value: 100_000, is_blinded: true, blinded_path_config },
      title,
    );
    if (invoice.request !== "")
      await s.get(`decode ${title}`, alice, `/v1/payreq/${invoice.request}`, {
        only: ["blinded_paths"],
        ignore: ["encrypted_data"],
      });
    return invoice;
  };
  const usual = await add("default", carol);
  await add("no real hops", bob, { min_num_real_hops: 0, num_hops: 0 });
  await add("omitted", carol, { node_omission_list: [b64(s.key.bob)] });
  await add("given channel", carol, { incoming_channel_list: [v.bc.id], num_hops: 1 });
  await add("unknown channel", carol, { incoming_channel_list: ["12345"] });
  await add("too many real hops", carol, { min_num_real_hops: 3 });
  await s.pay("pay", alice, { payment_request: usual.request }, { ignore: ["encrypted_data"] });
  await s.get("at the payee", carol, `/v1/invoice/${usual.hash}`, { ignore: ["htlc_index"] });
  const own = await s.invoice("introduction", carol, { value: 1000, is_blinded: true });
  await s.pay(
    "from the introduction node",
    bob,
    { payment_request: own.request },
    { view: outcomes },
  );
  const paths = at(await s.ask(alice, "GET", `/v1/payreq/${own.request}`), "blinded_paths");
  await s.post(
    "query with a target",
    alice,
    `/v1/graph/routes/${s.key.bob}/1000`,
    { blinded_payment_paths: paths },
    { ignore: ["message"] },
  );
  await s.ask(carol, "POST", "/v2/invoices/cancel", { payment_hash: b64(own.hash) });
  await s.pay("canceled", alice, { payment_request: own.request }, { view: outcomes });
  await resetMissionControl(s);
}
