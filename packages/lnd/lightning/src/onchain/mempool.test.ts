import assert from "node:assert/strict";
import { test } from "node:test";
import { createChainLab, foreignAddress, kit, ln, toScript } from "../testing/memory-lab.ts";

test("a block reward is announced as unconfirmed, and then as confirmed", async () => {
  const lab = await createChainLab();
  const node = await lab.start();
  const { address } = await node.call(ln.NewAddress);
  const events = node.stream(ln.SubscribeTransactions);
  await events.take();
  lab.ledger.mine(1, toScript(address));
  assert.deepEqual(
    (await events.take()).map(({ num_confirmations }) => num_confirmations),
    [0, 1],
  );
});

test("a fee bump that would be the 26th transaction of a chain is not published", async () => {
  const lab = await createChainLab();
  const node = await lab.start();
  await lab.fund(node, 1_000_000);
  const payAndBump = async (count: number) => {
    const payment = { addr: foreignAddress, amount: 1000, spend_unconfirmed: true };
    for (let sent = 0; sent < count; sent++) await node.call(ln.SendCoins, payment);
    const { utxos } = await node.call(ln.ListUnspent, { max_confs: 1 });
    await node.call(kit.BumpFee, {
      outpoint: utxos[0]?.outpoint ?? assert.fail("no change"),
      sat_per_vbyte: 5,
      immediate: true,
    });
    return lab.ledger.chain.mempool.length;
  };
  assert.equal(await payAndBump(24), 25);
  await lab.mine();
  assert.equal(await payAndBump(25), 25);
  await lab.mine();
  assert.equal(lab.ledger.chain.mempool.length, 1);
});
