import assert from "node:assert/strict";
import { test } from "node:test";
import { bytes, createChainLab, kit } from "../testing/memory-lab.ts";
import { outcomeOf } from "../testing/probes.ts";

const addr = "bcrt1qw508d6qejxtdg4y5r3zarvary0c5xw7kygt080";

/** Starts a node of a release, and returns a request to fund a PSBT with a lease until its spend. */
async function prepare(version: string) {
  const lab = await createChainLab();
  const node = await lab.start(`--sim.version=${version}`);
  await lab.fund(node, 100_000);
  const request = {
    raw: { outputs: { [addr]: 10_000 } },
    sat_per_vbyte: 2,
    custom_lock_id: bytes(32),
    input_release_after_spend_confs: 3,
  };
  const countLeases = async () => (await node.call(kit.ListLeases)).locked_utxos.length;
  return { lab, node, request, countLeases };
}

test("on 0.21.8, a lease outlasts its time, and ends once its spend has the confirmations", async () => {
  const { lab, node, request, countLeases } = await prepare("0.21.8");
  const { funded_psbt } = await node.call(kit.FundPsbt, request);
  await lab.clock.advance(3_600_000);
  assert.equal(await countLeases(), 1);
  const { raw_final_tx } = await node.call(kit.FinalizePsbt, { funded_psbt });
  await node.call(kit.PublishTransaction, { tx_hex: raw_final_tx });
  await lab.mine(2);
  assert.equal(await countLeases(), 1);
  await lab.mine(1);
  assert.equal(await countLeases(), 0);
});

test("0.22 refuses a lease until the spend, instead of granting one that expires", async () => {
  const { node, request, countLeases } = await prepare("0.22.0");
  assert.match(await outcomeOf(node.call(kit.FundPsbt, request)), /no longer supported/);
  assert.equal(await countLeases(), 0);
});
