import assert from "node:assert/strict";
import { test } from "node:test";
import { Ledger } from "../ledger.ts";
import { termsWithLimits } from "../testing/test-network.ts";
import { TestNode } from "../testing/test-node.ts";
import { Channel } from "./channel.ts";
import { type ChannelTerms, defaultLimits } from "./channel-terms.ts";
import { defaultPolicy } from "./policy.ts";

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

test("peers with a channel stay disconnected only until one of them restarts", () => {
  const { ledger, alice, bob, channel } = twoNodes();
  ledger.disconnect(alice.identity, bob.identity);
  assert.deepEqual([ledger.peers.of(bob.identity), channel.isActive], [[], false]);
  bob.join();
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

/** alice has funded 1,000,000 satoshis, and pushed 200,000 to bob. */
function channelWith(terms: Partial<ChannelTerms> = {}): Channel {
  return new Channel({
    point: { txid: "ab", index: 0 },
    capacity: 1_000_000n,
    funder: "alice",
    fundee: "bob",
    pushed: 200_000n,
    isPrivate: false,
    memo: "",
    pendingId: "01",
    confirmations: 1,
    ...terms,
  });
}

const offer = (channel: Channel, from: string, amountMsat: bigint) =>
  channel.addHtlc({ from, amountMsat, hash: "", expiry: 0, origin: undefined });

test("the default limits are those of real nodes, within lnd's bounds", () => {
  assert.deepEqual(defaultLimits(2_000_000n), {
    delay: 240,
    reserve: 20_000n,
    maxInFlightMsat: 1_980_000_000n,
    minHtlcMsat: 1n,
    maxHtlcs: 483,
  });
  assert.deepEqual(
    [20_000n, 35_500n, 16_777_214n, 16_777_215n, 10n ** 9n]
      .map(defaultLimits)
      .map(({ delay, reserve }) => [delay, reserve]),
    [
      [144, 354n],
      [144, 355n],
      [2015, 167_772n],
      [2016, 167_772n],
      [2016, 10_000_000n],
    ],
  );
});

test("the funder pays for the commitment and its anchors, by the commitment's type", () => {
  for (const [commitment, fee, anchors, weight] of [
    ["ANCHORS", 562n, 660n, 1116n],
    ["STATIC_REMOTE_KEY", 362n, 0n, 724n],
    ["SIMPLE_TAPROOT", 484n, 660n, 958n],
    ["TAPROOT", 484n, 660n, 958n],
  ] as const) {
    assert.deepEqual(channelWith({ commitment }).viewOf("bob"), {
      localMsat: 200_000_000n,
      remoteMsat: (800_000n - fee - anchors) * 1000n,
      unsettledMsat: 0n,
      commitFee: fee,
      commitWeight: weight,
    });
  }
  assert.equal(channelWith({ pushed: 999_000n }).balanceOf("alice"), 0n);
  const drained = channelWith({ pushed: 998_777n });
  offer(drained, "alice", 999n);
  assert.equal(drained.balanceOf("alice"), 1n);
});

test("a balance or an HTLC below 354 satoshis has no output, and goes to the miner", () => {
  const shown = (pushed: bigint, htlcMsat?: bigint) => {
    const channel = channelWith({ pushed });
    if (htlcMsat !== undefined) offer(channel, "alice", htlcMsat);
    const { commitFee, commitWeight } = channel.viewOf("alice");
    return [commitFee, commitWeight];
  };
  assert.deepEqual(shown(354n), [562n, 1116n]);
  assert.deepEqual(shown(353n), [562n + 353n + 330n, 772n]);
  assert.deepEqual(shown(354n, 353_999n), [562n + 354n, 1116n]);
  assert.deepEqual(shown(0n, 354_000n), [562n + 86n, 1116n], "an HTLC needs both anchors");
});

test("a side can spend all but its reserve, and the funder keeps a fee buffer", () => {
  const channel = channelWith({ sides: new Map([["bob", termsWithLimits({ reserve: 50_000n })]]) });
  assert.equal(channel.reserve, 50_000n);
  assert.equal(channel.spendableOf("alice"), (798_778n - 50_000n - 906n) * 1000n);
  assert.equal(channel.spendableOf("bob"), 190_000_000n);
  offer(channel, "bob", 189_999_999n);
  assert.equal(channel.spendableOf("bob"), 1n);
  channel.edit().isDraining = true;
  assert.equal(channel.spendableOf("alice"), 0n);
  assert.equal(channelWith({ pushed: 0n }).spendableOf("bob"), 0n);
});

test("each side numbers its own HTLCs, and only settled ones count as sent, once", () => {
  const channel = channelWith();
  const htlcs = ["bob", "alice", "bob", "bob"].map((from) => offer(channel, from, 1000n));
  assert.deepEqual(
    htlcs.map(({ index }) => index),
    [0, 0, 1, 2],
  );
  for (const htlc of [...htlcs, ...htlcs]) channel.removeHtlc(htlc, htlc.index < 2);
  assert.deepEqual(Object.fromEntries(channel.sentMsat), { alice: 1000n, bob: 2000n });
  assert.deepEqual([channel.balanceOf("bob"), channel.updates], [199_999_000n, 8]);
});
