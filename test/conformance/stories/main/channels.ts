import type { Story } from "../story.ts";
import {
  alice,
  at,
  b64,
  bob,
  carol,
  type Fields,
  list,
  type NodeName,
  stranger,
  text,
  unknownHash,
  url64,
} from "../values.ts";
import type { Shared } from "./shared.ts";

export async function opening(s: Story, v: Shared): Promise<void> {
  const events = await s.subscribe(alice, "/v1/channels/subscribe");
  const graph = await s.subscribe(alice, "/v1/graph/subscribe");
  const stream = s.open(alice, "POST", "/v1/channels/stream", {
    node_pubkey: b64(s.key.bob),
    local_funding_amount: 1_000_000,
    sat_per_vbyte: 5,
    memo: "first",
  });
  v.ab = s.point(
    "ab",
    at(await s.take("open with stream", stream, { count: 1 }), "0.result.chan_pending"),
  );
  v.bc = s.point(
    "bc",
    await s.post("open with push", bob, "/v1/channels", {
      node_pubkey_string: s.key.carol,
      local_funding_amount: 500_000,
      push_sat: 100_000,
      sat_per_vbyte: 2,
    }),
  );
  await s.pause(1);
  await s.take("event of pending channel", events, { count: 1 });
  await s.get("pending at the opener", alice, "/v1/channels/pending");
  await s.get("pending at the other end", carol, "/v1/channels/pending");
  await s.get("channel balance while pending", alice, "/v1/balance/channels");
  await s.get("pushed balance while pending", carol, "/v1/balance/channels");
  await s.get("wallet while pending", alice, "/v1/balance/blockchain");
  await s.get("funding transaction", alice, "/v2/wallet/tx", { query: { txid: v.ab.txid } });
  await s.get("counts while pending", alice, "/v1/getinfo", {
    only: ["num_pending_channels", "num_active_channels", "num_inactive_channels"],
  });
  await s.streamed("close while pending", alice, "DELETE", `/v1/channels/${v.ab.path}`);
  await s.post("policy while pending", alice, "/v1/chanpolicy", {
    chan_point: v.ab.point,
    base_fee_msat: 1,
    time_lock_delta: 40,
  });
  await s.pay("pay while pending", alice, {
    payment_request: (await s.invoice("early", bob, { value: 1000 })).request,
  });
  await s.mine(1);
  await s.untilActive(v.ab, [alice, bob]);
  await s.untilActive(v.bc, [bob, carol]);
  await s.take("stream after one block", stream);
  await s.untilKnown(v.ab, [alice, bob]);
  await s.untilKnown(v.bc, [bob, carol]);
  await s.take("kinds of events after one block", events, {
    count: 2,
    view: (lines) => lines.map((line) => text(line, "result.type")).sort(),
  });
  await s.get("channels of alice", alice, "/v1/channels");
  await s.get("channels of carol", carol, "/v1/channels");
  await s.get("far channel before six blocks", alice, `/v1/graph/edge/${v.bc.id}`);
  await s.get("far route before six blocks", alice, `/v1/graph/routes/${s.key.carol}/1000`);
  await s.get("graph before six blocks", alice, "/v1/graph", { only: ["edges"] });
  await s.mine(5);
  await s.untilKnown(v.ab, [carol]);
  await s.untilKnown(v.bc, [alice]);
  for (const node of [alice, carol] as const) {
    await s.until(
      node,
      "/v1/graph",
      (graph) => list(graph, "nodes").filter((node) => text(node, "alias")).length === 3,
    );
  }
  await s.take("channels in the graph's stream", graph, {
    count: 1,
    close: true,
    view: (lines) => {
      const updates = lines.flatMap((line) => list(line, "result.channel_updates"));
      const summaries = updates.map(
        (update) => `${text(update, "capacity")} ${text(update, "routing_policy.fee_base_msat")}`,
      );
      return [...new Set(summaries)].sort();
    },
  });
  events.close();
  await s.get("channel balance", bob, "/v1/balance/channels");
  await s.get("wallet with reserve", bob, "/v1/balance/blockchain");
  await s.get("counts", bob, "/v1/getinfo", {
    only: ["num_pending_channels", "num_active_channels", "num_peers", "block_height"],
  });
  await s.get(`channels private only`, bob, "/v1/channels", { query: { private_only: "true" } });
  await s.get(`channels inactive only`, bob, "/v1/channels", { query: { inactive_only: "true" } });
  await s.get(`channels active and inactive only`, bob, "/v1/channels", {
    query: { active_only: "true", inactive_only: "true" },
  });
  await s.get(`channels public and private only`, bob, "/v1/channels", {
    query: { public_only: "true", private_only: "true" },
  });
  await s.get(`channels short peer`, bob, "/v1/channels", { query: { peer: url64("0102") } });
  await s.get("channels of a peer with alias", alice, "/v1/channels", {
    query: { peer: url64(s.key.bob), peer_alias_lookup: "true" },
    only: ["channels.0.peer_alias", "channels.0.memo"],
  });
  const backup = await s.get("backup of a channel", alice, `/v1/channels/backup/${v.ab.path}`);
  await s.get("backup of unknown channel", alice, `/v1/channels/backup/${unknownHash}/0`);
  await s.post("verify backup", alice, "/v1/channels/backup/verify", {
    single_chan_backups: { chan_backups: [backup] },
  });
  await s.post("verify backup of another node", bob, "/v1/channels/backup/verify", {
    single_chan_backups: { chan_backups: [backup] },
  });
  await s.post("verify no backup", alice, "/v1/channels/backup/verify", {});
}

