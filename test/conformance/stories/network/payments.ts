import * as lnd from "@leaderlab/proto/lnd";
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
  stranger,
  text,
  unknownHash,
  url64,
} from "../values.ts";
import { outcomes, resetMissionControl, type Shared } from "./shared.ts";

export async function limits(s: Story, v: Shared): Promise<void> {
  const pay = async (title: string, value: number, fields: Fields = {}) => {
    const { request } = await s.invoice(title, carol, { value, private: true });
    await s.pay(title, alice, { payment_request: request, ...fields }, { view: outcomes });
  };
  await pay("fee limit that just fits", 10_000, { fee_limit_sat: undefined, fee_limit_msat: 1010 });
  await pay("fee limit one short", 10_000, { fee_limit_sat: undefined, fee_limit_msat: 1009 });
  await pay("cltv limit that just fits", 1000, { cltv_limit: 163 });
  await pay("cltv limit one short", 1000, { cltv_limit: 162 });
  await pay("in three parts", 30_000, { max_shard_size_msat: 10_000_000 });
  await pay("parts too small", 30_000, { max_shard_size_msat: 1_000_000 });
  await pay("above the far balance", 380_000, { max_parts: 1 });
  await s.get("mission control after a lack of balance", alice, "/v2/router/mc");
  await pay("above the far balance again", 380_000, { max_parts: 1 });
  await pay("smaller after a failure", 1000);
  await resetMissionControl(s);
  await s.get(
    "probability",
    alice,
    `/v2/router/mc/probability/${url64(s.key.bob)}/${url64(s.key.carol)}/1000`,
  );
  await s.get("route with a percent limit", alice, `/v1/graph/routes/${s.key.bob}/1000`, {
    query: { "fee_limit.percent": 1, use_mission_control: true },
  });
  await s.get(
    "route with time preference out of range",
    alice,
    `/v1/graph/routes/${s.key.bob}/1000`,
    { query: { time_pref: 2 } },
  );
  await s.get("route above the balance", alice, `/v1/graph/routes/${s.key.bob}/5000000`);
  await s.get("route with a short key", alice, "/v1/graph/routes/02ab/1000");
  await s.post("policy with inbound discount", bob, "/v1/chanpolicy", {
    chan_point: v.ab.point,
    base_fee_msat: 1000,
    fee_rate_ppm: 1,
    time_lock_delta: 80,
    inbound_fee: { base_fee_msat: -400, fee_rate_ppm: -1 },
  });
  await s.untilKnown(v.ab, [alice], (policy) => at(policy, "inbound_fee_base_msat") === -400);
  await s.get("edge with inbound discount", alice, `/v1/graph/edge/${v.ab.id}`);
  await pay("with inbound discount", 2000);
  const { preimage, hash } = s.secret("keysend");
  await s.pay("keysend that is not accepted", alice, {
    dest: b64(s.key.bob),
    amt: 10,
    payment_hash: b64(hash),
    dest_custom_records: { [keysendRecord]: b64(preimage) },
  });
  await s.pay(
    "amp that is not accepted",
    alice,
    { dest: b64(s.key.bob), amt: 10, amp: true },
    { view: outcomes },
  );
}

export async function routes(s: Story): Promise<void> {
  const invoice = await s.invoice("parts", bob, { value: 3000 });
  const build = async (amt_msat: number) => {
    const request = { amt_msat, hop_pubkeys: [b64(s.key.bob)], payment_addr: b64(invoice.addr) };
    return at(await s.ask(alice, "POST", "/v2/router/route", request), "route") as Fields;
  };
  const route = await build(1_500_000);
  const withHop = (changes: Fields) => ({
    ...route,
    hops: [{ ...(at(route, "hops.0") as Fields), ...changes }],
  });
  const send = async (title: string, sent: Fields) => {
    const { hash } = s.secret(title);
    await s.post(title, alice, "/v2/router/route/send", { payment_hash: b64(hash), route: sent });
    await s.settleHtlcs();
    await s.streamed(`payment after ${title}`, alice, "GET", `/v2/router/track/${url64(hash)}`, {
      view: outcomes,
      seconds: 2,
    });
  };
  await send("no hops", { ...route, hops: [] });
  await send("unknown first channel", withHop({ chan_id: "12345" }));
  await send("wrong node", withHop({ pub_key: s.key.carol }));
  await send("less than the onion says", { ...route, total_amt_msat: "1400000" });
  await send("earlier than the onion says", {
    ...route,
    total_time_lock: Number(route["total_time_lock"]) - 1,
  });
  await send("above the balance", { ...route, total_amt_msat: "980000000" });
  await send("expired", { ...withHop({ expiry: s.height }), total_time_lock: s.height });
  await s.get("mission control after bad routes", alice, "/v2/router/mc");
  await resetMissionControl(s);
  const part = {
    payment_hash: b64(invoice.hash),
    route: withHop({ mpp_record: { payment_addr: b64(invoice.addr), total_amt_msat: 3_000_000 } }),
  };
  const first = s.open(alice, "POST", "/v2/router/route/send", part);
  await s.settleHtlcs(2);
  await s.get("invoice with one part", bob, `/v1/invoice/${invoice.hash}`);
  await s.post("second part", alice, "/v2/router/route/send", part);
  await s.take("first part", first);
  await s.settleHtlcs();
  await s.get("invoice with both parts", bob, `/v1/invoice/${invoice.hash}`);
  await s.post("build above the balance", alice, "/v2/router/route", {
    amt_msat: 980_000_000,
    hop_pubkeys: [b64(s.key.bob)],
  });
  await s.post("build to a stranger", alice, "/v2/router/route", {
    amt_msat: 1000,
    hop_pubkeys: [b64(s.key.bob), b64(stranger)],
  });
}

