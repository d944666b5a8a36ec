import { b64, type Fields, type NodeName, url64 } from "../../values.ts";
import type { Sequence } from "../sequence.ts";
import { untilGossiped, untilQuiet } from "../waits.ts";
import { moments } from "./invoices.ts";
import { payNew } from "./payments.ts";

export function queryRoutes(q: Sequence) {
  const { dice, story } = q;
  const node = q.node();
  const isCircular = dice.chance(0.1);
  const target = story.key[isCircular ? node : q.other(node)];
  const sat = dice.pick([q.amount(), q.amount(), q.amount(), 260_000, 470_000, 2_000_000]);
  const feeLimits = [
    { "fee_limit.fixed": dice.pick([0, 1, 10]) },
    { "fee_limit.percent": dice.pick([0, 1, 5]) },
    { "fee_limit.fixed_msat": dice.pick([1000, 1500]) },
  ];
  return q.get("QueryRoutes", node, `/v1/graph/routes/${target}/${sat}`, {
    ...dice.some(0.3, { use_mission_control: [true], outgoing_chan_ids: [q.channel(node).id] }),
    ...dice.some(0.12, {
      final_cltv_delta: [18, 40, 144, 280],
      cltv_limit: [50, 100, 200],
      last_hop_pubkey: [url64(story.key[q.node()])],
      source_pub_key: [story.key[q.node()]],
      ignored_nodes: [url64(story.key[q.node()])],
      time_pref: [-1, 1],
    }),
    ...(dice.chance(0.3) && dice.pick(feeLimits)),
    // Otherwise the routes through both peers could tie, and lnd would pick one at random.
    ...(isCircular && { last_hop_pubkey: url64(story.key[q.other(node)]) }),
  });
}

export async function estimateRouteFee(q: Sequence) {
  const { dice, story } = q;
  const [invoice, path] = [dice.recent(q.invoices), "/v2/router/route/estimatefee"];
  if (invoice === undefined || dice.chance(0.5)) {
    const node = q.node();
    const amt_sat = dice.pick([q.amount(), 300_000, 2_000_000]);
    await q.post("EstimateRouteFee", node, path, { dest: b64(story.key[q.other(node)]), amt_sat });
    return;
  }
  const body = { payment_request: invoice.request, timeout: 20 };
  await q.post("EstimateRouteFee", q.other(invoice.payee), path, body);
  await untilQuiet(q);
}

export async function setPolicy(q: Sequence, node: NodeName, body: Fields) {
  if (await q.post("UpdateChannelPolicy", node, "/v1/chanpolicy", body)) await untilGossiped(q);
}

export function changePolicy(q: Sequence) {
  const { dice } = q;
  const node = q.node();
  const { point } = q.channel(dice.chance(0.9) ? node : q.node());
  const inboundFees = [
    { base_fee_msat: -400, fee_rate_ppm: -150 },
    { fee_rate_ppm: -7000 },
    { base_fee_msat: 25 },
    {},
  ];
  return setPolicy(q, node, {
    ...(dice.chance(0.3) ? { global: true } : { chan_point: point }),
    time_lock_delta: dice.pick([0, 18, 40, 40, 80, 80, 144]),
    base_fee_msat: dice.pick([0, 1, 1000, 3000]),
    ...dice.pick([
      { fee_rate_ppm: dice.pick([0, 1, 300, 6000]) },
      { fee_rate: dice.pick([0.000001, 0.0000025, 0.00045, 0.01]) },
    ]),
    ...dice.some(0.2, { max_htlc_msat: [7e7, 3e8, 2e9], inbound_fee: inboundFees }),
    ...(dice.chance(0.2) && {
      min_htlc_msat: dice.pick([0, 1, 1000, 40_000]),
      min_htlc_msat_specified: true,
    }),
  });
}

export async function disableChannel(q: Sequence) {
  const node = q.node();
  const chan_point = q.channel(node).point;
  const setStatus = async (action: string) => {
    await q.post("UpdateChanStatus", node, "/v2/router/updatechanstatus", { chan_point, action });
    await untilGossiped(q);
  };
  await setStatus("DISABLE");
  await q.dice.pick([payNew, queryRoutes, viewGraph])(q);
  await setStatus("ENABLE");
}

export function viewChannels(q: Sequence) {
  const node = q.node();
  const filters = q.dice.some(0.15, {
    active_only: [true],
    inactive_only: [true],
    public_only: [true],
    private_only: [true],
    peer: [url64(q.story.key[q.other(node)])],
    peer_alias_lookup: [true],
  });
  return q.dice.weighted([
    [3, () => q.get("ListChannels", node, "/v1/channels", filters)],
    [2, () => q.get("ChannelBalance", node, "/v1/balance/channels")],
    [1, () => q.get("FeeReport", node, "/v1/fees")],
    [1, () => q.get("GetChanInfo", node, `/v1/graph/edge/${q.channel(q.node()).id}`)],
  ])();
}

export function viewGraph(q: Sequence) {
  const [method, path] = q.dice.pick([
    ["DescribeGraph", "/v1/graph"],
    ["DescribeGraph", "/v1/graph?include_unannounced=true"],
    ["GetNetworkInfo", "/v1/graph/info"],
    ["GetNodeInfo", `/v1/graph/node/${q.story.key[q.node()]}?include_channels=true`],
    ["ListPeers", "/v1/peers"],
    ["GetInfo", "/v1/getinfo"],
  ]);
  return q.get(method, q.node(), path);
}

export function listForwards(q: Sequence) {
  const node = q.node();
  const ids = [[q.channel(node).id]];
  return q.post("ForwardingHistory", node, "/v1/switch", {
    ...q.dice.some(0.3, { index_offset: [1, 2, 50], num_max_events: [1, 2] }),
    ...q.dice.some(0.15, {
      peer_alias_lookup: [true],
      start_time: moments,
      end_time: moments,
      incoming_chan_ids: ids,
      outgoing_chan_ids: ids,
    }),
  });
}

export function useMissionControl(q: Sequence) {
  return q.dice.chance(0.3)
    ? q.post("ResetMissionControl", q.node(), "/v2/router/mc/reset")
    : q.get("QueryMissionControl", q.node(), "/v2/router/mc");
}
