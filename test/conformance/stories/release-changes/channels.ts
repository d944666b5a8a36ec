import { pick } from "../bug-reports/shared.ts";
import type { Line } from "../chain/line-network.ts";
import type { Story } from "../story.ts";
import { alice, at, b64, bob, carol, type Fields, list, stranger, text } from "../values.ts";

/** UpdateChannelPolicy with and without `partial_update`. */
export async function policies(s: Story, { ab }: Line): Promise<void> {
  const getOwn = (edge: unknown) =>
    at(edge, at(edge, "node1_pub") === s.key.alice ? "node1_policy" : "node2_policy");
  const update = async (title: string, fields: Fields) => {
    await s.post(title, alice, "/v1/chanpolicy", { ...fields, chan_point: ab.point });
    await s.get(`${title}: policy`, alice, `/v1/graph/edge/${ab.id}`, {
      view: (edge) => pick(getOwn(edge), "fee_base_msat fee_rate_milli_msat time_lock_delta"),
    });
  };
  await update("full", { base_fee_msat: 700, fee_rate_ppm: 300, time_lock_delta: 90 });
  await update("rate only", { partial_update: { fee_rate: true }, fee_rate_ppm: 500 });
  await update("delta only", { partial_update: { time_lock_delta: true }, time_lock_delta: 100 });
  await update("base fee to 0", { partial_update: { base_fee_msat: true } });
  await update("delta to 0", { partial_update: { time_lock_delta: true } });
  await update("nothing", { partial_update: {} });
  for (const name of ["base_fee_msat", "fee_rate_ppm", "time_lock_delta"])
    await update(`unmarked ${name}`, { partial_update: {}, [name]: 50 });
  await update("without partial_update", { time_lock_delta: 100 });
}

/** Routes from another node, and estimates over given channels. */
export async function routes(s: Story, { ab, bc }: Line): Promise<void> {
  const build = (title: string, fields: Fields) =>
    s.post(title, alice, "/v2/router/route", { ...fields, amt_msat: 5_000_000 });
  const [viaBob, toCarol] = [[b64(s.key.bob), b64(s.key.carol)], [b64(s.key.carol)]];
  const own = await build("own route", { hop_pubkeys: viaBob });
  await build("from bob", { source_pub_key: b64(s.key.bob), hop_pubkeys: toCarol });
  await build("from a stranger", { source_pub_key: b64(stranger), hop_pubkeys: toCarol });
  await build("from a short key", { source_pub_key: b64("02"), hop_pubkeys: toCarol });
  await s.get("query from bob", alice, `/v1/graph/routes/${s.key.carol}/5000`, {
    query: { source_pub_key: s.key.bob },
  });
  const send = async (title: string, source_pub_key: string) => {
    const { source_pub_key: _own, ...route } = at(own, "route") as Fields;
    const body = { route: { source_pub_key, ...route }, payment_hash: b64(s.secret(title).hash) };
    await s.post(title, alice, "/v2/router/route/send", body, {
      only: ["status", "route.source_pub_key", "failure.code"],
    });
    await s.settleHtlcs();
  };
  await send("send from an invalid source", "02");
  await send("send from another source", s.key.carol);
  const { request } = await s.invoice("estimated", carol, { value: 5000 });
  for (const channel of [ab, bc]) {
    const estimate = (title: string, fields: Fields) =>
      s.post(`${title} over ${channel.name}`, alice, "/v2/router/route/estimatefee", {
        outgoing_chan_ids: [channel.id],
        ...fields,
      });
    await estimate("estimate", { dest: b64(s.key.carol), amt_sat: 5000 });
    await estimate("probe", { payment_request: request });
    await s.settleHtlcs();
  }
}

/** An AMP set whose shares don't give its hash. */
export async function brokenAmpSet(s: Story): Promise<void> {
  const invoice = await s.invoice("tips", bob, { is_amp: true });
  const order = { amt_msat: 2_000_000, hop_pubkeys: [b64(s.key.bob)] };
  const route = at(await s.ask(alice, "POST", "/v2/router/route", order), "route") as Fields;
  const { preimage, hash } = s.secret("share");
  const hop = {
    ...(at(route, "hops.0") as Fields),
    mpp_record: { payment_addr: b64(invoice.addr), total_amt_msat: order.amt_msat },
    amp_record: { root_share: b64(preimage), set_id: b64(s.secret("set").hash) },
  };
  const body = { payment_hash: b64(hash), route: { ...route, hops: [hop] } };
  await s.post("send", alice, "/v2/router/route/send", body, { only: ["status", "failure.code"] });
  await s.settleHtlcs();
  await s.get("invoice", bob, `/v1/invoice/${invoice.hash}`, {
    view: (reply) => [at(reply, "state"), list(reply, "htlcs").map((htlc) => text(htlc, "state"))],
  });
}

/** The commitment types and fee rates with which a channel can be opened and closed. */
export async function opening(s: Story, { ab }: Line): Promise<void> {
  for (let coin = 0; coin < 4; coin++) await s.fund(alice, 3_000_000 + coin);
  const order = { node_pubkey: b64(s.key.bob), local_funding_amount: 2_000_000 };
  const open = async (title: string, path: string, body: Fields) => {
    await s.post(title, alice, path, body, { only: [] });
    await s.mine(1);
  };
  await open("sat_per_byte", "/v1/channels", { ...order, sat_per_byte: 3 });
  await open("1,001 sat/vbyte", "/v1/channels", { ...order, sat_per_vbyte: 1001 });
  for (const commitment_type of ["LEGACY", "STATIC_REMOTE_KEY"]) {
    await open(commitment_type, "/v1/channels", { ...order, commitment_type });
    await open(`${commitment_type} in a batch`, "/v1/channels/batch", {
      channels: [{ ...order, commitment_type }],
      sat_per_vbyte: 2,
    });
  }
  await s.streamed("stream with sat_per_byte", alice, "POST", "/v1/channels/stream", {
    body: { ...order, local_funding_amount: 1, sat_per_byte: 3 },
  });
  const close = `/v1/channels/${ab.path}?sat_per_byte=3`;
  await s.streamed("force close with sat_per_byte", alice, "DELETE", `${close}&force=true`);
  await s.streamed("close with sat_per_byte", alice, "DELETE", close, { count: 1 });
}
