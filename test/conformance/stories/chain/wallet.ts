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
  reverseHex,
  sha256,
  text,
  unb64,
  unknownHash,
} from "../values.ts";
import { mineEach } from "./steps.ts";

/** The change output of a payment is at a random position. */
const placed = { ignore: ["output_index", "outpoint", "dest_addresses", "change_output_index"] };
const unknown = { txid_str: unknownHash, output_index: 0 };
const outputs = { [foreignAddress]: 20_000 };

async function findCoin(s: Story, amount: number): Promise<Fields> {
  const coins = list(await s.ask(carol, "POST", "/v2/wallet/utxos", {}), "utxos");
  const coin = coins.find((utxo) => Number(at(utxo, "amount_sat")) === amount);
  return {
    txid_str: at(coin, "outpoint.txid_str"),
    output_index: at(coin, "outpoint.output_index"),
  };
}

export async function badWalletRequests(s: Story): Promise<void> {
  const post = (title: string, path: string, body: Fields) => s.post(title, alice, path, body);
  const send = { addr: foreignAddress, amount: 20_000, sat_per_vbyte: 2 };
  await post("send from unknown coin", "/v1/transactions", { ...send, outpoints: [unknown] });
  await post("send from coin twice", "/v1/transactions", {
    ...send,
    outpoints: [unknown, unknown],
  });
  await post("send from bad txid", "/v1/transactions", {
    ...send,
    outpoints: [{ txid_str: "zz" }],
  });
  await post("send all from unknown coin", "/v1/transactions", {
    ...send,
    amount: 0,
    send_all: true,
    outpoints: [unknown],
  });
  await post("many to mainnet", "/v1/transactions/many", {
    AddrToAmount: { [mainnetAddress]: 5000 },
  });
  await post("outputs without rate", "/v2/wallet/send", {
    outputs: [{ value: 10 ** 9, pk_script: b64(`0014${"11".repeat(20)}`) }],
  });
  await post("no outputs", "/v2/wallet/send", { sat_per_kw: 500 });
  await s.get("transaction without txid", alice, "/v2/wallet/tx");
  await s.get("transaction with bad txid", alice, "/v2/wallet/tx?txid=zz");
  await post("label with short txid", "/v2/wallet/tx/label", { txid: b64("0102"), label: "x" });
  await post("label without text", "/v2/wallet/tx/label", { txid: b64(unknownHash) });
  await post("lease unknown coin", "/v2/wallet/utxos/lease", {
    id: b64(sha256("01")),
    outpoint: unknown,
  });
  await post("lease nothing", "/v2/wallet/utxos/lease", { id: b64(sha256("01")) });
  await post("release unknown coin", "/v2/wallet/utxos/release", {
    id: b64(sha256("01")),
    outpoint: unknown,
  });
  await post("bump nothing", "/v2/wallet/bumpfee", {});
  await post("bump unknown coin", "/v2/wallet/bumpfee", { outpoint: unknown, sat_per_vbyte: 5 });
  await post("bump close without channel", "/v2/wallet/BumpForceCloseFee", {});
  await post("bump close of unknown channel", "/v2/wallet/BumpForceCloseFee", {
    chan_point: { funding_txid_str: unknownHash },
  });
  await post("fund without template", "/v2/wallet/psbt/fund", { sat_per_vbyte: 2 });
  await post("fund with zero rate", "/v2/wallet/psbt/fund", { raw: { outputs }, sat_per_vbyte: 0 });
  await post("fund empty template", "/v2/wallet/psbt/fund", { raw: {}, sat_per_vbyte: 2 });
  await post("fund to mainnet", "/v2/wallet/psbt/fund", {
    raw: { outputs: { [mainnetAddress]: 5000 } },
    sat_per_vbyte: 2,
  });
  await post("fund to nonsense", "/v2/wallet/psbt/fund", {
    raw: { outputs: { nonsense: 5000 } },
    sat_per_vbyte: 2,
  });
  await post("fund dust", "/v2/wallet/psbt/fund", {
    raw: { outputs: { [foreignAddress]: 100 } },
    sat_per_vbyte: 2,
  });
  await post("fund from unknown coin", "/v2/wallet/psbt/fund", {
    raw: { inputs: [unknown], outputs },
    sat_per_vbyte: 2,
  });
  await post("fund nonsense", "/v2/wallet/psbt/fund", {
    psbt: b64("010203040506"),
    sat_per_vbyte: 2,
  });
  await post("finalize nothing", "/v2/wallet/psbt/finalize", {});
  await post("sign nonsense", "/v2/wallet/psbt/sign", { funded_psbt: b64("0102") });
  await post("address of unknown account", "/v2/wallet/address/next", { account: "savings" });
  await s.get("unknown account", alice, "/v2/wallet/accounts?name=savings");
  await s.get("transactions beyond the end", alice, "/v1/transactions?index_offset=99");
  const notify = (title: string, kind: string, body: Fields) =>
    s.streamed(title, alice, "POST", `/v2/chainnotifier/register/${kind}`, { body, seconds: 2 });
  await notify("confirmation without script", "confirmations", {
    txid: b64(unknownHash),
    num_confs: 1,
    height_hint: 1,
  });
  await notify("spend without script", "spends", {
    outpoint: { hash: b64(unknownHash) },
    height_hint: 1,
  });
  await notify("spend without hint", "spends", { script: b64(`0014${"11".repeat(20)}`) });
}

