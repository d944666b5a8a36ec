import { pick } from "../bug-reports/shared.ts";
import type { Story } from "../story.ts";
import {
  at,
  b64,
  carol,
  type Fields,
  foreignAddress,
  list,
  sha256,
  text,
  unknownHash,
} from "../values.ts";

const lockId = b64(sha256("1e"));
const raw = { outputs: { [foreignAddress]: 10_000 } };

const newAddress = async (s: Story, query: string) =>
  text(await s.ask(carol, "GET", `/v1/newaddress?${query}`), "address");

async function fundCoin(s: Story, satoshis: number) {
  const txid_str = await s.fund(carol, satoshis);
  const utxos = list(await s.ask(carol, "GET", "/v1/utxos?min_confs=1&max_confs=1"), "utxos");
  const coin = utxos.find((utxo) => at(utxo, "outpoint.txid_str") === txid_str);
  return { txid_str, output_index: at(coin, "outpoint.output_index") };
}

/** Funds a PSBT, and releases its coins again. */
async function fundPsbt(s: Story, title: string, body: Fields): Promise<void> {
  const funded = await s.post(title, carol, "/v2/wallet/psbt/fund", body, {
    ignore: ["output_index"],
  });
  for (const lease of list(funded, "locked_utxos")) {
    const outpoint = { ...(at(lease, "outpoint") as Fields), txid_bytes: undefined };
    await s.ask(carol, "POST", "/v2/wallet/utxos/release", { id: at(lease, "id"), outpoint });
  }
}

export async function addresses(s: Story): Promise<void> {
  const issued = [];
  for (const number of [1, 2, 3])
    issued.push(s.nameText(`address ${number}`, await newAddress(s, "type=NESTED_PUBKEY_HASH")));
  const getUnused = (title: string) =>
    s.get(title, carol, "/v1/newaddress?type=UNUSED_NESTED_PUBKEY_HASH");
  await getUnused("none is used");
  for (const address of issued) {
    await s.payAddress(address, 100_000 + s.height);
    await getUnused(`after block ${s.height}`);
  }
}

export async function fees(s: Story): Promise<void> {
  const outpoint = await fundCoin(s, 9_000_000);
  const send = async (title: string, path: string, body: Fields) => {
    await s.post(title, carol, path, body, { only: [] });
    await s.mine(1);
  };
  await s.post("BumpFee", carol, "/v2/wallet/bumpfee", { outpoint, sat_per_byte: 3 });
  const [one, many] = [{ addr: foreignAddress, amount: 10_000 }, { AddrToAmount: raw.outputs }];
  await send("SendCoins", "/v1/transactions", { ...one, sat_per_byte: 3 });
  await send("both rates", "/v1/transactions", { ...one, sat_per_byte: 3, sat_per_vbyte: 3 });
  await send("SendMany", "/v1/transactions/many", { ...many, sat_per_byte: 3 });
  await send("SendCoins at 1,000", "/v1/transactions", { ...one, sat_per_vbyte: 1000 });
  await send("SendCoins at 1,001", "/v1/transactions", { ...one, sat_per_vbyte: 1001 });
  await send("SendMany at 1,001", "/v1/transactions/many", { ...many, sat_per_vbyte: 1001 });
  await send("SendOutputs at 1,001", "/v2/wallet/send", {
    sat_per_kw: 250_250,
    outputs: [{ value: 10_000, pk_script: b64(`0020${unknownHash}`) }],
  });
  await fundPsbt(s, "FundPsbt at 1,001", { raw, sat_per_vbyte: 1001 });
  const psbt = b64(
    `70736274ff01002902000000000110270000000000001600${"14".repeat(21)}000000000000`,
  );
  for (const max_fee_ratio of [2, 6]) {
    const body = { coin_select: { psbt, add: true }, sat_per_vbyte: 2, max_fee_ratio };
    await fundPsbt(s, `max_fee_ratio ${max_fee_ratio}`, body);
  }
}

