import assert from "node:assert/strict";
import { test } from "node:test";
import { poll } from "@leaderlab/clock";
import { createRealClock } from "@leaderlab/clock/real";
import { type Lab, startLab } from "@leaderlab/lab-core";
import * as lnd from "@leaderlab/proto/lnd";
import { createRpcClient } from "@leaderlab/rpc/client";
import { callRest } from "../harness/lab-app.ts";

const options = { timeout: 300_000 };
const clock = createRealClock();
const retry = <T>(attempt: () => Promise<T>) =>
  poll(clock, () => attempt().catch(() => undefined), { timeoutMs: 60_000, intervalMs: 10 });
const newAddress = async (lab: Lab) => (await callRest(lab, "/v1/newaddress")).address as string;
const foreignAddress = "bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080";

/** An app that credits confirmed deposits from its stream, which it reopens without a pause. */
async function startWatcher(lab: Lab, catchesUp: boolean) {
  const client = createRpcClient(lab.grpcHost, { ca: Buffer.from(lab.cert) });
  const stopping = new AbortController();
  const settings = { metadata: { macaroon: lab.macaroon }, signal: stopping.signal };
  const { SubscribeTransactions, GetTransactions } = lnd.lightning.methods;
  const list = async () => (await client.unary(GetTransactions, {}, settings)).transactions;
  const credits = new Map((await list()).map(({ tx_hash }) => [tx_hash, 0]));
  const credit = ({ tx_hash, amount, num_confirmations }: lnd.Transaction) => {
    if (num_confirmations > 0) credits.getOrInsert(tx_hash, 1000 * Number(amount));
  };
  const follow = async () => {
    for await (const each of client.serverStream(SubscribeTransactions, {}, settings)) credit(each);
  };
  const catchUp = () => retry(async () => stopping.signal.aborted || (await list()).map(credit));
  const watch = async () => {
    while (!stopping.signal.aborted)
      await Promise.allSettled([follow(), catchesUp && catchUp(), clock.sleep(1)]);
  };
  const watching = watch();
  await list();
  return {
    getCreditedMsat: () => credits.values().reduce((total, msat) => total + msat, 0),
    async [Symbol.asyncDispose]() {
      stopping.abort();
      await watching;
      client.close();
    },
  };
}

for (const confirmed of [true, false]) {
  const miner = confirmed ? "fund" : "the next mine";
  test(
    `a stream alone misses the block of ${miner} after a fault at unconfirmed`,
    options,
    async () => {
      await using lab = await startLab({ web: false });
      const address = await newAddress(lab);
      const sweep = async (catchesUp: boolean, only: string) => {
        await using watcher = await startWatcher(lab, catchesUp);
        return await lab.sweep({
          async run() {
            await lab.counterparty.fund(address, 10_000, { confirmed });
            if (!confirmed) await lab.counterparty.mine(3);
          },
          check: ({ gainedMsat }) => assert.equal(watcher.getCreditedMsat(), gainedMsat),
          ...{ only, patience: "2s", stall: "200ms", log() {} },
        });
      };
      const only = confirmed ? "unconfirmed" : "stop unconfirmed";
      assert.equal((await sweep(true, only)).played.includes("stall unconfirmed"), confirmed);
      await assert.rejects(sweep(false, "kill unconfirmed"), {
        code: "LAB_SWEEP_FAILED",
        message: /while a deposit was unconfirmed. The deposit confirmed before your app was back/,
      });
    },
  );
}

test("blocks, polls and earlier transactions add no points", options, async () => {
  await using lab = await startLab({ web: false });
  const { txid: earlier } = await lab.counterparty.fund("lnd", 10_000);
  const lookUp = (txid: string) => callRest(lab, `/v2/wallet/tx?txid=${txid}`);
  await lookUp(earlier);
  await lab.failAt(null);
  await lab.counterparty.fund(foreignAddress, 10_000);
  const { txid } = await lab.counterparty.fund(await newAddress(lab), 10_000, { confirmed: false });
  for (let block = 0; block < 3; block++) {
    for (const each of [earlier, txid, txid]) await lookUp(each);
    await callRest(lab, "/v1/transactions");
    await lab.counterparty.mine();
  }
  assert.deepEqual(lab.points().passed, [
    ...["before:NewAddress", "lost:NewAddress", "unconfirmed"],
    ...["lost:GetTransaction:UNCONFIRMED", "lost:GetTransactions", "lost:GetTransaction:CONFIRMED"],
  ]);
});