export async function graph(s: Story, v: Shared): Promise<void> {
  await s.get("graph", alice, "/v1/graph", { ignore: ["features", "alias"] });
  await s.get("edge", alice, `/v1/graph/edge/${v.bc.id}`);
  await s.get("edge by point", alice, "/v1/graph/edge/0", { query: { chan_point: v.bc.text } });
  await s.get("unknown edge", alice, "/v1/graph/edge/12345");
  await s.get("edge zero", alice, "/v1/graph/edge/0");
  await s.get("edge in short form", alice, "/v1/graph/edge/204x1x0");
  await s.get("node", alice, `/v1/graph/node/${s.key.bob}`, { ignore: ["features"] });
  await s.get("features of a node", alice, `/v1/graph/node/${s.key.bob}`, {
    only: ["node.features"],
  });
  await s.get("node with channels", alice, `/v1/graph/node/${s.key.carol}`, {
    query: { include_channels: "true" },
    ignore: ["features"],
  });
  await s.get("unknown node", alice, `/v1/graph/node/${stranger}`);
  await s.get("node of bad hex", alice, "/v1/graph/node/zz");
  await s.get("node of short key", alice, "/v1/graph/node/02ab");
  await s.get("network info", alice, "/v1/graph/info");
  await s.get("metrics", alice, "/v1/graph/nodemetrics", {
    query: { types: "BETWEENNESS_CENTRALITY" },
  });
  await s.get("fee report", bob, "/v1/fees");
  const policy = (title: string, fields: Fields = {}) =>
    s.post(title, bob, "/v1/chanpolicy", {
      chan_point: v.bc.point,
      base_fee_msat: 2000,
      fee_rate_ppm: 1000,
      time_lock_delta: 40,
      ...fields,
    });
  await policy("policy without time lock", { time_lock_delta: 0 });
  await policy("policy with short time lock", { time_lock_delta: 10 });
  await policy("policy with huge time lock", { time_lock_delta: 70_000 });
  await policy("policy with both rates", { fee_rate: 0.001 });
  await policy("policy with tiny rate", { fee_rate_ppm: 0, fee_rate: 1e-7 });
  await policy("policy of unknown channel", {
    chan_point: { funding_txid_str: unknownHash, output_index: 0 },
  });
  await policy("policy with max above capacity", { max_htlc_msat: 900_000_000 });
  await policy("policy with min above max", {
    min_htlc_msat: 5000,
    min_htlc_msat_specified: true,
    max_htlc_msat: 2000,
  });
  await policy("policy with positive inbound fee", { inbound_fee: { base_fee_msat: 10 } });
  await s.post("policy without scope", bob, "/v1/chanpolicy", {
    base_fee_msat: 1,
    time_lock_delta: 40,
  });
  const updates = await s.subscribe(alice, "/v1/graph/subscribe");
  await policy("policy");
  await s.take("policy reaches alice", updates, { count: 1, close: true, seconds: 30 });
  await s.untilKnown(v.bc, [alice, carol], (policy) => text(policy, "fee_base_msat") === "2000");
  await s.get("fee report after policy", bob, "/v1/fees");
  const route = (title: string, to: string, amount: number, query: Fields = {}) =>
    s.get(title, alice, `/v1/graph/routes/${to}/${amount}`, { query });
  await route("direct route", s.key.bob, 1000);
  await route("route of two hops", s.key.carol, 10_000);
  await route("route with mission control", s.key.carol, 10_000, {
    use_mission_control: "true",
    final_cltv_delta: 144,
  });
  await route("route too large", s.key.carol, 600_000);
  await route("route above the far balance", s.key.carol, 450_000);
  await route("route of zero", s.key.carol, 0);
  await route("route with amount twice", s.key.carol, 10, { amt_msat: 10_000 });
  await route("route under fee limit", s.key.carol, 10_000, { ...{ "fee_limit.fixed": 1 } });
  await route("route of tiny amount with default limit", s.key.carol, 1);
  await route("route under cltv limit", s.key.carol, 10_000, { cltv_limit: 100 });
  await route("route without bob", s.key.carol, 10_000, { ignored_nodes: url64(s.key.bob) });
  await route("route to stranger", stranger, 1000);
  await route("route to oneself", s.key.alice, 1000);
  await route("route to bad hex", "zz", 1000);
  await route("route from bob", s.key.carol, 1000, { source_pub_key: s.key.bob });
  const build = (title: string, hops: readonly NodeName[], fields: Fields = {}) =>
    s.post(title, alice, "/v2/router/route", {
      amt_msat: 5_000_000,
      final_cltv_delta: 80,
      hop_pubkeys: hops.map((hop) => b64(s.key[hop])),
      ...fields,
    });
  await build("build route", [bob, carol]);
  await build("build route of minimal amount", [bob, carol], { amt_msat: 0 });
  await build("build route without hops", []);
  await build("build route without channel", [carol]);
  await s.post("estimate fee", alice, "/v2/router/route/estimatefee", {
    dest: b64(s.key.carol),
    amt_sat: 10_000,
  });
  await s.post("estimate fee to stranger", alice, "/v2/router/route/estimatefee", {
    dest: b64(stranger),
    amt_sat: 10_000,
  });
  await s.post("estimate fee of nothing", alice, "/v2/router/route/estimatefee", {});
}
