import type { Story } from "../story.ts";
import {
  alice,
  at,
  b64,
  bob,
  type Fields,
  foreignAddress,
  reverseHex,
  sha256,
  stranger,
  text,
  unknownHash,
} from "../values.ts";

const unknown = { txid_str: unknownHash, output_index: 0 };
const raw = { outputs: { [foreignAddress]: 10_000 } };
const pk_script = b64(`0020${unknownHash}`);
const lndLockId = "ede19a92ed321a4705f8a1cccc1d4f6182545d4bb4fae08bd5937831b7e38f98";

/** Requests that the on-chain wallet refuses. lnd 0.22 has a new wallet, with other words for many. */
export async function walletErrors(s: Story): Promise<void> {
  const txid = await s.fund(alice, 100_000);
  const coin = { txid_str: txid, output_index: 0 };
  const post = (
    title: string,
    path: string,
    body: Fields,
    node: typeof alice | typeof bob = alice,
  ) => s.post(title, node, path, body, { only: [] });
  const fund = (title: string, fields: Fields) =>
    post(`FundPsbt: ${title}`, "/v2/wallet/psbt/fund", { sat_per_vbyte: 2, ...fields });

  for (const account of ["nosuch", "imported"]) {
    const get = (name: string, path: string) =>
      s.get(`${name}: ${account}`, alice, `${path}=${account}`);
    await get("NewAddress", "/v1/newaddress?type=TAPROOT_PUBKEY&account");
    await get("unused address", "/v1/newaddress?type=UNUSED_NESTED_PUBKEY_HASH&account");
    await get("WalletBalance", "/v1/balance/blockchain?account");
    await get("ListUnspent", "/v1/utxos?max_confs=9&account");
    await get("ListAccounts", "/v2/wallet/accounts?name");
    await get("ListAccounts by type", "/v2/wallet/accounts?address_type=TAPROOT_PUBKEY&name");
    await get("ListAddresses", "/v2/wallet/addresses?account_name");
    await post(`NextAddr: ${account}`, "/v2/wallet/address/next", { account });
    await fund(account, { raw, account });
  }
  await s.get("ListAddresses", bob, "/v2/wallet/addresses");

  const amounts = { dust: 100, zero: 0, negative: -1, huge: 3e15, "above the balance": 200_000 };
  for (const [name, amount] of Object.entries(amounts)) {
    const outputs = { [foreignAddress]: amount };
    await post(`SendCoins: ${name}`, "/v1/transactions", { addr: foreignAddress, amount });
    await post(`SendMany: ${name}`, "/v1/transactions/many", { AddrToAmount: outputs });
    await s.get(`EstimateFee: ${name}`, alice, "/v1/transactions/fee", {
      query: { target_conf: 6, [`AddrToAmount[${foreignAddress}]`]: amount },
    });
    const body = { sat_per_kw: 500, outputs: [{ value: amount, pk_script }] };
    await post(`SendOutputs: ${name}`, "/v2/wallet/send", body);
    if (amount < 0) continue;
    await fund(name, { raw: { outputs } });
    await fund(`${name} from a coin`, { raw: { outputs, inputs: [coin] } });
  }
  await post("SendMany: nothing", "/v1/transactions/many", {});
  await s.get("EstimateFee: nothing", alice, "/v1/transactions/fee?target_conf=6");
  await post("SendOutputs: no rate", "/v2/wallet/send", { outputs: [{ value: 9000, pk_script }] });
  await fund("nothing", { raw: {} });
  await fund("unknown coin", { raw: { ...raw, inputs: [unknown] } });
  await fund("a coin twice", { raw: { ...raw, inputs: [coin, coin] } });
  // lnd 0.21 accepts that, and leases the coin.
  await s.ask(alice, "POST", "/v2/wallet/utxos/release", { id: b64(lndLockId), outpoint: coin });
  const send = { addr: foreignAddress, amount: 10_000 };
  await post("SendCoins: unknown coin", "/v1/transactions", { ...send, outpoints: [unknown] });
  await post("SendCoins: too few confirmations", "/v1/transactions", {
    ...send,
    outpoints: [coin],
    min_confs: 9,
  });
  await post("SendCoins: empty wallet", "/v1/transactions", send, bob);

  const id = b64(sha256("1e"));
  for (const [name, path] of Object.entries({ LeaseOutput: "lease", ReleaseOutput: "release" }))
    await post(`${name}: unknown coin`, `/v2/wallet/utxos/${path}`, { id, outpoint: unknown });
  await post("BumpFee: unknown coin", "/v2/wallet/bumpfee", { outpoint: unknown });
  await post("BumpFee: confirmed coin", "/v2/wallet/bumpfee", { outpoint: coin });
  await s.get("GetTransaction: unknown", alice, `/v2/wallet/tx?txid=${unknownHash}`);
  const label = (title: string, hex: string) =>
    post(`LabelTransaction: ${title}`, "/v2/wallet/tx/label", { txid: b64(hex), label: "a" });
  await label("unknown", unknownHash);
  for (const title of ["first", "second"]) await label(title, reverseHex(txid));
  const script = { internal_public_key: b64(stranger.slice(2)), root_hash_only: b64(unknownHash) };
  for (const title of ["first", "second"])
    await post(`ImportTapscript: ${title}`, "/v2/wallet/tapscript/import", script);

  const order = { raw, sat_per_vbyte: 2 };
  const funded_psbt = text(
    await s.ask(alice, "POST", "/v2/wallet/psbt/fund", order),
    "funded_psbt",
  );
  await post("SendCoins: leased coin", "/v1/transactions", { ...send, outpoints: [coin] });
  await post("FinalizePsbt: nosuch", "/v2/wallet/psbt/finalize", {
    funded_psbt,
    account: "nosuch",
  });
  await post("FinalizePsbt: foreign", "/v2/wallet/psbt/finalize", { funded_psbt }, bob);
  await s.post("SignPsbt: foreign", bob, "/v2/wallet/psbt/sign", { funded_psbt });
  const signed = await s.ask(alice, "POST", "/v2/wallet/psbt/finalize", { funded_psbt });
  const spend = { tx_hex: at(signed, "raw_final_tx") };
  const events = await s.subscribe(bob, "/v1/transactions/subscribe");
  await post("PublishTransaction: foreign", "/v2/wallet/tx", spend, bob);
  await s.take("events of a foreign transaction", events, {
    seconds: 2,
    close: true,
    view: (lines) => lines.length,
  });
  await s.get("a foreign transaction", bob, "/v1/transactions", { only: ["transactions.length"] });
  await post("PublishTransaction: in the mempool", "/v2/wallet/tx", spend);
  await post("LeaseOutput: spent", "/v2/wallet/utxos/lease", { id, outpoint: coin });
  await s.mine(1);
  await post("PublishTransaction: confirmed", "/v2/wallet/tx", spend);
  await post("SendCoins: spent coin", "/v1/transactions", { ...send, outpoints: [coin] });
}
