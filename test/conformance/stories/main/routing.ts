import type { Story } from "../story.ts";
import {
  alice,
  at,
  b64,
  bob,
  carol,
  type Fields,
  keysendRecord,
  list,
  text64,
  unknownHash,
  url64,
} from "../values.ts";
import type { Shared } from "./shared.ts";

export async function spontaneous(s: Story, v: Shared): Promise<void> {
  const keysend = async (
    title: string,
    name: string,
    { records, ...fields }: Fields & { records?: Fields } = {},
  ) => {
    const { preimage, hash } = s.secret(name);
    await s.pay(title, alice, {
      dest: b64(s.key.carol),
      amt: 1234,
      payment_hash: b64(hash),
      dest_custom_records: { [keysendRecord]: b64(preimage), ...records },
      ...fields,
    });
    return hash;
  };
  const sent = await keysend("keysend", "keysend", { records: { "34349334": text64("hello") } });
  await s.get("keysend at the payee", carol, `/v1/invoice/${sent}`);
  await keysend("keysend twice", "keysend");
  await keysend("keysend with wrong preimage", "keysend-wrong", {
    records: { [keysendRecord]: b64(unknownHash) },
  });
  await keysend("keysend without hash", "keysend-bare", { payment_hash: undefined });
  await keysend("keysend to oneself", "keysend-self", { dest: b64(s.key.alice) });
  await keysend("keysend too large for the onion", "keysend-big", {
    records: { "70001": text64("x".repeat(1400)) },
  });
  await s.pay("amp invoice without the flag", alice, { payment_request: v.amp.request });
  await s.pay("amp invoice", alice, { payment_request: v.amp.request, amp: true });
  await s.pay("amp invoice again", alice, { payment_request: v.amp.request, amp: true });
  await s.get("amp at the payee", carol, `/v1/invoice/${v.amp.hash}`, {
    ignore: ["amp_invoice_state"],
  });
  await s.pay("amp without invoice", alice, { dest: b64(s.key.carol), amt: 777, amp: true });
  await s.get("spontaneous amp at the payee", carol, "/v1/invoices", {
    query: { reversed: "true", num_max_invoices: 1 },
  });
  const routed = await s.invoice("routed", carol, { value: 6000 });
  const route = at(
    await s.ask(alice, "POST", "/v2/router/route", {
      amt_msat: 6_000_000,
      final_cltv_delta: 90,
      hop_pubkeys: [b64(s.key.bob), b64(s.key.carol)],
      payment_addr: b64(routed.addr),
    }),
    "route",
  ) as Fields;
  const send = async (title: string, changes: Fields = {}, hash = routed.hash) => {
    await s.post(title, alice, "/v2/router/route/send", {
      payment_hash: b64(hash),
      route: { ...route, ...changes },
    });
    await s.settleHtlcs();
  };
  await s.post("route missing", alice, "/v2/router/route/send", { payment_hash: b64(routed.hash) });
  await send("route as a probe", {}, s.secret("probe").hash);
  await send("route without fee", { total_amt_msat: "6000000", total_amt: "6000" });
  await send("route with short time lock", {
    total_time_lock: Number(route["total_time_lock"]) - 20,
  });
  await send("route over unknown channel", {
    hops: [at(route, "hops.0"), { ...(at(route, "hops.1") as Fields), chan_id: "12345" }],
  });
  await send("route");
  await send("route twice");
  await s.post("reset mission control", alice, "/v2/router/mc/reset", {});
  await s.get("mission control after reset", alice, "/v2/router/mc");
  const blinded = await s.invoice(
    "blinded",
    carol,
    { value: 4000, is_blinded: true, blinded_path_config: { min_num_real_hops: 1, num_hops: 1 } },
    "add blinded",
  );
  await s.get("decode blinded", alice, `/v1/payreq/${blinded.request}`, {
    ignore: ["encrypted_data"],
  });
  await s.pay(
    "blinded",
    alice,
    { payment_request: blinded.request },
    {
      view: (lines) =>
        lines.map((line) => [
          at(line, "result.status"),
          at(line, "result.fee_msat"),
          at(line, "result.htlcs.0.route.total_time_lock"),
        ]),
    },
  );
}