export async function transactions(s: Story): Promise<void> {
  const body = { addr: foreignAddress, amount: 10_000, sat_per_vbyte: 2 };
  await s.ask(carol, "POST", "/v1/transactions", body);
  await s.pause(1);
  const view = (reply: unknown) => [
    ...pick(reply, "first_index last_index"),
    list(reply, "transactions").map((transaction) => at(transaction, "block_height")),
  ];
  for (const query of [
    ...["", "reverse=true", "max_transactions=2", "max_transactions=2&reverse=true"],
    ...["max_transactions=2&index_offset=2", "start_height=900&end_height=1&reverse=true"],
    ...["max_transactions=4294967295&index_offset=1", "account=default", "account=nosuch"],
    "account=imported",
  ])
    await s.get(query || "all", carol, `/v1/transactions?${query}`, { view });
  await s.mine(1);
}

export async function leases(s: Story): Promise<void> {
  const outpoint = await fundCoin(s, 700_000);
  const lease = async (title: string, fields: Fields) => {
    await s.post(title, carol, "/v2/wallet/utxos/lease", { ...fields, id: lockId, outpoint });
    await listLeases(title);
  };
  const listLeases = (title: string) =>
    s.post(`${title}: list`, carol, "/v2/wallet/utxos/leases", {}, { ignore: ["output_index"] });
  await lease("timed", {});
  await lease("no_expiry and seconds", { no_expiry: true, expiration_seconds: 60 });
  await lease("no_expiry", { no_expiry: true });
  await lease("renewed", { expiration_seconds: 600 });
  await s.post("release", carol, "/v2/wallet/utxos/release", { id: lockId, outpoint });
  await lease("release_after_spend_confs", { release_after_spend_confs: 3 });
  await s.post("release again", carol, "/v2/wallet/utxos/release", { id: lockId, outpoint });
  const order = { raw: { ...raw, inputs: [outpoint] }, sat_per_vbyte: 2 };
  for (const option of [{ input_lease_no_expiry: true }, { input_release_after_spend_confs: 3 }]) {
    const [name] = Object.keys(option);
    const fund = (title: string, fields: Fields) =>
      fundPsbt(s, `${name}: ${title}`, { ...option, ...order, ...fields });
    await fund("no ID", {});
    await fund("zero ID", { custom_lock_id: b64("00".repeat(32)) });
    await fund("seconds", { custom_lock_id: lockId, lock_expiration_seconds: 60 });
    await fund("own ID", { custom_lock_id: lockId });
  }
  const funded = await s.ask(carol, "POST", "/v2/wallet/psbt/fund", order);
  await publish(s, "spend", { funded_psbt: at(funded, "funded_psbt") });
  await listLeases("spent");
  await s.get("spent: balance", carol, "/v1/balance/blockchain");
  await s.mine(1);
  await listLeases("confirmed");
}

async function publish(s: Story, title: string, body: Fields): Promise<void> {
  const signed = await s.post(`${title}: finalize`, carol, "/v2/wallet/psbt/finalize", body);
  await s.post(title, carol, "/v2/wallet/tx", { tx_hex: at(signed, "raw_final_tx") });
  await s.pause(1);
}

