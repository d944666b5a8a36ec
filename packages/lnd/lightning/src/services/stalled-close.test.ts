import assert from "node:assert/strict";
import { test } from "node:test";
import { settle } from "@leaderlab/clock";
import { Ledger } from "@leaderlab/ledger";
import { assertHas } from "@leaderlab/lnd-node/testing";
import { bytes, createChainLab, invoices, ln, pay } from "../testing/memory-lab.ts";

const delivery_address = "2ND8PB9RrfCaAcjfjP1Y6nAgFd9zWHYX4DN";

/** Starts alice and bob with their own flags, and opens a channel between them. */
async function openPair(aliceFlags: readonly string[] = [], bobFlags = aliceFlags) {
  const lab = await createChainLab();
  const [alice, bob] = [await lab.start(...aliceFlags), await lab.start(...bobFlags)];
  const { point: channel_point, text } = await lab.open(alice, bob);
  const channel = lab.ledger.channelAt(text) ?? assert.fail("no channel");
  return { lab, alice, bob, channel_point, channel };
}

test("a close to a P2SH address stays stalled after restarts, and is saved", async () => {
  const { lab, alice, bob, channel_point } = await openPair();
  assert.deepEqual(
    await alice.stream(ln.CloseChannel, { channel_point, delivery_address }).take(),
    [],
  );
  for (const node of [alice, bob]) await lab.restart(node);
  assertHas(await alice.call(ln.ListChannels), { channels: [{ active: false }] });
  const records = lab.ledger.takeChanges().map(([key, text = ""]) => [key, text] as const);
  const saved = new Ledger(() => 0, records);
  assertHas(saved.channels, [{ hasStalledClose: true }]);
  await bob.stream(ln.CloseChannel, { channel_point, force: true }).next();
  await lab.mine(6);
  assertHas(await alice.call(ln.ClosedChannels), {
    channels: [{ close_type: "REMOTE_FORCE_CLOSE" }],
  });
});

test("with rbf-coop-close, the peer's release decides whether a P2SH address is rejected", async () => {
  const flags = (version: string) => ["--protocol.rbf-coop-close", `--sim.version=${version}`];
  for (const [closer, peer, status] of [
    ["0.21.2", "0.21.1", "closing"],
    ["0.21.1", "0.21.2", "open"],
    ["0.20.3", "0.20.2", "closing"],
    ["0.20.2", "0.20.3", "open"],
  ] as const) {
    const { alice, channel_point, channel } = await openPair(flags(closer), flags(peer));
    await alice.stream(ln.CloseChannel, { channel_point, delivery_address }).take();
    assertHas(channel, { status, isActive: false });
  }
});

test("a second close does not stall one that waits for an HTLC", async () => {
  const { alice, bob, channel_point, channel } = await openPair();
  const hash = bytes(32);
  const { payment_request } = await bob.call(invoices.AddHoldInvoice, { hash, value: 1000 });
  await pay(alice, { payment_request });
  const request = { channel_point, no_wait: true };
  await alice.stream(ln.CloseChannel, request).take();
  await alice.stream(ln.CloseChannel, { ...request, delivery_address }).take();
  await bob.call(invoices.CancelInvoice, { payment_hash: hash });
  await settle();
  assert.equal(channel.status, "closing");
});

test("an invoice whose HTLC was trimmed stays accepted after a restart, until the HTLC expires", async () => {
  const { lab, alice, bob, channel_point } = await openPair();
  const hash = bytes(32);
  const invoice = { hash, value: 200, cltv_expiry: 40 };
  const { payment_request } = await bob.call(invoices.AddHoldInvoice, invoice);
  await pay(alice, { payment_request });
  await alice.stream(ln.CloseChannel, { channel_point, force: true }).next();
  await lab.mine(4);
  await lab.restart(bob);
  assertHas(await bob.call(ln.LookupInvoice, { r_hash: hash }), { state: "ACCEPTED" });
  await lab.mine(40);
  assertHas(await bob.call(ln.LookupInvoice, { r_hash: hash }), { state: "CANCELED" });
});
