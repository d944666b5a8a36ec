import { openChannel, outcomes, resetMissionControl } from "../network/shared.ts";
import type { Story } from "../story.ts";
import { alice, at, b64, bob, carol, type Fields, list, text, url64 } from "../values.ts";
import { type Shared, startPayment } from "./shared.ts";

export async function setup(s: Story, v: Shared): Promise<void> {
  await s.fund(alice, 5_000_000);
  await s.fund(bob, 2_000_000);
  await s.fund(bob, 2_000_000);
  for (const node of [alice, carol])
    await s.ask(node, "POST", "/v1/peers", { addr: { pubkey: s.key.bob, host: s.host.bob } });
  await s.untilPeers(bob, 2);
  v.ab = await openChannel(s, "ab", [alice, bob], { local_funding_amount: 2_000_000 });
  v.bc = await openChannel(s, "bc", [bob, carol], { local_funding_amount: 600_000 });
  const invoice = await s.invoice("young", bob, { value: 1000 });
  await s.pay("by hand over a young channel", alice, {
    dest: b64(s.key.bob),
    amt: 1000,
    payment_hash: b64(invoice.hash),
    payment_addr: b64(invoice.addr),
  });
  await s.pay(
    "invoice over a young channel",
    alice,
    { payment_request: invoice.request },
    { view: outcomes },
  );
  await s.post("build over a young channel", alice, "/v2/router/route", {
    amt_msat: 1000,
    hop_pubkeys: [b64(s.key.bob)],
    payment_addr: b64(invoice.addr),
  });
  await s.get("alias of a young channel's peer", alice, "/v1/channels", {
    query: { peer_alias_lookup: true },
    only: ["channels.0.peer_alias"],
  });
  await s.pay("over a young far channel", alice, {
    payment_request: (await s.invoice("far", carol, { value: 1000, private: true })).request,
  });
  v.spare = await openChannel(s, "spare", [bob, carol], { local_funding_amount: 50_000 });
  await s.mine(6);
  for (const channel of [v.ab, v.bc, v.spare]) await s.untilKnown(channel, [alice, carol]);
  await s.until(
    alice,
    "/v1/graph",
    (graph) => list(graph, "nodes").filter((node) => text(node, "alias")).length === 3,
  );
  await s.get("network info", alice, "/v1/graph/info");
  await s.get("peer with a channel", alice, "/v1/peers", { ignore: ["features"] });
  await s.post("expensive spare", bob, "/v1/chanpolicy", {
    chan_point: v.spare.point,
    base_fee_msat: 3000,
    time_lock_delta: 40,
  });
  await s.untilKnown(v.spare, [alice], (policy) => at(policy, "fee_base_msat") === "3000");
  await s.get("route over parallel channels", alice, `/v1/graph/routes/${s.key.carol}/1000`, {
    query: { use_mission_control: true },
  });
  await s.get("route above the spare", alice, `/v1/graph/routes/${s.key.carol}/100000`);
  await s.post("build over parallel channels", alice, "/v2/router/route", {
    amt_msat: 1_000_000,
    hop_pubkeys: [b64(s.key.bob), b64(s.key.carol)],
  });
  await s.get(
    "probability over parallel channels",
    alice,
    `/v2/router/mc/probability/${url64(s.key.bob)}/${url64(s.key.carol)}/580000000`,
  );
  // lnd picks a random one of the channels that can carry a forward, so the spare is shut off.
  await s.ask(bob, "POST", "/v1/chanpolicy", {
    chan_point: v.spare.point,
    time_lock_delta: 40,
    min_htlc_msat: 49_000_000,
    min_htlc_msat_specified: true,
  });
  await s.untilKnown(v.spare, [alice, carol], (policy) => at(policy, "min_htlc") === "49000000");
}

