import { at, type Fields, foreignAddress, list, mainnetAddress, text } from "../values.ts";
import type { BitcoindClient } from "./bitcoind-client.ts";

const addressTypes = ["bech32", "bech32m", "p2sh-segwit", "legacy"];

/** Creating, loading and choosing wallets, and their addresses. */
export async function wallets(b: BitcoindClient): Promise<void> {
  await b.calls("createwallet", {
    app: ["app"],
    again: ["app"],
    "with a space": { wallet_name: "spare one", load_on_startup: true },
    "without descriptors": { wallet_name: "old", descriptors: false },
  });
  await b.call("several wallets", "getbalance");
  await b.wallet("spare one").call("named in the path", "getbalance");
  await b.wallet("none").call("unknown wallet", "getbalance");
  await b.wallet("app").call("two names", "unloadwallet", ["miner"]);
  await b.calls("unloadwallet", { loaded: ["spare one"], again: ["spare one"], "no name": [] });
  await b.calls("loadwallet", { unloaded: ["spare one"], again: ["spare one"], unknown: ["none"] });
  await b.wallet("spare one").call("named in the path", "unloadwallet");
  await b.call("two", "listwallets");
  const app = b.wallet("app");
  await app.call("every field", "getwalletinfo", [], { complete: true });
  for (const type of addressTypes) {
    const address = await app.call(type, "getnewaddress", [type, type]);
    await app.call(type, "getaddressinfo", [address]);
  }
  await app.call("every field", "getaddressinfo", [await app.ask("getnewaddress")], {
    complete: true,
  });
  await app.calls("getaddressinfo", { foreign: [foreignAddress], invalid: ["x"] });
  await app.calls("getnewaddress", { "unknown type": ["", "p2wkh"], "reserved label": ["*"] });
}

/** Payments that the wallet refuses. */
export async function refusals(b: BitcoindClient): Promise<void> {
  const miner = b.wallet("miner");
  const order = (fields: Fields) => ({ address: foreignAddress, amount: 1, ...fields });
  const amounts = [0, -1, 0.00000293, 0.000000001, 50, 51, 21_000_001, "one", null];
  for (const amount of amounts)
    await miner.call(`amount ${amount}`, "sendtoaddress", [foreignAddress, amount]);
  await miner.calls("sendtoaddress", {
    mainnet: order({ address: mainnetAddress }),
    "rate of zero": order({ fee_rate: 0 }),
    "rate and target": order({ fee_rate: 2, conf_target: 6 }),
    "target of zero": order({ conf_target: 0 }),
    "unknown mode": order({ estimate_mode: "soon" }),
    "too small for its fee": order({ amount: 0.00001, subtractfeefromamount: true }),
    "above the maximum fee": order({ fee_rate: 71_000 }),
    "above the maximum fee, subtracted": order({ fee_rate: 71_000, subtractfeefromamount: true }),
  });
  await miner.calls("sendmany", {
    nobody: ["", {}],
    dummy: ["x", { [foreignAddress]: 1 }],
    "invalid address": ["", { x: 1 }],
    "too much": ["", { [foreignAddress]: 51 }],
    "unknown payer": { amounts: { [foreignAddress]: 1 }, subtractfeefrom: [mainnetAddress] },
    "above the maximum fee": { amounts: { [foreignAddress]: 1 }, fee_rate: 71_000 },
  });
  await miner.calls("settxfee", {
    negative: [-1],
    "too high": [0.10000001],
    highest: [0.1],
    none: [0],
  });
}

/** One payment from `miner` to `app`, before and after its block. */
export async function deposit(b: BitcoindClient): Promise<void> {
  const [miner, app] = [b.wallet("miner"), b.wallet("app")];
  const address = await app.ask("getnewaddress", "customer");
  const txid = await miner.call("with comments", "sendtoaddress", [address, 2, "rent", "app"]);
  await b.call("every field", "getmempoolentry", [txid], { complete: true });
  await app.call("every field", "gettransaction", [txid], { complete: true });
  await app.call("from an unconfirmed deposit", "sendtoaddress", [foreignAddress, 1]);
  await app.calls("listunspent", {
    "no confirmation": [0],
    "only safe": [0, 9, [], false],
    "other address": [0, 9, [foreignAddress]],
    "invalid address": [0, 9, ["x"]],
    "minimum amount": [0, 9, [], true, { minimumAmount: 3 }],
  });
  await b.calls("getrawmempool", { ids: [], verbose: [true] });
  for (const state of ["unconfirmed", "confirmed"]) {
    await miner.call(`${state}, sent`, "gettransaction", [txid]);
    await app.call(`${state}, received`, "gettransaction", [txid, true, true]);
    await miner.call(`${state}, sent`, "getbalances");
    for (const method of ["getbalances", "listtransactions", "listunspent"])
      await app.call(`${state}, received`, method);
    await b.call(state, "getmempoolentry", [txid]);
    await b.call(state, "getmempoolinfo");
    await b.call(state, "getrawtransaction", [txid, 2]);
    await b.call(`after it was ${state}`, "getblock", [await b.mine(), 2]);
  }
  await app.calls("getbalance", {
    "2 confirmations": ["*", 2],
    "3 confirmations": ["*", 3],
    dummy: ["x"],
  });
  await app.calls("listtransactions", {
    label: ["customer"],
    "other label": ["x"],
    "empty label": [""],
    skipped: ["*", 5, 1],
    negative: ["*", -1],
  });
}

