import type { Story } from "../story.ts";
import {
  alice,
  at,
  b64,
  bob,
  carol,
  type Fields,
  foreignAddress,
  list,
  type NodeName,
  reverseHex,
  sha256,
  text,
} from "../values.ts";
import { otherHash, scriptAddress } from "./shared.ts";

const anyIndex = { ignore: ["output_index"] };

/** Records SendCoins and the transaction that it made, and resolves with the txid. */
async function send(s: Story, title: string, node: NodeName, body: Fields): Promise<string> {
  const txid = s.name(
    `tx:${title}`,
    text(await s.post(title, node, "/v1/transactions", body), "txid"),
  );
  await s.pause(0.5);
  await s.get(`${title}: transaction`, node, `/v2/wallet/tx?txid=${txid || otherHash}`, {
    ignore: ["output_index", "outpoint", "dest_addresses"],
  });
  return txid;
}

async function newAddress(s: Story, name: string, node: NodeName, type: number): Promise<string> {
  return s.nameText(
    `address:${name}`,
    text(await s.ask(node, "GET", `/v1/newaddress?type=${type}`), "address"),
  );
}

export async function onChain(s: Story): Promise<void> {
  await coinControl(s);
  await childPaysForParent(s);
  await s.get("newest transaction first", carol, "/v1/transactions?max_transactions=1", {
    only: [
      "first_index",
      "last_index",
      "transactions.0.num_confirmations",
      "transactions.1.amount",
    ],
  });
  await send(s, "everything but the reserve", carol, {
    addr: foreignAddress,
    send_all: true,
    target_conf: 6,
  });
  await s.get("wallet after the sweep", carol, "/v1/balance/blockchain");
  await s.mine();
  await s.post("from the reserve", carol, "/v1/transactions", {
    addr: foreignAddress,
    amount: 1000,
    sat_per_vbyte: 1,
  });
}

async function coinControl(s: Story): Promise<void> {
  const txids = [await s.fund(carol, 40_000), await s.fund(carol, 250_000, "TAPROOT_PUBKEY")];
  const utxos = list(await s.ask(carol, "POST", "/v2/wallet/utxos", {}), "utxos");
  const [small, large] = txids.map((txid_str) => {
    const utxo = utxos.find((item) => at(item, "outpoint.txid_str") === txid_str);
    return { txid_str, output_index: at(utxo, "outpoint.output_index", 0) };
  });
  const recent = "/v1/utxos?min_confs=1&max_confs=2";
  const refuse = (title: string, body: Fields) =>
    s.post(title, carol, "/v1/transactions", { sat_per_vbyte: 2, ...body });
  await s.get("coins of one or two blocks", carol, recent, anyIndex);
  await s.get("quote for two outputs", carol, "/v1/transactions/fee", {
    query: {
      [`AddrToAmount[${foreignAddress}]`]: 20_000,
      [`AddrToAmount[${scriptAddress}]`]: 30_000,
      target_conf: 12,
      spend_unconfirmed: true,
    },
    ...anyIndex,
  });
  await refuse("a whole coin as the amount", {
    addr: foreignAddress,
    amount: 40_000,
    outpoints: [small],
  });
  await send(s, "one coin in full", carol, {
    addr: foreignAddress.toUpperCase(),
    send_all: true,
    sat_per_vbyte: 2,
    outpoints: [small],
    label: "Rückzahlung ✓",
  });
  await refuse("a payment link as the address", {
    addr: `bitcoin:${foreignAddress}?amount=0.001`,
    amount: 5000,
  });
  await refuse("329 sat to a script", { addr: scriptAddress, amount: 329 });
  await s.post("lease for two seconds", carol, "/v2/wallet/utxos/lease", {
    id: b64(sha256("aa")),
    outpoint: large,
    expiration_seconds: 2,
  });
  await s.get("coins while leased", carol, recent, anyIndex);
  await s.pause(3.5);
  await s.post("leases after their end", carol, "/v2/wallet/utxos/leases", {}, anyIndex);
  await s.get("balance after the lease", carol, "/v1/balance/blockchain");
  await send(s, "to an own address", carol, {
    addr: await newAddress(s, "own", carol, 1),
    amount: "70000",
    sat_per_vbyte: "3",
    outpoints: [large],
  });
  await s.mine();
}

async function childPaysForParent(s: Story): Promise<void> {
  const txid = await send(s, "slow", alice, {
    addr: await newAddress(s, "bob", bob, 4),
    amount: 80_000,
    target_conf: 144,
  });
  await s.until(bob, "/v1/utxos?max_confs=0", (reply) => list(reply, "utxos").length > 0);
  const unconfirmed = await s.ask(bob, "POST", "/v2/wallet/utxos", { unconfirmed_only: true });
  const outpoint = {
    txid_str: txid,
    output_index: at(unconfirmed, "utxos.0.outpoint.output_index"),
  };
  const bump = (title: string, node: NodeName, fields: Fields) =>
    s.post(title, node, "/v2/wallet/bumpfee", { outpoint, ...fields });
  await bump("bump an output of someone else", alice, { sat_per_vbyte: 10 });
  await bump("bump with a target and a rate", bob, { sat_per_vbyte: 10, target_conf: 2 });
  await bump("child pays for parent", bob, {
    sat_per_vbyte: 12,
    budget: 9000,
    deadline_delta: 5,
    immediate: true,
  });
  await s.pause(2);
  await s.get("pending sweep", bob, "/v2/wallet/sweeps/pending", anyIndex);
  await s.mine();
  await s.pause(1);
  await s.get("wallet after the child", bob, "/v1/balance/blockchain");
  const label = (title: string, hex: string) =>
    s.post(title, bob, "/v2/wallet/tx/label", { txid: b64(hex), label: "deposit" });
  await label("label as the receiver", reverseHex(txid));
  await label("label with the txid the wrong way round", txid);
}
