import assert from "node:assert/strict";
import { test } from "node:test";
import { createChainLab, kit, ln, toScript } from "../testing/memory-lab.ts";

test("ListUnspent lists the newest coins first", async () => {
  const lab = await createChainLab();
  const node = await lab.start();
  for (const amount of [10_000, 20_000]) await lab.fund(node, amount);
  lab.ledger.deposit(toScript((await node.call(ln.NewAddress)).address), 30_000n);
  const { utxos } = await node.call(kit.ListUnspent);
  assert.deepEqual(
    utxos.map(({ amount_sat }) => amount_sat),
    ["30000", "20000", "10000"],
  );
});

test("with a fee rate, the relay fee is lnd's floor, as with bitcoind", async () => {
  const lab = await createChainLab();
  const node = await lab.start();
  lab.ledger.fees.setRate(25);
  assert.deepEqual(await node.call(kit.EstimateFee, { conf_target: 6 }), {
    sat_per_kw: "6250",
    min_relay_fee_sat_per_kw: "253",
  });
});
