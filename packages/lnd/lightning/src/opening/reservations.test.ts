import assert from "node:assert/strict";
import { test } from "node:test";
import { createChainLab, ln } from "../testing/memory-lab.ts";

/** Starts to open a channel from alice to bob with her only coin. Bob's acceptor has not answered yet. */
async function propose() {
  const lab = await createChainLab();
  const [alice, bob] = [await lab.start(), await lab.start("--acceptortimeout=1h")];
  await lab.fund(alice, 1_000_000);
  lab.ledger.connect(alice.key, bob.key);
  const acceptor = bob.bidi(ln.ChannelAcceptor);
  await acceptor.take();
  const order = { node_pubkey: bob.keyBytes, local_funding_amount: 100_000 };
  const updates = alice.stream(ln.OpenChannel, order);
  const { pending_chan_id } = await acceptor.one();
  const readLocked = async () => (await alice.call(ln.WalletBalance)).locked_balance;
  assert.equal(await readLocked(), "1000000");
  const assertCanceled = async (reason: RegExp) => {
    assert.match(await updates.finalStatus(), reason);
    assert.equal(await readLocked(), "0");
    acceptor.send({ pending_chan_id, accept: true });
    await acceptor.take();
    assert.deepEqual([lab.ledger.channels, lab.ledger.chain.mempool], [[], []]);
  };
  return { lab, alice, bob, updates, assertCanceled };
}

test("disconnecting from a peer that has not answered frees the channel's coins", async () => {
  const { alice, bob, assertCanceled } = await propose();
  await alice.call(ln.DisconnectPeer, { pub_key: bob.key });
  await assertCanceled(/peer disconnected$/);
});

test("an opening fails if the peer is killed before it answers", async () => {
  const { bob, assertCanceled } = await propose();
  await bob.process.kill();
  await assertCanceled(/peer disconnected$/);
});

test("an opening does not outlast the lease on its coins", async () => {
  const { lab, bob, updates, assertCanceled } = await propose();
  await lab.clock.advance(599_000);
  assert.equal(await updates.finalStatus(), "still open");
  await lab.clock.advance(1000);
  await assertCanceled(new RegExp(`timed out waiting for peer \\(peer_id:${bob.key}, chan_id:`));
});
