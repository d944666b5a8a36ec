import assert from "node:assert/strict";
import { test } from "node:test";
import { createChainLab, ln } from "../testing/memory-lab.ts";
import type { MemoryNode } from "../testing/memory-node.ts";

/** Opens two channels from alice to bob, while the estimate is 25 sat/vbyte. */
async function prepare() {
  const lab = await createChainLab();
  lab.ledger.fees.setRate(25);
  const [alice, bob] = [await lab.start(), await lab.start()];
  const { point, text } = await lab.open(alice, bob, { push_sat: 200_000 });
  await lab.open(alice, bob);
  const close = async (request: object) => {
    const updates = alice.stream(ln.CloseChannel, { channel_point: point, ...request });
    await updates.take();
    return updates.end ?? "";
  };
  return { lab, alice, bob, close, channel: lab.ledger.channelAt(text) ?? assert.fail() };
}

async function listActive(node: MemoryNode): Promise<readonly boolean[]> {
  return (await node.call(ln.ListChannels)).channels.map(({ active }) => active);
}

test("a close at too low a fee interrupts the peers' other channels until they reconnect", async () => {
  const { lab, alice, close, channel } = await prepare();
  assert.match(await close({ sat_per_vbyte: 2 }), /latest fee proposal exceeds max fee/);
  assert.deepEqual([await listActive(alice), lab.ledger.chain.mempool], [[false, false], []]);
  await lab.clock.advance(1000);
  assert.deepEqual(await listActive(alice), [true]);
  assert.equal(channel.closing?.payouts.get(alice.key), 800_000n - 4825n);
});

test("an interrupted close waits for a node that is down, and ends when it is back", async () => {
  const { lab, bob, close, channel } = await prepare();
  await close({ sat_per_vbyte: 2 });
  await bob.process.kill();
  await lab.clock.advance(5000);
  await lab.mine(6);
  assert.deepEqual([channel.status, lab.ledger.chain.mempool], ["closing", []]);
  await lab.restart(bob);
  await lab.mine(6);
  assert.equal(channel.status, "closed");
});

test("an interrupted close can be forced", async () => {
  const { lab, bob, close, channel } = await prepare();
  await close({ sat_per_vbyte: 2 });
  await close({ force: true });
  await lab.clock.advance(1000);
  assert.deepEqual([channel.closing?.isForced, await listActive(bob)], [true, [true]]);
  await lab.mine(6);
  assert.equal(channel.status, "closed");
});
