import type { Story } from "../story.ts";
import {
  alice,
  at,
  b64,
  bob,
  carol,
  type Fields,
  foreignAddress,
  mainnetAddress,
  type NodeName,
  offCurve,
  stranger,
  text64,
  unknownHash,
} from "../values.ts";

export async function fresh(s: Story): Promise<void> {
  await s.get("getinfo", alice, "/v1/getinfo", { ignore: ["alias", "features"] });
  await s.get("getinfo features", bob, "/v1/getinfo", { only: ["alias", "features"] });
  await s.get("state", alice, "/v1/state");
  await s.get("wallet balance", alice, "/v1/balance/blockchain");
  await s.get("channel balance", alice, "/v1/balance/channels");
  await s.get("channels", alice, "/v1/channels");
  await s.get("pending", alice, "/v1/channels/pending");
  await s.get("closed", alice, "/v1/channels/closed");
  await s.get("peers", alice, "/v1/peers");
  await s.get("invoices", alice, "/v1/invoices");
  await s.get("payments", alice, "/v1/payments");
  await s.get("transactions", alice, "/v1/transactions");
  await s.get("fees", alice, "/v1/fees");
  await s.get("network info", alice, "/v1/graph/info");
  await s.get("recovery", alice, "/v1/getrecoveryinfo");
  await s.get("backups", alice, "/v1/channels/backup");
  await s.get("mission control config", alice, "/v2/router/mccfg");
  await s.get("best block", alice, "/v2/chainkit/bestblock");
  await s.get("graph", bob, "/v1/graph", { ignore: ["features", "alias"] });
  await s.get("node that was never met", alice, `/v1/graph/node/${s.key.carol}`, {
    only: ["num_channels"],
  });
  await s.get("route without channels", alice, `/v1/graph/routes/${s.key.bob}/1000`, {
    only: ["success_prob"],
  });
  await s.post("send without coins", alice, "/v1/transactions", {
    addr: foreignAddress,
    amount: 10_000,
  });
  await s.post("send all without coins", alice, "/v1/transactions", {
    addr: foreignAddress,
    send_all: true,
  });
  await s.get("unknown path", alice, "/v1/nothing");
  await s.post("wrong verb", alice, "/v1/getinfo", {});
}

export async function coins(s: Story): Promise<void> {
  for (const kind of [
    "WITNESS_PUBKEY_HASH",
    "NESTED_PUBKEY_HASH",
    "TAPROOT_PUBKEY",
    "UNUSED_WITNESS_PUBKEY_HASH",
    "p2wkh",
    "9",
  ] as const) {
    await s.get(`new address ${kind}`, carol, "/v1/newaddress", { query: { type: kind } });
  }
  await s.get("new address of unknown account", carol, "/v1/newaddress", {
    query: { account: "savings" },
  });
  const stream = await s.subscribe(alice, "/v1/transactions/subscribe");
  await s.fund(alice, 5_000_000);
  await s.take("incoming transaction is streamed", stream, {
    count: 2,
    seconds: 3,
    view: (lines) =>
      lines.map((line) => [at(line, "result.amount"), at(line, "result.num_confirmations")]),
    close: true,
  });
  await s.fund(alice, 2_000_000, "TAPROOT_PUBKEY");
  await s.fund(bob, 3_000_000);
  await s.get("balance", alice, "/v1/balance/blockchain");
  await s.get("balance with min_confs", alice, "/v1/balance/blockchain", {
    query: { min_confs: 3 },
  });
  await s.get("balance of unknown account", alice, "/v1/balance/blockchain", {
    query: { account: "savings" },
  });
  await s.get("transactions", alice, "/v1/transactions", {
    ignore: ["output_details", "dest_addresses", "previous_outpoints"],
  });
  await s.get("utxos", alice, "/v1/utxos", {
    query: { min_confs: 1, max_confs: 1000 },
    ignore: ["output_index"],
  });
  await s.get("utxos without bounds", alice, "/v1/utxos", { ignore: ["output_index"] });
  await s.get("utxos with min above max", alice, "/v1/utxos", {
    query: { min_confs: 5, max_confs: 1 },
  });
  await s.post("walletkit utxos", alice, "/v2/wallet/utxos", {}, { ignore: ["output_index"] });
  await s.get("fee estimate", alice, "/v1/transactions/fee", {
    query: { [`AddrToAmount[${foreignAddress}]`]: 100_000, target_conf: 6 },
    ignore: ["output_index"],
  });
  await s.get("fee estimate without target", alice, "/v1/transactions/fee", {
    query: { [`AddrToAmount[${foreignAddress}]`]: 100_000 },
    ignore: ["output_index"],
  });
  await s.get("fee estimate above balance", alice, "/v1/transactions/fee", {
    query: { [`AddrToAmount[${foreignAddress}]`]: 10 ** 9, target_conf: 6 },
  });
  await s.get("fee estimate without outputs", alice, "/v1/transactions/fee", {
    query: { target_conf: 6 },
  });
  for (const target of [6, 1, 0] as const) {
    await s.get(`fee rate for ${target} blocks`, alice, `/v2/wallet/estimatefee/${target}`);
  }
  await s.get("reserve", alice, "/v2/wallet/reserve", { query: { additional_public_channels: 2 } });
  await s.get("accounts", alice, "/v2/wallet/accounts");
}

