import assert from "node:assert/strict";
import { test } from "node:test";
import { Ledger } from "../ledger.ts";
import { defaultPolicy } from "../routes/policy.ts";
import { TestNode } from "../testing.ts";
import { Channel } from "./channel.ts";
import { defaultLimits } from "./channel-terms.ts";

function twoNodes() {
  const ledger = new Ledger(() => 1_766_000_000_000);
  const [alice, bob] = [new TestNode(ledger, "alice"), new TestNode(ledger, "bob")];
  ledger.fund(alice.script, 5_000_000n);
  const channel = alice.open(bob, 1_000_000n);
  ledger.mine(1);
  return { ledger, alice, bob, channel };
}

test("a new channel has lnd's default policy, with HTLCs of up to 99 % of it", () => {
  const { alice, channel } = twoNodes();
  const policy = channel.policies.get(alice.identity);
  assert.deepEqual(policy, defaultPolicy(1_000_000n, 1_766_000_000));
  assert.equal(policy.maxHtlcMsat, 990_000_000n);
});

test("peers that were disconnected stay apart, even after a restart", () => {
  const { ledger, alice, bob, channel } = twoNodes();
  ledger.disconnect(alice.identity, bob.identity);
  bob.join();
  assert.deepEqual([ledger.peers.of(bob.identity), channel.isActive], [[], false]);
  assert.ok(ledger.connect(bob.identity, alice.identity));
  assert.ok(channel.isActive && ledger.peers.hasDialed(bob.identity, alice.identity));
});

test("a close needs three to six confirmations, by capacity", () => {
  const { terms } = twoNodes().channel;
  const needed = [20_000n, 11_184_809n, 11_184_810n, 16_777_214n, 16_777_215n, 10n ** 9n].map(
    (capacity) => new Channel({ ...terms, capacity }).closeConfirmations,
  );
  assert.deepEqual(needed, [3, 3, 4, 5, 6, 6]);
});

test("a side offers no more, and no more HTLCs, than its peer allows", () => {
  const { terms } = twoNodes().channel;
  const demands = { ...defaultLimits(terms.capacity), maxInFlightMsat: 9000n, maxHtlcs: 2 };
  const channel = new Channel({
    ...terms,
    sides: new Map([[terms.fundee, { demands, closeScript: undefined, policy: {} }]]),
  });
  for (const left of [8000n, 0n]) {
    channel.addHtlc({
      from: terms.funder,
      amountMsat: 1000n,
      hash: "",
      expiry: 0,
      origin: undefined,
    });
    assert.equal(channel.spendableOf(terms.funder), left);
  }
});

test("a channel that is missing from a node's database is restored once", () => {
  const { ledger, alice, bob, channel } = twoNodes();
  ledger.noteSaved(alice.identity, channel, 0);
  alice.join(new Map());
  assert.ok(ledger.restoreChannel(channel, alice.identity));
  assert.equal(channel.closing?.by, bob.identity);
  assert.ok(!ledger.restoreChannel(channel, alice.identity));
});
