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
  mainnetAddress,
  sha256,
  text,
  unknownHash,
  url64,
} from "../values.ts";
import type { Shared } from "./shared.ts";

export async function invoices(s: Story, v: Shared): Promise<void> {
  v.invoices = await s.subscribe(carol, "/v1/invoices/subscribe");
  v.plain = await s.invoice("plain", carol, { value: 10_000, memo: "coffee" }, "add");
  await s.take("new invoice is streamed", v.invoices, { count: 1 });
  v.open = await s.invoice("open", carol, { memo: "tip" }, "add without amount");
  v.brief = await s.invoice(
    "brief",
    carol,
    { value: 100, expiry: 1 },
    "add with expiry of a second",
  );
  v.rich = await s.invoice(
    "rich",
    carol,
    {
      value_msat: 1500,
      description_hash: b64(sha256("00")),
      expiry: 600,
      cltv_expiry: 144,
      fallback_addr: foreignAddress,
      r_preimage: b64(s.secret("rich").preimage),
    },
    "add with many fields",
  );
  v.amp = await s.invoice("amp", carol, { value: 2000, is_amp: true }, "add amp");
  v.cancelled = await s.invoice("cancelled", carol, { value: 700 });
  await s.get("lookup", carol, `/v1/invoice/${v.plain.hash}`);
  await s.get("lookup with many fields", carol, `/v1/invoice/${v.rich.hash}`);
  await s.get("lookup amp", carol, `/v1/invoice/${v.amp.hash}`);
  await s.get("lookup v2 by hash", carol, "/v2/invoices/lookup", {
    query: { payment_hash: url64(v.open.hash) },
  });
  await s.get("lookup v2 by address", carol, "/v2/invoices/lookup", {
    query: { payment_addr: url64(v.plain.addr) },
    only: ["memo", "state"],
  });
  await s.get("lookup v2 unknown", carol, "/v2/invoices/lookup", {
    query: { payment_hash: url64(unknownHash) },
  });
  await s.get("lookup v2 without key", carol, "/v2/invoices/lookup");
  await s.get("lookup v2 with hex", carol, "/v2/invoices/lookup", {
    query: { payment_hash: unknownHash },
  });
  await s.get("lookup unknown", carol, `/v1/invoice/${unknownHash}`);
  await s.get("lookup on a node without invoices", alice, `/v1/invoice/${unknownHash}`);
  await s.get("lookup bad hex", carol, "/v1/invoice/xyz");
  await s.get("lookup short", carol, "/v1/invoice/abcd");
  for (const name of ["plain", "open", "rich", "amp"] as const) {
    await s.get(`decode ${name}`, alice, `/v1/payreq/${v[name].request}`);
  }
  s.nameText("invoice:plain in capitals", v.plain.request.toUpperCase());
  s.nameText("invoice:plain cut", v.plain.request.slice(0, -10));
  await s.get("decode capitals", alice, `/v1/payreq/${v.plain.request.toUpperCase()}`, {
    only: ["num_satoshis"],
  });
  await s.get("decode with lightning prefix", alice, `/v1/payreq/lightning:${v.plain.request}`, {
    ignore: ["message"],
  });
  await s.get("decode cut", alice, `/v1/payreq/${v.plain.request.slice(0, -10)}`, {
    ignore: ["message"],
  });
  await s.get("decode nonsense", alice, "/v1/payreq/nonsense");
  await s.get("decode an address", alice, `/v1/payreq/${foreignAddress}`);
  const single = await s.subscribe(carol, `/v2/invoices/subscribe/${url64(v.cancelled.hash)}`);
  await s.post("cancel", carol, "/v2/invoices/cancel", { payment_hash: b64(v.cancelled.hash) });
  await s.take("single stream of cancelled", single, { seconds: 4, close: true });
  await s.post("cancel twice", carol, "/v2/invoices/cancel", {
    payment_hash: b64(v.cancelled.hash),
  });
  await s.post("cancel unknown", carol, "/v2/invoices/cancel", { payment_hash: b64(unknownHash) });
  await s.post("cancel without hash", carol, "/v2/invoices/cancel", {});
  await s.until(
    carol,
    `/v1/invoice/${v.brief.hash}`,
    (invoice) => text(invoice, "state") === "CANCELED",
  );
  await s.get("lookup expired", carol, `/v1/invoice/${v.brief.hash}`);
  await s.take("no cancellation in the stream of all", v.invoices, {
    count: 5,
    view: (lines) => lines.map((line) => [at(line, "result.add_index"), at(line, "result.state")]),
  });
  await s.streamed(
    "single stream with short hash",
    carol,
    "GET",
    `/v2/invoices/subscribe/${url64("0102")}`,
  );
  await s.streamed(
    "single stream of unknown",
    carol,
    "GET",
    `/v2/invoices/subscribe/${url64(unknownHash)}`,
    { seconds: 1.5 },
  );
  const page = [
    "first_index_offset",
    "last_index_offset",
    "invoices.0.add_index",
    "invoices.1.add_index",
    "invoices.2.add_index",
  ];
  await s.get(`list first page`, carol, "/v1/invoices", {
    query: { num_max_invoices: 2 },
    only: page,
  });
  await s.get(`list next page`, carol, "/v1/invoices", {
    query: { num_max_invoices: 2, index_offset: 2 },
    only: page,
  });
  await s.get(`list reversed`, carol, "/v1/invoices", {
    query: { num_max_invoices: 2, reversed: "true" },
    only: page,
  });
  await s.get(`list pending only`, carol, "/v1/invoices", {
    query: { pending_only: "true", index_offset: 2 },
    only: page,
  });
  await s.get(`list beyond the end`, carol, "/v1/invoices", {
    query: { index_offset: 99 },
    only: page,
  });
  await s.get(`list dates crossed`, carol, "/v1/invoices", {
    query: { creation_date_start: 200, creation_date_end: 100 },
    only: page,
  });
  await s.get(`list negative count`, carol, "/v1/invoices", {
    query: { num_max_invoices: -1 },
    only: page,
  });
}