/** Records the fee, the change and the replaceability of a wallet's unconfirmed transaction. */
async function noteSent(wallet: BitcoindClient, title: string, txid: unknown): Promise<void> {
  const sent = await wallet.ask("gettransaction", txid, true, true);
  wallet.note(title, {
    fee: at(sent, "fee"),
    replaceable: [
      at(sent, "bip125-replaceable"),
      at(await wallet.ask("getmempoolentry", txid), "bip125-replaceable"),
    ],
    sequences: list(sent, "decoded.vin").map((input) => at(input, "sequence")),
    outputs: list(sent, "decoded.vout")
      .map((output) => `${at(output, "value")} ${at(output, "scriptPubKey.type")}`)
      .sort(),
  });
}

/** Leaves a wallet with one confirmed coin, so that it has no choice of coins. */
async function consolidate(wallet: BitcoindClient, type = "bech32"): Promise<void> {
  await wallet.mine();
  const address = await wallet.ask("getnewaddress", "", type);
  await wallet.ask("sendtoaddress", address, await wallet.ask("getbalance"), "", "", true);
  await wallet.mine();
}

/** The transactions that the wallet builds. */
export async function payments(b: BitcoindClient): Promise<void> {
  const [miner, app] = [b.wallet("miner"), b.wallet("app")];
  const send = async (title: string, method: string, params: Fields) =>
    noteSent(miner, title, await miner.call(title, method, params));
  const pay = (title: string, fields: Fields) =>
    send(title, "sendtoaddress", { address: foreignAddress, amount: 0.5, ...fields });
  await miner.call("verbose", "sendtoaddress", {
    address: foreignAddress,
    amount: 1,
    verbose: true,
  });
  // After this many blocks with transactions, bitcoind would begin to estimate fees.
  await miner.ask("settxfee", 0.00025);
  await consolidate(miner);
  const cases: Record<string, Fields> = {
    "fee from the amount": { subtractfeefromamount: true },
    "1 sat/vbyte": { fee_rate: 1 },
    "1.001 sat/vbyte": { fee_rate: 1.001 },
    "2.5 sat/vbyte": { fee_rate: 2.5 },
    "just below the maximum fee": { fee_rate: 70_000 },
    replaceable: { replaceable: true },
    irreplaceable: { replaceable: false },
  };
  for (const type of addressTypes)
    cases[`to ${type}`] = { address: await app.ask("getnewaddress", "", type) };
  for (const [title, fields] of Object.entries(cases)) {
    await pay(title, fields);
    await consolidate(miner);
  }
  for (const type of addressTypes.toReversed()) {
    await consolidate(miner, type);
    await pay(`from ${type}`, {});
  }
  await pay("irreplaceable child of a replaceable parent", { replaceable: false });
  const legacy = text(cases, "to legacy.address");
  const amounts = { [legacy]: 0.1, [text(cases, "to p2sh-segwit.address")]: 0.2 };
  const batches = {
    batch: {},
    "irreplaceable batch": { replaceable: false },
    "batch with a payer": { subtractfeefrom: [legacy] },
  };
  for (const [title, fields] of Object.entries(batches)) {
    await consolidate(miner);
    await send(title, "sendmany", { amounts, ...fields });
  }
  await consolidate(miner);
}

/** A wallet that keeps paying without a block. */
export async function longChain(b: BitcoindClient): Promise<void> {
  const miner = b.wallet("miner");
  const countPayments = async (title: string) => {
    const replies = [];
    for (let count = 0; count < 55; count++)
      replies.push(await miner.ask("sendtoaddress", foreignAddress, 0.01));
    b.note(title, {
      sent: replies.filter((reply) => typeof reply === "string").length,
      last: replies.at(-1),
    });
  };
  await consolidate(miner);
  await countPayments("from one coin");
  await miner.call("at the limit", "sendmany", ["", { [foreignAddress]: 0.01 }]);
  await miner.call("too much at the limit", "sendtoaddress", [foreignAddress, 1000]);
  await miner.call("at the limit", "getbalances");
  await b.mine();
  await miner.call("after a block", "sendtoaddress", [await miner.ask("getnewaddress"), 10]);
  await b.mine();
  await countPayments("from two coins");
  await b.mine();
}
