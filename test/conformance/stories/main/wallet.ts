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
  mainnetAddress,
  type NodeName,
  reverseHex,
  sha256,
  stranger,
  text,
  text64,
  unknownHash,
} from "../values.ts";

export async function sending(s: Story): Promise<void> {
  const send = (title: string, fields: Fields = {}) =>
    s.post(title, bob, "/v1/transactions", {
      addr: foreignAddress,
      amount: 50_000,
      sat_per_vbyte: 3,
      ...fields,
    });
  await send("no address", { addr: undefined });
  await send("bad address", { addr: "nonsense" });
  await send("address of mainnet", { addr: mainnetAddress });
  await send("to a public key", { addr: stranger });
  await send("amount zero", { amount: 0 });
  await send("negative", { amount: -1 });
  await send("dust", { amount: 100 });
  await send("above the balance", { amount: 10 ** 9 });
  await send("all with amount", { send_all: true });
  await send("rate and target", { target_conf: 6 });
  await send("label too long", { label: "l ".repeat(300) });
  await send("into the anchor reserve", { amount: 2_495_000 });
  await s.post("many without outputs", bob, "/v1/transactions/many", { sat_per_vbyte: 2 });
  const to = s.nameText(
    "address:carol",
    text(await s.ask(carol, "GET", "/v1/newaddress"), "address"),
  );
  const incoming = await s.subscribe(carol, "/v1/transactions/subscribe");
  const txid = s.name("tx:sent", text(await send("send", { addr: to, label: "rent" }), "txid"));
  const placed = ["output_index", "outpoint", "dest_addresses"];
  await s.take("unconfirmed at the receiver", incoming, { count: 1, ignore: placed });
  await s.get("unconfirmed at the sender", bob, "/v2/wallet/tx", {
    query: { txid: txid },
    ignore: placed,
  });
  await s.get("balance of the sender", bob, "/v1/balance/blockchain");
  await s.get("balance of the receiver", carol, "/v1/balance/blockchain");
  await send("again from unconfirmed change");
  await s.post("label twice", bob, "/v2/wallet/tx/label", {
    txid: b64(reverseHex(txid)),
    label: "other",
  });
  await s.post("label with overwrite", bob, "/v2/wallet/tx/label", {
    txid: b64(reverseHex(txid)),
    label: "other",
    overwrite: true,
  });
  await s.post("label unknown", bob, "/v2/wallet/tx/label", { txid: b64(unknownHash), label: "x" });
  const raw = text(await s.ask(bob, "GET", `/v2/wallet/tx?txid=${txid}`), "raw_tx_hex");
  await s.post("publish again", bob, "/v2/wallet/tx", { tx_hex: b64(raw) });
  await s.post("publish nonsense", bob, "/v2/wallet/tx", { tx_hex: b64("0102") });
  const outputs = list(await s.ask(carol, "GET", `/v2/wallet/tx?txid=${txid}`), "output_details");
  const script = text(
    outputs.find((output) => at(output, "is_our_address")),
    "pk_script",
  );
  const confirmed = s.open(carol, "POST", "/v2/chainnotifier/register/confirmations", {
    txid: b64(reverseHex(txid)),
    script: b64(script),
    num_confs: 1,
    height_hint: s.height,
  });
  await s.mine(1);
  await s.take("confirmed at the receiver", incoming, { count: 1, ignore: placed, close: true });
  await s.take("notification of confirmation", confirmed, { count: 1, close: true });
  await s.streamed(
    "notification without hint",
    carol,
    "POST",
    "/v2/chainnotifier/register/confirmations",
    { body: { txid: b64(reverseHex(txid)), script: b64(script), num_confs: 1 }, seconds: 3 },
  );
  await s.get("transactions of the sender", bob, "/v1/transactions", {
    query: { start_height: s.height - 1, end_height: -1 },
    ignore: placed,
  });
  await s.get("unknown transaction", bob, "/v2/wallet/tx", { query: { txid: unknownHash } });
  await s.get("block hash above the tip", bob, "/v2/chainkit/blockhash", {
    query: { block_height: 99_999 },
  });
  const coin = at(await s.ask(carol, "POST", "/v2/wallet/utxos", {}), "utxos.0.outpoint");
  const lease = {
    id: b64(sha256("01")),
    outpoint: { txid_str: at(coin, "txid_str"), output_index: at(coin, "output_index") },
  };
  await s.post("lease", carol, "/v2/wallet/utxos/lease", lease);
  await s.post("lease under another id", carol, "/v2/wallet/utxos/lease", {
    ...lease,
    id: b64(sha256("02")),
  });
  await s.get("balance while leased", carol, "/v1/balance/blockchain");
  await s.post("leases", carol, "/v2/wallet/utxos/leases", {}, { ignore: ["output_index"] });
  await s.post("release under another id", carol, "/v2/wallet/utxos/release", {
    ...lease,
    id: b64(sha256("02")),
  });
  await s.post("release", carol, "/v2/wallet/utxos/release", lease, { ignore: ["status"] });
  await s.post("fund psbt without fee", carol, "/v2/wallet/psbt/fund", {
    raw: { outputs: { [foreignAddress]: 20_000 } },
  });
  await s.post("fund psbt above the balance", carol, "/v2/wallet/psbt/fund", {
    raw: { outputs: { [foreignAddress]: 200_000 } },
    sat_per_vbyte: 2,
  });
  const funded = await s.post(
    "fund psbt",
    carol,
    "/v2/wallet/psbt/fund",
    { raw: { outputs: { [foreignAddress]: 20_000 } }, sat_per_vbyte: 2 },
    { ignore: ["output_index", "change_output_index"] },
  );
  await s.post("finalize psbt of another wallet", alice, "/v2/wallet/psbt/finalize", {
    funded_psbt: text(funded, "funded_psbt"),
  });
  const final = await s.post("finalize psbt", carol, "/v2/wallet/psbt/finalize", {
    funded_psbt: text(funded, "funded_psbt"),
  });
  await s.post("publish", carol, "/v2/wallet/tx", {
    tx_hex: text(final, "raw_final_tx"),
    label: "by psbt",
  });
  await s.mine(1);
  await s.get("balance after psbt", carol, "/v1/balance/blockchain");
}