/** A named account, whose coins are kept apart from those of the default one. */
export async function accounts(s: Story): Promise<void> {
  const create = (title: string, fields: Fields) =>
    s.post(title, carol, "/v2/wallet/accounts/create", { i_know_what_i_am_doing: true, ...fields });
  await create("unconfirmed", { name: "shop", i_know_what_i_am_doing: false });
  for (const name of ["", "default", "imported"]) await create(`name "${name}"`, { name });
  await create("nested", { name: "shop", address_type: "NESTED_WITNESS_PUBKEY_HASH" });
  await create("taproot", { name: "shop" });
  await create("same name", { name: "shop", address_type: "WITNESS_PUBKEY_HASH" });
  await create("witness", { name: "tips", address_type: "WITNESS_PUBKEY_HASH" });
  await create("second taproot", { name: "cold", address_type: "TAPROOT_PUBKEY" });
  await s.get("address of another type", carol, "/v1/newaddress?account=shop");
  await s.post("next address", carol, "/v2/wallet/address/next", { account: "tips" });
  const address = s.nameText("shop", await newAddress(s, "account=shop&type=TAPROOT_PUBKEY"));
  await s.payAddress(address, 20_000_000);
  await s.stop(carol);
  await s.start(carol);
  const observe = async (when: string) => {
    await s.get(`${when}: balance`, carol, "/v1/balance/blockchain");
    await s.get(`${when}: its balance`, carol, "/v1/balance/blockchain?account=shop");
    for (const account of ["", "default", "shop"]) {
      await s.get(`${when}: coins of "${account}"`, carol, "/v1/utxos", {
        query: { max_confs: 1000, account },
        view: (reply) => list(reply, "utxos").some((utxo) => Number(at(utxo, "amount_sat")) > 1e7),
      });
    }
    await s.get(`${when}: its transactions`, carol, "/v1/transactions?account=shop", {
      view: (reply) => list(reply, "transactions").map((item) => at(item, "amount")),
    });
    await s.get(`${when}: account`, carol, "/v2/wallet/accounts?name=shop");
    await s.get(`${when}: addresses`, carol, "/v2/wallet/addresses?account_name=shop");
  };
  await observe("funded");
  await s.get("all accounts", carol, "/v2/wallet/accounts", {
    view: (reply) =>
      list(reply, "accounts")
        .map((account) => pick(account, "name derivation_path"))
        .filter(([name]) => !/^act:\d\d/.test(String(name)))
        // lnd 0.22 lists the key scopes in a random order.
        .sort(),
  });
  await s.get("all addresses", carol, "/v2/wallet/addresses", {
    view: (reply) =>
      list(reply, "account_with_addresses").map((item) => pick(item, "name derivation_path")),
  });
  const large = { addr: foreignAddress, amount: 15_000_000, sat_per_vbyte: 2 };
  await s.post("the default account pays", carol, "/v1/transactions", large);
  const order = { raw, sat_per_vbyte: 2, account: "shop" };
  await fundPsbt(s, "empty account", { ...order, account: "cold" });
  await fundPsbt(s, "change type", { ...order, change_type: "CHANGE_ADDRESS_TYPE_P2TR" });
  const funded = await s.post("fund", carol, "/v2/wallet/psbt/fund", order, {
    ignore: ["output_index"],
  });
  await publish(s, "spend", { funded_psbt: at(funded, "funded_psbt"), account: "shop" });
  await s.mine(1);
  await observe("spent");
}

export async function signing(s: Story): Promise<void> {
  const [msg, key_loc] = [b64("01"), { key_family: 6 }];
  const sign = (title: string, fields: Fields) =>
    s.post(title, carol, "/v2/signer/signmessage", { ...fields, msg, key_loc });
  const tweaks = { one: "01".padStart(64, "0"), two: "02".padStart(64, "0"), short: "01" };
  const invalid = { zero: "00".repeat(32), overflowing: "ff".repeat(32) };
  for (const [name, tweak] of Object.entries({ ...tweaks, ...invalid })) {
    const signed = await sign(`tweak ${name}`, {
      schnorr_sig_mul_tweak: b64(tweak),
      schnorr_sig: true,
    });
    if (!at(signed, "signature")) continue;
    await s.post(`tweak ${name}: verify`, carol, "/v2/signer/verifymessage", {
      ...{ msg, signature: at(signed, "signature"), is_schnorr_sig: true },
      pubkey: b64(s.key.carol.slice(2)),
    });
  }
  await sign("tweak without Schnorr", { schnorr_sig_mul_tweak: b64(tweaks.two) });
  const custom = { key_family: 300, key_index: 0 };
  const useFamily = async (when: string) => {
    await s.post(`${when}: sign`, carol, "/v2/signer/signmessage", { msg, key_loc: custom });
    await s.post(`${when}: shared key`, carol, "/v2/signer/sharedkey", {
      ephemeral_pubkey: b64(s.key.bob),
      key_loc: custom,
    });
  };
  await useFamily("new family");
  await s.post("derive", carol, "/v2/wallet/key", custom);
  await useFamily("derived family");
  await s.post("remotesigner permission", carol, "/v1/macaroon", {
    permissions: [{ entity: "remotesigner", action: "generate" }],
  });
}
