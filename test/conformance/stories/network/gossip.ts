import type { Story } from "../story.ts";
import {
  alice,
  b64,
  bob,
  carol,
  list,
  type NodeName,
  stranger,
  text,
  text64,
  unknownHash,
} from "../values.ts";
import { connect, graphUpdates, openChannel, resetMissionControl, type Shared } from "./shared.ts";

const getGraph = (s: Story, title: string, node: NodeName, include_unannounced = true) =>
  s.get(title, node, "/v1/graph", { query: { include_unannounced }, ignore: ["features"] });

/** Like `getGraph`, where it is a race whether an announcement has arrived. */
const getTopology = (s: Story, title: string, node: NodeName) =>
  s.get(title, node, "/v1/graph", {
    query: { include_unannounced: true },
    ignore: ["features", "alias", "color", "addresses", "last_update"],
  });

async function verify(s: Story, title: string, verifier: NodeName, signer: NodeName) {
  const msg = text64("hello");
  const signature = text(await s.ask(signer, "POST", "/v1/signmessage", { msg }), "signature");
  await s.post(title, verifier, "/v1/verifymessage", { msg, signature });
}

export async function peers(s: Story): Promise<void> {
  const dial = (title: string, pubkey: string, host: string, perm = false) =>
    s.post(title, alice, "/v1/peers", { addr: { pubkey, host }, perm });
  await dial("address of another node", s.key.bob, s.host.carol);
  await dial("stranger at a node's address", stranger, s.host.carol);
  await dial("port that is no number", s.key.bob, "127.0.0.1:abc");
  await dial("port out of range", s.key.bob, "127.0.0.1:70000");
  await dial("permanent at a closed port", s.key.carol, s.closedAddress, true);
  await s.pause(1);
  await s.get("nobody is connected", alice, "/v1/peers");
  await dial("localhost", s.key.bob, s.host.bob.replace("127.0.0.1", "localhost"));
  await s.untilPeers(alice, 1);
  await dial("connected, at another address", s.key.bob, s.closedAddress);
  await s.pause(1);
  await s.get("address of the peer", alice, "/v1/peers", {
    only: ["peers.0.address", "peers.0.last_flap_ns"],
  });
  await verify(s, "message of a peer without a channel", alice, bob);
  await s.get("peer without a channel", alice, `/v1/graph/node/${s.key.bob}`);
  const message = (title: string, peer: string, type: number) =>
    s.post(title, alice, "/v1/custommessage", { peer: b64(peer), type });
  await message("message with a short key", "0102", 40_000);
  await message("low type to a stranger", stranger, 1);
  await message("type above 16 bits", s.key.bob, 65_537);
  await s.post("invoice hints without channels", alice, "/v1/invoices", {
    value: 5,
    private: true,
  });
}

export async function views(s: Story, v: Shared): Promise<void> {
  await s.fund(alice, 5_000_000);
  await s.fund(bob, 5_000_000);
  const updates = await s.subscribe(alice, "/v1/graph/subscribe");
  v.ab = await openChannel(s, "ab", [alice, bob], {
    local_funding_amount: 1_000_000,
    push_sat: 100_000,
  });
  await getGraph(s, "own young channel", alice);
  await s.get("peer of a young channel", alice, `/v1/graph/node/${s.key.bob}`, {
    query: { include_channels: true },
  });
  await s.get("network info with a young channel", alice, "/v1/graph/info");
  await verify(s, "message of a channel peer", alice, bob);
  await s.take("updates of a young channel", updates, { count: 1, view: graphUpdates });
  await s.mine(5);
  await s.pause(3);
  await s.take("updates at six blocks", updates, { count: 1, view: graphUpdates });
  await getGraph(s, "announced channel", alice, false);
  await getGraph(s, "node without peers", carol);
  await connect(s, "carol connects", carol, bob);
  await s.untilKnown(v.ab, [carol]);
  await s.pause(2);
  await getGraph(s, "after the first sync", carol);
  await s.get("network info without own channels", carol, "/v1/graph/info");
  await s.get("route without own channels", carol, `/v1/graph/routes/${s.key.alice}/1000`);
  await verify(s, "message of a public node", carol, alice);
  await s.get("edge by bad point", alice, "/v1/graph/edge/0", { query: { chan_point: "abc" } });
  await s.get("edge by bad index", alice, "/v1/graph/edge/0", {
    query: { chan_point: `${unknownHash}:x` },
  });
  await s.get("edge by unknown point", alice, "/v1/graph/edge/0", {
    query: { chan_point: `${unknownHash}:0` },
  });
  await s.get("edge with proof", alice, `/v1/graph/edge/${v.ab.id}`, {
    query: { include_auth_proof: true },
  });
  await s.get("metrics without type", alice, "/v1/graph/nodemetrics");
  v.bc = await openChannel(s, "bc", [bob, carol], { local_funding_amount: 400_000, private: true });
  await s.mine(6);
  await s.pause(3);
  await s.take("no updates of a private channel", updates, {
    seconds: 1,
    view: graphUpdates,
    close: true,
  });
  await getTopology(s, "private channel at its public end", bob);
  await getGraph(s, "private channel at its private end", carol);
  await getGraph(s, "private channel elsewhere", alice);
  await s.get("node with a private channel", bob, `/v1/graph/node/${s.key.bob}`, {
    query: { include_channels: true },
    ignore: ["features"],
  });
  await s.get("metrics with a private channel", bob, "/v1/graph/nodemetrics", {
    query: { types: "BETWEENNESS_CENTRALITY" },
  });
  await verify(s, "message of a private node", alice, carol);
}