export async function spending(s: Story): Promise<void> {
  await s.fund(carol, 300_000);
  await s.fund(carol, 200_000, "NESTED_PUBKEY_HASH");
  await s.fund(carol, 100_000, "TAPROOT_PUBKEY");
  for (const amount of [250_000, 450_000, 550_000, 599_800]) {
    const query = { [`AddrToAmount[${foreignAddress}]`]: amount, target_conf: 6 };
    await s.get(`estimate for ${amount}`, carol, "/v1/transactions/fee", {
      query,
      only: ["fee_sat"],
    });
  }
  await s.get("addresses", carol, "/v2/wallet/addresses");
  const send = async (title: string, body: Fields) => {
    const reply = await s.post(title, carol, "/v1/transactions", {
      addr: foreignAddress,
      sat_per_vbyte: 7,
      ...body,
    });
    const txid = s.name(`tx:${title}`, text(reply, "txid"));
    await s.get(`${title}: transaction`, carol, `/v2/wallet/tx?txid=${txid}`, placed);
    await s.get(`${title}: balance`, carol, "/v1/balance/blockchain");
  };
  await send("from a nested coin", { amount: 50_000, outpoints: [await findCoin(s, 200_000)] });
  await send("all of a taproot coin", { send_all: true, outpoints: [await findCoin(s, 100_000)] });
  await s.post("leases before a block", carol, "/v2/wallet/utxos/leases", {}, placed);
  await s.mine(1);
  await s.post("leases after a block", carol, "/v2/wallet/utxos/leases", {}, placed);
  await send("with dust change", { amount: 298_700, outpoints: [await findCoin(s, 300_000)] });
  await s.mine(1);
  const unused = () => s.ask(carol, "GET", "/v1/newaddress?type=UNUSED_WITNESS_PUBKEY_HASH");
  s.nameText("address:unused", text(await unused(), "address"));
  await s.get("unused address", carol, "/v1/newaddress?type=UNUSED_WITNESS_PUBKEY_HASH");
  await s.get("accounts", carol, "/v2/wallet/accounts?name=default");
}

export async function publishing(s: Story): Promise<void> {
  const build = async (title: string, fields: Fields) => {
    const funded = await s.post(
      `fund ${title}`,
      carol,
      "/v2/wallet/psbt/fund",
      { raw: { outputs }, ...fields },
      placed,
    );
    const final = await s.ask(carol, "POST", "/v2/wallet/psbt/finalize", {
      funded_psbt: at(funded, "funded_psbt"),
    });
    for (const { id, outpoint } of list(funded, "locked_utxos") as Fields[]) {
      await s.ask(carol, "POST", "/v2/wallet/utxos/release", {
        id,
        outpoint: {
          txid_str: at(outpoint, "txid_str"),
          output_index: at(outpoint, "output_index"),
        },
      });
    }
    return unb64(text(final, "raw_final_tx"));
  };
  const publish = (title: string, raw: string, node: typeof carol | typeof bob = carol) =>
    s.post(title, node, "/v2/wallet/tx", { tx_hex: b64(raw) });
  const free = await build("below the relay fee", { sat_per_kw: 10 });
  const [first, second] = [
    await build("first", { sat_per_vbyte: 3 }),
    await build("second", { sat_per_vbyte: 2 }),
  ];
  await publish("below the relay fee", free);
  const withAmount = (hex: string) => first.replace("204e000000000000", hex.padEnd(16, "0"));
  // btcd goes on to print the witness and the scripts.
  await s.post(
    "altered",
    carol,
    "/v2/wallet/tx",
    { tx_hex: b64(withAmount("384a")) },
    { ignore: ["message"] },
  );
  await publish("dust", withAmount("10"));
  await publish("by another node", first, bob);
  await s.pause(1);
  await s.get("at the other node", bob, "/v1/transactions", {
    query: { start_height: s.height + 1 },
    ...placed,
  });
  await publish("double spend", second);
  await s.mine(1);
  await publish("confirmed", first);
  await publish("double spend of a confirmed one", second);
  await s.get("balance", carol, "/v1/balance/blockchain");
}

export async function bumping(s: Story): Promise<void> {
  const addr = text(await s.ask(carol, "GET", "/v1/newaddress"), "address");
  const txid = s.name(
    "tx:slow",
    text(
      await s.ask(alice, "POST", "/v1/transactions", { addr, amount: 60_000, sat_per_vbyte: 1 }),
      "txid",
    ),
  );
  await s.pause(1.5);
  const outpoint = await findCoin(s, 60_000);
  const bump = async (title: string, fields: Fields) => {
    await s.post(title, carol, "/v2/wallet/bumpfee", { outpoint, ...fields });
    await s.pause(1.5);
    await s.get(`${title}: sweeps`, carol, "/v2/wallet/sweeps/pending", {
      ignore: ["output_index"],
    });
    await s.get(`${title}: balance`, carol, "/v1/balance/blockchain");
  };
  await bump("later", { sat_per_vbyte: 5 });
  await bump("at once", { sat_per_vbyte: 10, immediate: true });
  await bump("again", { sat_per_vbyte: 20, immediate: true, budget: 10_000, deadline_delta: 50 });
  await bump("too little", { sat_per_vbyte: 20, immediate: true });
  await mineEach(s, 2);
  await s.get("sweeps at the end", carol, "/v2/wallet/sweeps/pending");
  await s.get("list of sweeps", carol, "/v2/wallet/sweeps?verbose=true", placed);
  await s.post("confirmed", carol, "/v2/wallet/bumpfee", {
    outpoint: { ...outpoint, txid_str: undefined, txid_bytes: b64(reverseHex(txid)) },
  });
}