export async function lists(s: Story): Promise<void> {
  const page = [
    "first_index_offset",
    "last_index_offset",
    "total_num_payments",
    "payments.0.value_sat",
    "payments.1.value_sat",
    "payments.0.status",
  ];
  const payments = (title: string, query: Fields) =>
    s.get(title, alice, "/v1/payments", { query, only: page });
  await payments("payments", { max_payments: 2, count_total_payments: true });
  await payments("payments from an offset", {
    max_payments: 2,
    index_offset: 4,
    include_incomplete: true,
  });
  await payments("payments reversed", { max_payments: 2, reversed: true });
  await payments("payments reversed from an offset", {
    max_payments: 2,
    reversed: true,
    index_offset: 3,
  });
  await payments("payments reversed from beyond the end", {
    max_payments: 2,
    reversed: true,
    index_offset: 999,
  });
  await payments("payments of the past", { creation_date_end: 1000 });
  const retried = await s.ask(alice, "GET", "/v1/payments");
  await s.get("attempts that are kept", alice, "/v1/payments", {
    only: list(retried, "payments")
      .slice(0, 4)
      .map((_, index) => `payments.${index}.htlcs.1.status`),
  });
  const invoices = (title: string, query: Fields) =>
    s.get(title, carol, "/v1/invoices", {
      query,
      only: ["first_index_offset", "last_index_offset"],
    });
  await invoices("invoices reversed from an offset", {
    reversed: true,
    index_offset: 4,
    num_max_invoices: 2,
  });
  await invoices("invoices reversed from the first", { reversed: true, index_offset: 1 });
  await invoices("invoices reversed from beyond the end", {
    reversed: true,
    index_offset: 999,
    num_max_invoices: 2,
  });
  await s.post("forwards beyond the end", bob, "/v1/switch", { index_offset: 999 });
  await s.post("forwards of an unknown channel", bob, "/v1/switch", { incoming_chan_ids: ["1"] });
  const invoice = await s.invoice("deleted", carol, { value: 7 });
  const remove = (title: string, hash: string) =>
    s.delete(title, carol, `/v1/invoices?invoice_hash=${hash}`);
  await remove("delete open invoice", invoice.hash);
  await remove("delete without hash", "");
  await remove("delete with short hash", "abcd");
  await remove("delete with bad hex", "z".repeat(64));
  await remove("delete unknown invoice", unknownHash);
  await s.ask(carol, "POST", "/v2/invoices/cancel", { payment_hash: b64(invoice.hash) });
  await remove("delete canceled invoice", invoice.hash);
  await s.get("deleted invoice", carol, `/v1/invoice/${invoice.hash}`);
  await s.get("deleted invoice by address", carol, "/v2/invoices/lookup", {
    query: { payment_addr: url64(invoice.addr) },
  });
  await s.post("same preimage after deletion", carol, "/v1/invoices", {
    r_preimage: b64(invoice.preimage),
  });
  await s.delete("delete failed attempts", alice, "/v1/payments?failed_htlcs_only=true");
  await s.delete("delete failed payments", alice, "/v1/payments?failed_payments_only=true");
}

export async function grpc(s: Story): Promise<void> {
  const [ln, router] = [lnd.lightning.methods, lnd.router.methods];
  const bytes = (hex: string) => Buffer.from(hex, "hex");
  const { request, hash } = await s.invoice("grpc", bob, { value: 900, memo: "over gRPC" });
  await s.grpc("decode", alice, ln.DecodePayReq, { pay_req: request });
  await s.grpc("decode nothing", alice, ln.DecodePayReq, {});
  await s.grpc("pay", alice, router.SendPaymentV2, { payment_request: request });
  await s.settleHtlcs();
  await s.grpc("pay twice", alice, router.SendPaymentV2, { payment_request: request });
  await s.grpc("lookup", bob, ln.LookupInvoice, { r_hash: bytes(hash) });
  await s.grpc("lookup nothing", bob, ln.LookupInvoice, {});
  await s.grpc("track nothing", alice, router.TrackPaymentV2, {});
  await s.grpc("routes of nothing", alice, ln.QueryRoutes, {});
  await s.grpc("node of nothing", alice, ln.GetNodeInfo, {});
  await s.grpc("connect to nothing", alice, ln.ConnectPeer, { addr: {} });
  await s.grpc("disconnect nothing", alice, ln.DisconnectPeer, {});
  await s.grpc("delete nothing", alice, ln.DeletePayment, {});
  await s.grpc("verify nothing", alice, ln.VerifyMessage, {});
  await s.grpc("verify without signature", alice, ln.VerifyMessage, { msg: bytes("01") });
  await s.grpc("probability of nothing", alice, router.QueryProbability, {});
  await s.grpc("settle nothing", bob, lnd.invoices.methods.SettleInvoice, {});
  await s.grpc("policy with an empty point", bob, ln.UpdateChannelPolicy, {
    chan_point: {},
    time_lock_delta: 80,
  });
  await s.grpc("announce nothing", bob, lnd.peers.methods.UpdateNodeAnnouncement, {});
  await s.grpc("announce an alias", bob, lnd.peers.methods.UpdateNodeAnnouncement, {
    alias: "robert",
  });
  await s.until(
    alice,
    `/v1/graph/node/${s.key.bob}`,
    (info) => text(info, "node.alias") === "robert",
  );
  await s.grpc(
    "node with a new alias",
    alice,
    ln.GetNodeInfo,
    { pub_key: s.key.bob },
    { ignore: ["features"] },
  );
}