export async function invoiceMistakes(s: Story, v: Shared): Promise<void> {
  const add = (title: string, body: Fields | string) =>
    s.post(title, carol, "/v1/invoices", body, { ignore: ["add_index"] });
  await add("negative", { value: -1 });
  await add("both values", { value: 1, value_msat: 1000 });
  await add("above the limit", { value: 10 ** 10 });
  await add("fraction", { value: 1.5 });
  await add("text as value", { value: "ten" });
  await add("unknown field", { amount: 5 });
  await add("camel case", { valueMsat: "5000" });
  await add("memo too long", { memo: "m ".repeat(600) });
  await add("memo too long for bolt11", { memo: "m ".repeat(350) });
  await add("short preimage", { r_preimage: b64("0102") });
  await add("preimage as hex", { r_preimage: unknownHash });
  await add("preimage twice", { r_preimage: b64(v.rich.preimage) });
  await add("short description hash", { description_hash: b64("0102") });
  await add("memo and description hash", { memo: "a", description_hash: b64(unknownHash) });
  await add("expiry above a year", { expiry: 40_000_000 });
  await add("negative expiry", { expiry: -5 });
  await add("short time lock", { cltv_expiry: 9 });
  await add("huge time lock", { cltv_expiry: 70_000 });
  await add("bad fallback", { fallback_addr: "nonsense" });
  await add("fallback of mainnet", { fallback_addr: mainnetAddress });
  await add("amp with preimage", { is_amp: true, r_preimage: b64(unknownHash) });
  await add("hint with bad key", { route_hints: [{ hop_hints: [{ node_id: "zz" }] }] });
  await add("blinded without a path", { value: 1000, is_blinded: true });
  await add("broken json", '{"value": ');
  await add("empty body", "");
}