export async function parts(s: Story, v: Shared): Promise<void> {
  const split = await s.invoice("split", carol, { value: 25_000 });
  await s.pay(
    "uneven parts",
    alice,
    { payment_request: split.request, max_shard_size_msat: 10_000_000 },
    { view: outcomes },
  );
  await s.get("uneven parts at the payee", carol, `/v1/invoice/${split.hash}`, {
    ignore: ["htlc_index"],
  });
  const pay = async (title: string, value: number, fields: Fields) =>
    s.pay(
      title,
      alice,
      { payment_request: (await s.invoice(title, carol, { value })).request, ...fields },
      { view: outcomes },
    );
  await pay("too many parts", 1000, { max_parts: 2000, max_shard_size_msat: 1000 });
  await pay("shard below the smallest htlc", 1, { max_shard_size_msat: 500 });
  await pay("right last hop", 1000, {
    last_hop_pubkey: b64(s.key.bob),
    outgoing_chan_ids: [v.ab.id],
  });
  await pay("short last hop", 1000, { last_hop_pubkey: b64("02") });
  await pay("first hop records", 1000, { first_hop_custom_records: { 70000: b64("01") } });
  await pay("low first hop record", 1000, { first_hop_custom_records: { 1: b64("01") } });
  await pay("hash beside invoice", 1000, { payment_hash: b64(split.hash) });
  await pay("bad hint", 1000, { route_hints: [{ hop_hints: [{ node_id: "02" }] }] });
  await pay("negative cltv limit", 1000, { cltv_limit: -1 });
  const own = await s.invoice("own", alice, { value: 100 });
  await s.pay(
    "to oneself over one channel",
    alice,
    { payment_request: own.request, allow_self_payment: true },
    { view: outcomes },
  );
  await resetMissionControl(s);
  const failed = await s.invoice("retried", carol, { value: 1000 });
  const byHand = {
    dest: b64(s.key.carol),
    amt: 1000,
    payment_hash: b64(failed.hash),
    payment_addr: b64(failed.addr),
  };
  await s.pay(
    "updates of a refused payment",
    alice,
    { ...byHand, amt: 999 },
    { updates: true, view: outcomes },
  );
  await s.pay(
    "updates without a route",
    alice,
    { ...byHand, fee_limit_sat: 0 },
    { updates: true, view: outcomes },
  );
  await s.pay(
    "features without their dependency",
    alice,
    { ...byHand, dest_features: ["MPP_OPT"] },
    { view: outcomes },
  );
  await s.pay(
    "features without an address",
    alice,
    { ...byHand, dest_features: ["TLV_ONION_OPT"] },
    { view: outcomes },
  );
  await s.pay(
    "negative final delta",
    alice,
    { ...byHand, final_cltv_delta: -1 },
    { view: outcomes },
  );
  await resetMissionControl(s);
  await s.pay("short address", alice, { ...byHand, payment_addr: b64("01") }, { view: outcomes });
  await s.pay("the same hash succeeds", alice, byHand, { view: outcomes });
  await s.delete(
    "delete attempts of one payment",
    alice,
    `/v1/payment?failed_htlcs_only=true&payment_hash=${encodeURIComponent(url64(failed.hash))}`,
  );
  await s.delete(
    "delete a paid payment",
    alice,
    `/v1/payment?payment_hash=${encodeURIComponent(url64(failed.hash))}`,
  );
  await s.pay("pay again after deletion", alice, byHand, { view: outcomes });
}

export async function balances(s: Story, v: Shared): Promise<void> {
  const largest = async (from: typeof alice | typeof bob, to: string, channel: string) => {
    let [low, high] = [0, 2_000_000];
    while (high - low > 1) {
      const amount = Math.floor((low + high) / 2);
      const reply = await s.ask(
        from,
        "GET",
        `/v1/graph/routes/${to}/${amount}?outgoing_chan_ids=${channel}`,
      );
      if (list(reply, "routes").length > 0) low = amount;
      else high = amount;
    }
    return low;
  };
  await resetMissionControl(s);
  await s.get("channel before", alice, "/v1/channels", {
    only: ["channels.0.local_balance", "channels.0.remote_balance"],
  });
  await s.get(
    "largest route of the fundee",
    bob,
    `/v1/graph/routes/${s.key.alice}/${await largest(bob, s.key.alice, v.ab.id)}`,
    { only: ["routes.0.total_amt"] },
  );
  const held = await s.hold("locked", bob, { value: 100_000 });
  const payment = startPayment(s, { payment_request: held.request });
  await s.settleHtlcs(2);
  await s.get(
    "largest route with an htlc",
    alice,
    `/v1/graph/routes/${s.key.bob}/${await largest(alice, s.key.bob, v.ab.id)}`,
    { only: ["routes.0.total_amt"] },
  );
  await s.ask(bob, "POST", "/v2/invoices/cancel", { payment_hash: b64(held.hash) });
  await s.take("canceled", payment, { view: outcomes });
  await s.settleHtlcs();
  const amount = await largest(alice, s.key.bob, v.ab.id);
  await s.get("largest route of the funder", alice, `/v1/graph/routes/${s.key.bob}/${amount}`, {
    only: ["routes.0.total_amt"],
  });
  await s.pay(
    "all that can be sent",
    alice,
    { payment_request: (await s.invoice("all", bob, { value: amount })).request },
    { view: outcomes },
  );
  await s.pay(
    "a little more",
    alice,
    { payment_request: (await s.invoice("more", bob, { value: 5 })).request },
    { view: outcomes },
  );
  await s.get(
    "largest route to a drained funder",
    bob,
    `/v1/graph/routes/${s.key.alice}/${await largest(bob, s.key.alice, v.ab.id)}`,
    { only: ["routes.0.total_amt"] },
  );
}