export async function hints(s: Story, v: Shared): Promise<void> {
  const invoice = async (name: string, fields: object) => ({
    payment_request: (await s.invoice(name, carol, { value: 5000, ...fields })).request,
  });
  const hint = {
    node_id: s.key.bob,
    chan_id: v.bc.id,
    fee_base_msat: 1000,
    fee_proportional_millionths: 1,
    cltv_expiry_delta: 80,
  };
  const hinted = (changes: object) => ({ route_hints: [{ hop_hints: [{ ...hint, ...changes }] }] });
  await s.pay("without a hint", alice, await invoice("bare", {}));
  await s.pay("with a hint", alice, await invoice("hinted", { private: true }));
  await s.pay(
    "hint with a high fee",
    alice,
    await invoice("dear", hinted({ fee_base_msat: 5000, cltv_expiry_delta: 100 })),
  );
  await s.pay("hint with a low fee", alice, await invoice("cheap", hinted({ fee_base_msat: 0 })));
  await s.get("mission control after a second chance", alice, "/v2/router/mc");
  await s.pay("low fee again", alice, await invoice("cheap-again", hinted({ fee_base_msat: 0 })));
  await s.get("mission control without a second chance", alice, "/v2/router/mc");
  await resetMissionControl(s);
  await s.pay(
    "hint with a short time lock",
    alice,
    await invoice("brief", hinted({ cltv_expiry_delta: 30 })),
  );
  await resetMissionControl(s);
  await s.pay(
    "hint with an unknown channel",
    alice,
    await invoice("lost", hinted({ chan_id: "12345" })),
  );
  await s.get("mission control after an unknown channel", alice, "/v2/router/mc");
  await s.pay("right after an unknown channel", alice, await invoice("after", { private: true }));
  await resetMissionControl(s);
  await s.post("query with a hint", alice, `/v1/graph/routes/${s.key.carol}/1000`, hinted({}));
  await s.post(
    "probe with a hint",
    alice,
    "/v2/router/route/estimatefee",
    await invoice("probed", { private: true }),
  );
  await s.settleHtlcs();
  await s.get("the probe as a payment", alice, "/v1/payments", {
    query: { include_incomplete: true, reversed: true, max_payments: 1 },
    ignore: ["first_index_offset", "last_index_offset"],
  });
  await s.post("build over a private channel", alice, "/v2/router/route", {
    amt_msat: 5000,
    hop_pubkeys: [b64(s.key.bob), b64(s.key.carol)],
  });
  await s.post("disable private", bob, "/v2/router/updatechanstatus", {
    chan_point: v.bc.point,
    action: "DISABLE",
  });
  await s.post("enable private", bob, "/v2/router/updatechanstatus", {
    chan_point: v.bc.point,
    action: "ENABLE",
  });
  await s.post("status without a point", bob, "/v2/router/updatechanstatus", { action: "DISABLE" });
  await s.post("status of a foreign channel", carol, "/v2/router/updatechanstatus", {
    chan_point: v.ab.point,
    action: "DISABLE",
  });
}

export async function closing(s: Story, v: Shared): Promise<void> {
  const updates = await s.subscribe(carol, "/v1/graph/subscribe");
  const close = s.open(alice, "DELETE", `/v1/channels/${v.ab.path}?sat_per_vbyte=2`);
  await s.poll(() => close.lines.length > 0, 20);
  await s.pause(3);
  await s.get("edge of a closing channel", carol, `/v1/graph/edge/${v.ab.id}`, {
    ignore: ["disabled"],
  });
  await s.get("fee report while closing", alice, "/v1/fees");
  await s.mine(1);
  await s.until(carol, "/v1/graph", (graph) => list(graph, "edges").length === 0);
  await s.take("updates of a close", updates, {
    count: 1,
    close: true,
    // Which of the two disabling updates still spread is a race.
    view: (lines) => graphUpdates(lines).filter((update) => update.startsWith("closed")),
  });
  await s.get("closed edge", carol, `/v1/graph/edge/${v.ab.id}`);
  await getTopology(s, "graph without public channels", carol);
  await getGraph(s, "graph without channels", alice);
  await s.get("network info without channels", alice, "/v1/graph/info");
  await verify(s, "message of a former peer", alice, bob);
  await s.post(
    "forwards over a closed channel",
    bob,
    "/v1/switch",
    { num_max_events: 1, peer_alias_lookup: true },
    { ignore: ["incoming_htlc_id", "outgoing_htlc_id", "peer_alias_out"] },
  );
}