export async function holding(s: Story, v: Shared): Promise<void> {
  const held = await s.hold("held", carol, { value: 30_000, memo: "escrow" }, "add");
  await s.get("lookup", carol, `/v1/invoice/${held.hash}`);
  await s.post("add twice", carol, "/v2/invoices/hodl", { hash: b64(held.hash), value: 1 });
  await s.post("add without hash", carol, "/v2/invoices/hodl", { value: 1 });
  await s.post("settle before payment", carol, "/v2/invoices/settle", {
    preimage: b64(held.preimage),
  });
  const single = await s.subscribe(carol, `/v2/invoices/subscribe/${url64(held.hash)}`);
  let payment = s.open(alice, "POST", "/v2/router/send", {
    payment_request: held.request,
    timeout_seconds: 15,
    fee_limit_sat: 1000,
  });
  await s.take("accepted", single, { done: hasState("ACCEPTED") });
  await s.settleHtlcs(4);
  await s.take("in flight", payment, { count: 2 });
  await s.get("htlc at the payer", alice, "/v1/channels", {
    only: [
      "channels.0.pending_htlcs",
      "channels.0.unsettled_balance",
      "channels.0.local_balance",
      "channels.0.commit_fee",
      "channels.0.commit_weight",
    ],
  });
  await s.get("htlc at the forwarder", bob, "/v1/channels", {
    query: { peer: url64(s.key.alice) },
    only: ["channels.0.pending_htlcs"],
  });
  await s.get("balance of the forwarder", bob, "/v1/balance/channels");
  await s.pay("pay again while held", alice, { payment_request: held.request });
  await s.delete(
    "delete while held",
    alice,
    `/v1/payment?payment_hash=${encodeURIComponent(url64(held.hash))}`,
  );
  await s.streamed("close while held", alice, "DELETE", `/v1/channels/${v.ab.path}`, {
    seconds: 4,
  });
  await s.post("settle with wrong preimage", carol, "/v2/invoices/settle", {
    preimage: b64(unknownHash),
  });
  await s.post("settle with short preimage", carol, "/v2/invoices/settle", { preimage: b64("01") });
  await s.post("settle", carol, "/v2/invoices/settle", { preimage: b64(held.preimage) });
  await s.take("settled", single, { seconds: 4, close: true });
  await s.take("succeeded", payment);
  await s.settleHtlcs();
  await s.post("settle twice", carol, "/v2/invoices/settle", { preimage: b64(held.preimage) });
  const refund = await s.hold("refund", carol, { value: 8000 });
  payment = s.open(alice, "POST", "/v2/router/send", {
    payment_request: refund.request,
    timeout_seconds: 15,
    fee_limit_sat: 1000,
    no_inflight_updates: true,
  });
  await s.until(
    carol,
    `/v1/invoice/${refund.hash}`,
    (invoice) => text(invoice, "state") === "ACCEPTED",
  );
  await s.settleHtlcs(4);
  await s.post("cancel while held", carol, "/v2/invoices/cancel", {
    payment_hash: b64(refund.hash),
  });
  await s.take("payer after cancel", payment);
  await s.settleHtlcs();
  await s.get("lookup after cancel", carol, `/v1/invoice/${refund.hash}`);
  await s.post("settle after cancel", carol, "/v2/invoices/settle", {
    preimage: b64(refund.preimage),
  });
  const late = await s.hold("late", bob, { value: 9000, cltv_expiry: 30 });
  payment = s.open(alice, "POST", "/v2/router/send", {
    payment_request: late.request,
    timeout_seconds: 15,
    no_inflight_updates: true,
  });
  await s.until(
    bob,
    `/v1/invoice/${late.hash}`,
    (invoice) => text(invoice, "state") === "ACCEPTED",
  );
  await s.settleHtlcs(2);
  await s.mine(14);
  await s.get("held 19 blocks before its end", bob, `/v1/invoice/${late.hash}`, {
    only: ["state"],
  });
  await s.mine(1);
  await s.pause(1);
  await s.get("held 18 blocks before its end", bob, `/v1/invoice/${late.hash}`, {
    only: ["state"],
  });
  await s.mine(6);
  await s.take("payer after blocks ended the hold", payment, { close: true });
  await s.settleHtlcs();
}

export async function intercepting(s: Story): Promise<void> {
  const client = await s.websocket(bob, "/v2/router/htlcinterceptor");
  for (const [action, more] of [
    ["RESUME", {}],
    ["FAIL", { failure_code: "TEMPORARY_CHANNEL_FAILURE" }],
  ] as const) {
    const invoice = await s.invoice(`intercept-${action}`, carol, { value: 2500 });
    const payment = s.open(alice, "POST", "/v2/router/send", {
      payment_request: invoice.request,
      timeout_seconds: 15,
      fee_limit_sat: 100,
      max_parts: 1,
      no_inflight_updates: true,
    });
    const offered = await s.take(`offered before ${action}`, client, {
      count: 1,
      ignore: ["htlc_id"],
    });
    client.send({
      incoming_circuit_key: at(offered, "0.result.incoming_circuit_key"),
      action: action,
      ...more,
    });
    await s.take(`payer after ${action}`, payment);
    await s.settleHtlcs();
  }
  client.close();
  await s.pause(1);
  await s.get("mission control", alice, "/v2/router/mc");
  await s.get("route right after a failed forward", alice, `/v1/graph/routes/${s.key.carol}/2500`, {
    query: { use_mission_control: "true" },
  });
  await s.ask(alice, "POST", "/v2/router/mc/reset", {});
}
