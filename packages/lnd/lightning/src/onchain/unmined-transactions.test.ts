// The story `reorgs` compares 0.22.0 with a recording. These tests cover what it cannot.
import assert from "node:assert/strict";
import { test } from "node:test";
import { createChainLab, ln, toScript } from "../testing/memory-lab.ts";

async function start(version: string) {
  const lab = await createChainLab();
  const flag = `--sim.version=${version}`;
  const node = await lab.start(flag);
  const script = toScript((await node.call(ln.NewAddress)).address);
  return {
    ...lab,
    node,
    txid: lab.ledger.deposit(script, 5000n).txid,
    restart: () => lab.restart(node, flag),
    /** Returns the wallet's total balance, and how many transactions it lists. */
    read: async () => [
      Number((await node.call(ln.WalletBalance)).total_balance),
      (await node.call(ln.GetTransactions)).transactions.length,
    ],
  };
}

test("before 0.22, a deposit and its fee bump both count until one confirms", async () => {
  const { ledger, txid, read, mine } = await start("0.21.8");
  ledger.replacements.replace(txid, "bump");
  assert.deepEqual(await read(), [10_000, 2]);
  await mine();
  assert.deepEqual(await read(), [5000, 1]);
});

test("before 0.22, a redirected deposit counts until the node restarts", async () => {
  const { ledger, txid, read, mine, restart } = await start("0.21.8");
  ledger.replacements.replace(txid, "redirect");
  await mine();
  assert.deepEqual(await read(), [5000, 1]);
  await restart();
  assert.deepEqual(await read(), [0, 0]);
});

test("a wallet that an earlier release stored keeps its unconfirmed deposits", async () => {
  const { ledger, node, read, restart } = await start("0.22.0");
  await node.process.kill();
  ledger.walletRecords.clear();
  await restart();
  assert.deepEqual(await read(), [5000, 1]);
});
