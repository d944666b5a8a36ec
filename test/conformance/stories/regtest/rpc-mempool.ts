import { at, foreignAddress, unknownHash } from "../values.ts";
import type { BitcoindClient } from "./bitcoind-client.ts";
import {
  createOpenCoin,
  type OpenCoin,
  type RawOutput,
  spendOpenCoins,
} from "./raw-transaction.ts";

const coinSat = 1_000_000;
const paidSat = coinSat - 2000;
const dataScript = "6a026869";

/** Confirms 60 coins of `coinSat`, and returns a function that hands them out. */
async function prepareCoins(b: BitcoindClient): Promise<(sequence?: number) => OpenCoin> {
  const outputs = [...Array<number>(60).fill(coinSat), 39 * coinSat];
  const coin = await createOpenCoin(b.wallet("miner"));
  const txid = String(await b.ask("sendrawtransaction", spendOpenCoins([coin], outputs)));
  await b.mine();
  let index = 0;
  return (sequence) => ({ txid, index: index++, ...(sequence !== undefined && { sequence }) });
}

/** Tests a transaction and sends it. Resolves with its txid, if it was accepted. */
async function submit(b: BitcoindClient, title: string, hex: string): Promise<string> {
  await b.call(title, "testmempoolaccept", [[hex]]);
  return String(await b.call(title, "sendrawtransaction", [hex]));
}

/** The checks of a single raw transaction. */
export async function rawTransactions(b: BitcoindClient): Promise<void> {
  const take = await prepareCoins(b);
  const height = Number(await b.ask("getblockcount"));
  const paying = (...outputs: RawOutput[]) => spendOpenCoins([take()], outputs);
  const having = (fields: Parameters<typeof spendOpenCoins>[2]) =>
    spendOpenCoins([take()], [paidSat], fields);
  const twice = take();
  const cases = {
    "unknown coin": spendOpenCoins([{ txid: unknownHash, index: 0 }], [paidSat]),
    "one coin twice": spendOpenCoins([twice, twice], [paidSat]),
    "relative lock": spendOpenCoins([take(10)], [paidSat]),
    "no output": paying(),
    "no fee": paying(coinSat),
    "negative fee": paying(coinSat + 1),
    "absurd fee": paying(1000),
    dust: paying(paidSat, 329),
    "just above dust": paying(paidSat, 330),
    data: paying(paidSat, [0, dataScript]),
    burn: paying(paidSat, [500, dataScript]),
    "nonstandard script": paying([paidSat, "51".repeat(9)]),
    "locked until the next block": having({ lockTime: height + 1 }),
    "locked until this block": having({ lockTime: height }),
    "version 1": having({ version: 1 }),
    "version 3": having({ version: 3 }),
    "version 4": having({ version: 4 }),
    "other witness script": having({ witness: ["00"] }),
    "unclean stack": having({ witness: ["02", "51"] }),
    "not hex": "xyz",
  };
  for (const [title, hex] of Object.entries(cases)) await submit(b, title, hex);
  await b.calls("sendrawtransaction", {
    "absurd fee without a limit": [cases["absurd fee"], 0],
    "allowed burn": [cases.burn, 0.1, 0.001],
    "limit too high": [cases.data, 1],
  });
  await b.calls("testmempoolaccept", { nothing: [[]], two: [[paying(paidSat), paying(paidSat)]] });
  await b.calls("decoderawtransaction", {
    data: [cases.data],
    nonstandard: [cases["nonstandard script"]],
    empty: [""],
  });
  await b.mine();
}

/** Transactions that depend on others, or conflict with them. */
export async function relatives(b: BitcoindClient): Promise<void> {
  const take = await prepareCoins(b);
  const [coin, contested] = [take(), take()];
  const hex = spendOpenCoins([coin], [paidSat]);
  const parent = await submit(b, "parent", hex);
  await submit(b, "parent again", hex);
  const child = await submit(
    b,
    "child",
    spendOpenCoins([{ txid: parent, index: 0, sequence: 0xffffffff }], [paidSat - 500]),
  );
  await b.calls("getmempoolentry", { parent: [parent], child: [child], unknown: [unknownHash] });
  await b.calls("gettxout", {
    spent: [coin.txid, coin.index],
    "spent, without the mempool": [coin.txid, coin.index, false],
    unconfirmed: [child, 0],
    "unconfirmed, without the mempool": [child, 0, false],
  });
  await b.ask("sendrawtransaction", spendOpenCoins([contested], [paidSat]));
  await submit(b, "replacement", spendOpenCoins([contested], [paidSat - 9000]));
  await b.mine();
  await submit(b, "parent after its block", hex);
  await submit(b, "spent in a block", spendOpenCoins([coin], [paidSat - 1]));
}

/** The limits on the number and the size of unconfirmed ancestors and descendants. */
export async function chainLimits(b: BitcoindClient): Promise<void> {
  const take = await prepareCoins(b);
  const send = async (coins: readonly OpenCoin[], outputs: readonly RawOutput[]) =>
    String(await b.ask("sendrawtransaction", spendOpenCoins(coins, outputs)));
  const root = await send([take()], [500_000, 100_000, 100_000, 290_000]);
  let tip = root;
  for (let length = 2; length <= 25; length++)
    tip = await send([{ txid: tip, index: 0 }], [500_000 - 1000 * length]);
  await submit(b, "26th in a chain", spendOpenCoins([{ txid: tip, index: 0 }], [400_000]));
  await submit(b, "carve-out", spendOpenCoins([{ txid: root, index: 1 }], [90_000]));
  await submit(b, "second carve-out", spendOpenCoins([{ txid: root, index: 2 }], [90_000]));
  const parents = [];
  for (let count = 0; count < 25; count++)
    parents.push({ txid: await send([take()], [paidSat]), index: 0 });
  await submit(b, "25 parents", spendOpenCoins(parents, [24 * coinSat + 900_000]));
  const grandchild = { txid: await send(parents.slice(0, 1), [paidSat - 1000]), index: 0 };
  await submit(
    b,
    "25 ancestors",
    spendOpenCoins([grandchild, ...parents.slice(2)], [23 * coinSat + 900_000]),
  );
  // Each of these transactions has about 52,000 vbytes.
  const padding = Array<number>(1200).fill(330);
  const large = [{ txid: await send([take()], [500_000, ...padding]), index: 0 }];
  const otherLarge = { txid: await send([take()], [500_000, ...padding]), index: 0 };
  await submit(b, "large ancestors", spendOpenCoins([...large, otherLarge], [990_000]));
  const largeChild = spendOpenCoins(large, padding);
  b.note("large descendant", await b.ask("sendrawtransaction", largeChild));
  b.note("transactions in the block", at(await b.ask("getblock", await b.mine()), "nTx"));
}

/** Methods that suites rarely call. */
export async function otherMethods(b: BitcoindClient): Promise<void> {
  const app = b.wallet("app");
  await app.call("unused address", "getreceivedbyaddress", [await app.ask("getnewaddress")]);
  await app.call("tip", "listsinceblock", [await b.ask("getbestblockhash")]);
  await b.call("no input", "createrawtransaction", [[], { [foreignAddress]: 1 }]);
}
