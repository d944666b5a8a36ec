import assert from "node:assert/strict";
import { test } from "node:test";
import { createChainLab, foreignAddress, ln, toScript } from "../testing/memory-lab.ts";
import type { MemoryNode } from "../testing/memory-node.ts";

const lab = await createChainLab();
const flag = `--upfront-shutdown-address=${foreignAddress}`;

const listCloseAddresses = async (node: MemoryNode) =>
  (await node.call(ln.ListChannels)).channels.map(({ close_address }) => close_address);

test("a cooperative close pays the configured address, or the one issued at the opening", async () => {
  const [funder, fundee] = [await lab.start(flag), await lab.start("--enable-upfront-shutdown")];
  const { point } = await lab.open(funder, fundee, { push_sat: 70_000 });
  const [issued = ""] = await listCloseAddresses(fundee);
  assert.deepEqual(await listCloseAddresses(funder), [foreignAddress]);
  assert.match(issued, /^bcrt1p/);
  await funder.stream(ln.CloseChannel, { channel_point: point }).next();
  await lab.mine(6);
  assert.equal(lab.ledger.chain.coinsOf(toScript(foreignAddress)).length, 1);
  assert.equal(lab.ledger.chain.coinsOf(toScript(issued)).length, 1);
  assert.equal((await fundee.call(ln.WalletBalance)).confirmed_balance, "70000");
});

test("close_address overrides the configured address, which overrides a new one", async () => {
  const flags = [flag, "--enable-upfront-shutdown"];
  const [funder, fundee] = [await lab.start(...flags), await lab.start(...flags)];
  const { address } = await funder.call(ln.NewAddress);
  await lab.open(funder, fundee, { close_address: address });
  assert.deepEqual(await listCloseAddresses(funder), [address]);
  assert.deepEqual(await listCloseAddresses(fundee), [foreignAddress]);
});

test("a node does not start with an address of another network", async () => {
  const node = await lab.start();
  const mainnet = "bc1qw508d6qejxtdg4y5r3zarvary0c5xw7kv8f3t4";
  await node.process.kill();
  await node.launch(["--noseedbackup", `--upfront-shutdown-address=${mainnet}`]);
  await lab.clock.advance(1000);
  assert.deepEqual(node.events.findLast((event) => event.kind === "exited")?.exit, {
    code: 1,
    message: `unable to create server: error parsing upfront shutdown: invalid address: ${mainnet} is not a regtest address`,
  });
});