export async function peers(s: Story): Promise<void> {
  const connect = (
    title: string,
    node: NodeName,
    pubkey: string,
    host: string,
    more: Fields = {},
  ) => s.post(title, node, "/v1/peers", { addr: { pubkey, host }, ...more });
  const events = await s.subscribe(alice, "/v1/peers/subscribe");
  await s.post("connect without address", alice, "/v1/peers", {});
  await connect("connect with bad hex", alice, "zz", s.host.bob);
  await connect("connect with short key", alice, "02abcd", s.host.bob);
  await connect("connect with key off the curve", alice, offCurve, s.host.bob);
  await connect("connect to oneself", alice, s.key.alice, s.host.alice);
  await connect("connect to stranger at closed port", alice, stranger, s.closedAddress);
  await connect("connect to known key at closed port", carol, s.key.bob, s.closedAddress);
  await s.ask(carol, "DELETE", `/v1/peers/${s.key.bob}`);
  await s.delete("disconnect who is not connected", alice, `/v1/peers/${s.key.bob}`);
  await s.delete("disconnect with bad hex", alice, "/v1/peers/zz");
  await s.post("open before connecting", alice, "/v1/channels", {
    node_pubkey: b64(s.key.bob),
    local_funding_amount: 10 ** 8,
  });
  await s.post("open to stranger", alice, "/v1/channels", {
    node_pubkey: b64(stranger),
    local_funding_amount: 100_000,
  });
  await connect("connect", alice, s.key.bob, s.host.bob);
  await s.take("peer online", events, { count: 1, close: true });
  await s.untilPeers(bob, 1);
  await connect("connect twice", alice, s.key.bob, s.host.bob);
  await connect("connect bob to carol", bob, s.key.carol, s.host.carol, { perm: true });
  await s.untilPeers(carol, 1);
  await s.untilPeers(bob, 2);
  await s.until(alice, "/v1/getinfo", (info) => at(info, "synced_to_graph") === true);
  await s.pause(1.5);
  await s.get("peers of alice", alice, "/v1/peers", { ignore: ["features"] });
  await s.get("peers of carol", carol, "/v1/peers", { ignore: ["features", "address"] });
  await s.get("features of a peer", alice, "/v1/peers", { only: ["peers.0.features"] });
  await s.get("getinfo with a peer", alice, "/v1/getinfo", {
    only: ["num_peers", "synced_to_graph", "synced_to_chain"],
  });
  const messages = await s.subscribe(bob, "/v1/custommessage/subscribe");
  await s.post("custom message", alice, "/v1/custommessage", {
    peer: b64(s.key.bob),
    type: 40_001,
    data: text64("hi"),
  });
  await s.take("custom message arrives", messages, { count: 1, close: true });
  await s.post("custom message of low type", alice, "/v1/custommessage", {
    peer: b64(s.key.bob),
    type: 100,
    data: text64("hi"),
  });
  await s.post("custom message to no peer", alice, "/v1/custommessage", {
    peer: b64(s.key.carol),
    type: 40_001,
  });
}

export async function openMistakes(s: Story): Promise<void> {
  const attempt = (title: string, fields: Fields, node: NodeName = alice) =>
    s.post(title, node, "/v1/channels", {
      node_pubkey: b64(s.key.bob),
      local_funding_amount: 200_000,
      ...fields,
    });
  await attempt("no key", { node_pubkey: undefined });
  await attempt("key as hex", { node_pubkey: stranger });
  await attempt("key string of bad hex", { node_pubkey: undefined, node_pubkey_string: "xyz" });
  await attempt("to oneself", { node_pubkey: b64(s.key.alice) });
  await attempt("no amount", { local_funding_amount: undefined });
  await attempt("too small", { local_funding_amount: 19_999 });
  await attempt("negative", { local_funding_amount: -5 });
  await attempt("above the wallet", { local_funding_amount: 10_000_000 });
  await attempt("wumbo", { local_funding_amount: 20_000_000 });
  await attempt("push everything", { push_sat: 200_000 });
  await attempt("push so much that the fee is not covered", { push_sat: 199_900 });
  await attempt("rate and target", { sat_per_vbyte: 2, target_conf: 3 });
  await attempt("both rates", { sat_per_vbyte: 2, sat_per_byte: 2 });
  await attempt("min_confs with spend_unconfirmed", { min_confs: 1, spend_unconfirmed: true });
  await attempt("fund_max with amount", { fund_max: true });
  await attempt("bad close address", { close_address: "nonsense" });
  await attempt("close address of mainnet", { close_address: mainnetAddress });
  await attempt("zero conf without flags", { zero_conf: true, commitment_type: "ANCHORS" });
  await attempt("taproot without flag", { commitment_type: "SIMPLE_TAPROOT", private: true });
  await attempt("delay too long", { remote_csv_delay: 5000 });
  await attempt("too many htlcs", { remote_max_htlcs: 1000 });
  await attempt("reserve below dust", { remote_chan_reserve_sat: 100 });
  await attempt("reserve too large", { remote_chan_reserve_sat: 100_000 });
  await attempt("memo too long", { memo: "m ".repeat(300) });
  await attempt("unknown outpoint", { outpoints: [{ txid_str: unknownHash, output_index: 0 }] });
  await attempt("with an empty wallet", {}, carol);
  await s.post("empty batch", alice, "/v1/channels/batch", { channels: [] });
  await s.get("nothing is pending", alice, "/v1/channels/pending");
}