export async function signing(s: Story): Promise<void> {
  const signed = await s.post("sign", alice, "/v1/signmessage", { msg: text64("hello") });
  await s.post("sign nothing", alice, "/v1/signmessage", {});
  await s.post("sign text that is not base64", alice, "/v1/signmessage", { msg: "hello world!" });
  const verify = (title: string, node: NodeName, message: string, signature: string) =>
    s.post(title, node, "/v1/verifymessage", { msg: text64(message), signature });
  await verify("verify", bob, "hello", text(signed, "signature"));
  await verify("verify own", alice, "hello", text(signed, "signature"));
  await verify("verify other text", bob, "bye", text(signed, "signature"));
  await verify("verify bad signature", bob, "hello", "!!");
  await verify("verify short signature", bob, "hello", "ybndrfg8");
  const key = await s.post("derive key", alice, "/v2/wallet/key", { key_family: 6, key_index: 0 });
  await s.post("derive next key", alice, "/v2/wallet/key/next", { key_family: 300 });
  const raw = await s.post("signer signs", alice, "/v2/signer/signmessage", {
    msg: text64("hello"),
    key_loc: { key_family: 6 },
  });
  await s.post("signer verifies", bob, "/v2/signer/verifymessage", {
    msg: text64("hello"),
    signature: text(raw, "signature"),
    pubkey: text(key, "raw_key_bytes"),
  });
  await s.post("signer without key", alice, "/v2/signer/signmessage", { msg: text64("hello") });
  await s.post("shared key", alice, "/v2/signer/sharedkey", { ephemeral_pubkey: b64(s.key.bob) });
  const address = text(await s.ask(alice, "GET", "/v1/newaddress"), "address");
  const byAddress = await s.post("sign with address", alice, "/v2/wallet/address/signmessage", {
    msg: text64("hello"),
    addr: address,
  });
  await s.post("verify with address", bob, "/v2/wallet/address/verifymessage", {
    msg: text64("hello"),
    addr: address,
    signature: text(byAddress, "signature"),
  });
  await s.post("sign with foreign address", alice, "/v2/wallet/address/signmessage", {
    msg: text64("hello"),
    addr: foreignAddress,
  });
}

export async function macaroons(s: Story): Promise<void> {
  const bake = async (title: string, pairs: readonly string[], fields: Fields = {}) => {
    const permissions = pairs
      .map((pair) => pair.split(":"))
      .map(([entity, action]) => ({ entity, action }));
    return text(await s.post(title, alice, "/v1/macaroon", { permissions, ...fields }), "macaroon");
  };
  const reader = await bake("bake", ["info:read", "invoices:read"], { root_key_id: 7 });
  const one = await bake("bake for a method", ["uri:/lnrpc.Lightning/WalletBalance"]);
  await bake("bake nothing", []);
  await bake("bake unknown entity", ["money:read"]);
  await bake("bake unknown action", ["info:delete"]);
  await bake("bake unknown method", ["uri:/lnrpc.Lightning/Nothing"]);
  await s.get("allowed", alice, "/v1/getinfo", { macaroon: reader, only: ["identity_pubkey"] });
  await s.post("denied", alice, "/v1/invoices", { value: 1 }, { macaroon: reader });
  await s.get("method allowed", alice, "/v1/balance/blockchain", {
    macaroon: one,
    only: ["locked_balance"],
  });
  await s.get("method denied", alice, "/v1/getinfo", { macaroon: one });
  await s.get("none", alice, "/v1/getinfo", { macaroon: "" });
  await s.get("bad hex", alice, "/v1/getinfo", { macaroon: "xyz" });
  await s.get("cut", alice, "/v1/getinfo", { macaroon: reader.slice(0, 40) });
  await s.get("of another node", alice, "/v1/getinfo", { macaroon: s.macaroons.bob });
  const check = (title: string, entity: string) =>
    s.post(title, alice, "/v1/macaroon/checkpermissions", {
      macaroon: b64(reader),
      permissions: [{ entity: entity, action: "read" }],
    });
  await check("check", "info");
  await check("check denied", "onchain");
  await s.get("ids", alice, "/v1/macaroon/ids");
  await s.delete("delete id", alice, "/v1/macaroon/7");
  await s.delete("delete unknown id", alice, "/v1/macaroon/8");
  await s.delete("delete id zero", alice, "/v1/macaroon/0");
  await s.get("after deletion", alice, "/v1/getinfo", { macaroon: reader });
}