export async function history(s: Story, v: Shared): Promise<void> {
  await s.post(
    "forwards",
    bob,
    "/v1/switch",
    { num_max_events: 3 },
    { ignore: ["incoming_htlc_id", "outgoing_htlc_id"] },
  );
  await s.post(
    "forwards with aliases",
    bob,
    "/v1/switch",
    { num_max_events: 1, index_offset: 1, peer_alias_lookup: true },
    { only: ["forwarding_events.0.peer_alias_out", "last_offset_index"] },
  );
  await s.post("all forwards", bob, "/v1/switch", {}, { only: ["last_offset_index"] });
  await s.post("forwards of none", alice, "/v1/switch", {});
  await s.post("forwards with dates crossed", bob, "/v1/switch", {
    start_time: 2000,
    end_time: 1000,
  });
  await s.get("fees earned", bob, "/v1/fees", {
    only: ["day_fee_sum", "week_fee_sum", "month_fee_sum"],
  });
  await s.get("channels of bob", bob, "/v1/channels");
  await s.get("peer with totals", alice, "/v1/peers", {
    only: ["peers.0.sat_sent", "peers.0.sat_recv"],
  });
  await s.get("first payments", alice, "/v1/payments", { query: { max_payments: 2 } });
  await s.get("first payments with failed", alice, "/v1/payments", {
    query: { max_payments: 1, include_incomplete: "true", count_total_payments: "true" },
  });
  await s.get("last payment", alice, "/v1/payments", {
    query: { max_payments: 1, reversed: "true" },
    only: ["payments.0.value_sat", "payments.0.status"],
  });
  await s.get("payments without hops", alice, "/v1/payments", {
    query: { max_payments: 1, omit_hops: "true" },
  });
  await s.get("payments beyond the end", alice, "/v1/payments", { query: { index_offset: 9999 } });
  await s.streamed("track failed", alice, "GET", `/v2/router/track/${url64(v.cancelled.hash)}`);
  await s.streamed(
    "invoices since a settle index",
    carol,
    "GET",
    "/v1/invoices/subscribe?settle_index=1",
    {
      count: 99,
      seconds: 2,
      view: (lines) =>
        lines.map((line) => [at(line, "result.settle_index"), at(line, "result.amt_paid_sat")]),
    },
  );
  await s.delete(
    "delete payment",
    alice,
    `/v1/payment?payment_hash=${encodeURIComponent(url64(v.cancelled.hash))}`,
  );
  await s.delete(
    "delete unknown payment",
    alice,
    `/v1/payment?payment_hash=${encodeURIComponent(url64(unknownHash))}`,
  );
  await s.delete("delete all without choice", alice, "/v1/payments");
  await s.delete("delete failed", alice, "/v1/payments?failed_payments_only=true");
  await s.delete(
    "delete cancelled invoice",
    carol,
    `/v1/invoices?invoice_hash=${v.cancelled.hash}`,
  );
}

export async function triangle(s: Story, v: Shared): Promise<void> {
  await s.ask(alice, "POST", "/v1/peers", { addr: { pubkey: s.key.carol, host: s.host.carol } });
  await s.untilPeers(carol, 2);
  await s.pause(1);
  const acceptor = await s.websocket(carol, "/v1/channels/acceptor");
  const order = {
    node_pubkey: b64(s.key.carol),
    local_funding_amount: 300_000,
    push_sat: 50_000,
    private: true,
    sat_per_vbyte: 2,
    base_fee: 0,
    use_base_fee: true,
  };
  const refused = s.open(alice, "POST", "/v1/channels/stream", order);
  const asked = await s.take("acceptor is asked", acceptor, { count: 1 });
  acceptor.send({
    pending_chan_id: at(asked, "0.result.pending_chan_id"),
    accept: false,
    error: "not today",
  });
  await s.take("opener is refused", refused);
  acceptor.close();
  await s.pause(1.5);
  v.ac = s.point("ac", await s.post("open private", alice, "/v1/channels", order));
  await s.mine(1);
  await s.untilActive(v.ac, [alice, carol]);
  await s.untilKnown(v.ac, [alice, carol]);
  await s.get("private channel", carol, "/v1/channels", { query: { private_only: "true" } });
  await s.get("private edge elsewhere", bob, `/v1/graph/edge/${v.ac.id}`);
  await s.get("private edge at its end", alice, `/v1/graph/edge/${v.ac.id}`);
  const hinted = await s.invoice("hinted", carol, { value: 1000, private: true });
  await s.get("hint in invoice", bob, `/v1/payreq/${hinted.request}`, { only: ["route_hints"] });
  await s.get(
    "hint above inbound",
    bob,
    `/v1/payreq/${(await s.invoice("unhinted", carol, { value: 280_000, private: true })).request}`,
    { only: ["route_hints"] },
  );
  const circle = await s.invoice("circle", alice, { value: 15_000 });
  await s.pay("circle", alice, {
    payment_request: circle.request,
    allow_self_payment: true,
    outgoing_chan_ids: [v.ab.id],
    last_hop_pubkey: b64(s.key.carol),
  });
  const parts = await s.invoice("parts", carol, { value: 400_000 });
  await s.pay(
    "in parts",
    alice,
    { payment_request: parts.request, max_shard_size_msat: 200_000_000 },
    {
      view: (lines) =>
        lines.map((line) => [
          at(line, "result.status"),
          at(line, "result.fee_msat"),
          list(line, "result.htlcs")
            .filter((htlc) => at(htlc, "status") === "SUCCEEDED")
            .map((htlc) => list(htlc, "route.hops").length)
            .sort(),
        ]),
    },
  );
  await s.get("parts at the payee", carol, `/v1/invoice/${parts.hash}`, {
    only: ["state", "amt_paid_sat", "htlcs.0.mpp_total_amt_msat", "htlcs.1.amt_msat"],
  });
  await s.post("disable", bob, "/v2/router/updatechanstatus", {
    chan_point: v.bc.point,
    action: "DISABLE",
  });
  await s.untilKnown(v.bc, [alice], (policy) => at(policy, "disabled") === true);
  await s.get("route over disabled", alice, `/v1/graph/routes/${s.key.carol}/70000`);
  await s.post("enable", bob, "/v2/router/updatechanstatus", {
    chan_point: v.bc.point,
    action: "ENABLE",
  });
  await s.post("disable unknown", bob, "/v2/router/updatechanstatus", {
    chan_point: { funding_txid_str: unknownHash },
    action: "DISABLE",
  });
}