test(
  "the gain has the node's own change, and a deposit only once it confirms",
  options,
  async () => {
    await using lab = await startLab({ web: false });
    await lab.counterparty.fund("lnd", 50_000, { confirmed: false });
    assert.equal(lab.status().gainedMsat, 0);
    const { txid } = await callRest(lab, "/v1/transactions", {
      addr: foreignAddress,
      amount: 20_000,
    });
    const sentMsat = 1000 * (await callRest(lab, `/v2/wallet/tx?txid=${txid}`)).amount;
    assert.ok(await retry(async () => lab.status().gainedMsat === sentMsat));
    await lab.counterparty.mine();
    assert.equal(lab.status().gainedMsat, 50_000_000 + sentMsat);
  },
);

test("a send that is repeated overspends, unless it is the same transaction", options, async () => {
  await using lab = await startLab({ web: false });
  const send = () =>
    callRest(lab, "/v1/transactions", {
      addr: foreignAddress,
      amount: 5000,
      spend_unconfirmed: true,
    });
  const sign = async () => {
    const template = { raw: { outputs: { [foreignAddress]: 5000 } }, sat_per_vbyte: 2 };
    const { funded_psbt } = await callRest(lab, "/v2/wallet/psbt/fund", {
      ...template,
      spend_unconfirmed: true,
    });
    return (await callRest(lab, "/v2/wallet/psbt/finalize", { funded_psbt })).raw_final_tx;
  };
  const publish = async (tx_hex: string) =>
    (await callRest(lab, "/v2/wallet/tx", { tx_hex })).publish_error === "";
  const sweep = (method: string, withdraw: () => Promise<unknown>) =>
    lab.sweep({
      run: () => withdraw().then(() => lab.counterparty.mine()),
      ...{ check() {}, only: `kill lost:${method}`, log() {} },
    });
  const republish = async () => {
    const raw = await sign();
    await retry(() => publish(raw));
  };
  assert.equal((await sweep("PublishTransaction", republish)).played.length, 1);
  const overspent = { code: "LAB_SWEEP_FAILED", message: /made 2 payments or sends/ };
  const signAgain = () => retry(async () => publish(await sign()));
  await assert.rejects(sweep("PublishTransaction", signAgain), overspent);
  await assert.rejects(
    sweep("SendCoins", () => retry(async () => (await send()).txid)),
    overspent,
  );
});

test("the gain follows a deposit that is replaced or reorganized", options, async () => {
  await using lab = await startLab({ web: false });
  const { fund, mine, reorg, replaceTransaction } = lab.counterparty;
  const address = await newAddress(lab);
  const send = async (satoshis: number) =>
    (await fund(address, satoshis, { confirmed: false })).txid;
  const steps: readonly [string, () => Promise<unknown>, number][] = [
    ["redirected", async () => replaceTransaction(await send(1000), "redirect"), 0],
    ["redirected and mined", mine, 0],
    ["bumped", async () => replaceTransaction(await send(2000), "bump"), 0],
    ["bumped and mined", mine, 2000],
    ["unconfirmed again", () => reorg(1, "unconfirm"), 0],
    ["confirmed again", mine, 2000],
    ["moved to another block", () => reorg(1, "reconfirm"), 2000],
    ["dropped", () => fund(address, 4000).then(() => reorg(1, "drop")), 2000],
    ["dropped and mined", mine, 2000],
  ];
  for (const [name, step, satoshis] of steps) {
    await step();
    assert.equal(lab.status().gainedMsat, 1000 * satoshis, name);
  }
});

test("the gain leaves out any number of unconfirmed deposits", options, async () => {
  await using lab = await startLab({ web: false, real: false });
  const address = await newAddress(lab);
  for (let count = 0; count < 101; count++)
    await lab.counterparty.fund(address, 1000, { confirmed: false });
  assert.equal(lab.status().gainedMsat, 0);
});

test("the gain counts the coins of a cooperative close before it confirms", options, async () => {
  await using lab = await startLab({ web: false });
  const { channels } = await callRest(lab, "/v1/channels");
  const [funding_txid_str, output_index] = channels[0].channel_point.split(":");
  const client = createRpcClient(lab.grpcHost, { ca: Buffer.from(lab.cert) });
  using _ = { [Symbol.dispose]: () => client.close() };
  const request = { channel_point: { funding_txid_str, output_index: Number(output_index) } };
  const settings = { metadata: { macaroon: lab.macaroon } };
  const updates = client.serverStream(lnd.lightning.methods.CloseChannel, request, settings);
  const { value } = await updates[Symbol.asyncIterator]().next();
  const txid = Buffer.from(value.close_pending.txid).reverse().toString("hex");
  // The block brings the lab's copy of a real node up to date.
  await lab.counterparty.mine(1, { exclude: [txid] });
  const { gainedMsat } = lab.status();
  await lab.counterparty.mine();
  assert.equal(gainedMsat, lab.status().gainedMsat);
});
