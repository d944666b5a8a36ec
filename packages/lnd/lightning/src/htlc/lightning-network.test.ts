import assert from "node:assert/strict";
import { test } from "node:test";
import { foreignAddress, toScript } from "../testing/memory-lab.ts";
import { createChainNetwork } from "./lightning-network.ts";

const clock = { unixNow: () => 1_700_000_000_000 };

test("a chain can start at height 1, and its faucet still pays", async () => {
  const { ledger } = await createChainNetwork(clock, { height: 1 });
  assert.equal(ledger.chain.tip.height, 1);
  ledger.fund(toScript(foreignAddress), 1_000_000n);
  assert.equal(ledger.chain.coinsOf(toScript(foreignAddress))[0]?.height, 2);
});

test("an invalid initial height is rejected", async () => {
  for (const height of [-1, 1.5, 1e9])
    await assert.rejects(createChainNetwork(clock, { height }), { name: "LedgerError" });
});
