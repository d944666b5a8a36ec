import assert from "node:assert/strict";
import { test } from "node:test";
import { Chain } from "../chain/chain.ts";
import { FeeEstimator } from "../chain/fee-estimator.ts";
import { Channel } from "../channels/channel.ts";
import { ChannelIndex } from "../channels/channel-index.ts";
import { namedScript, TestNetwork, termsWithLimits, unsigned } from "../testing/test-network.ts";
import { channelPoint } from "./closings.ts";
import { Openings } from "./openings.ts";

const idOf = (height: number, place: number, output: number) =>
  String(BigInt(height) * 2n ** 40n + BigInt(place * 2 ** 16 + output));

test("a channel is pending, opens at its confirmation, and is announced after six", () => {
  const network = new TestNetwork("alice", "bob", "carol");
  const { ledger } = network;
  ledger.connect("alice", "bob");
  ledger.connect("bob", "carol");
  assert.deepEqual(
    network.captureEvents(() => network.open("alice", "bob")),
    ["bob PENDING_OPEN_CHANNEL", "bob backup", "alice PENDING_OPEN_CHANNEL", "alice backup"],
  );
  const [channel = assert.fail()] = ledger.channels;
  assert.deepEqual([channel.status, channel.id, channel.isActive], ["pending", "0", false]);
  assert.deepEqual(
    network.captureEvents(() => ledger.mine(1)),
    [
      ...["bob OPEN_CHANNEL", "bob backup", "alice OPEN_CHANNEL", "alice backup"],
      ...["bob ACTIVE_CHANNEL", "alice ACTIVE_CHANNEL"],
      ...[
        "alice policy of alice",
        "bob policy of alice",
        "bob policy of bob",
        "alice policy of bob",
      ],
    ],
  );
  assert.equal(channel.openedAt, network.nowMs);
  assert.deepEqual([network.captureEvents(() => ledger.mine(4)), channel.isAnnounced], [[], false]);
  assert.deepEqual(
    network.captureEvents(() => ledger.mine(1)).filter((words) => words.startsWith("carol")),
    ["carol policy of alice", "carol node of alice", "carol policy of bob", "carol node of bob"],
  );
  assert.deepEqual([network.captureEvents(() => ledger.mine(1)), channel.isAnnounced], [[], true]);
});

test("a channel's id names the block, the transaction and the output of its funding", () => {
  const network = new TestNetwork();
  const { ledger } = network;
  const first = network.open("alice", "bob");
  const channel = network.open("alice", "carol", {
    confirmations: 3,
    fund: (output) =>
      network.fund({ ...output, amount: 5n }, { ...output, script: namedScript("alice") }, output),
  });
  ledger.mine(2);
  assert.deepEqual([channel.status, channel.fundingHeight], ["pending", 101]);
  ledger.mine(1);
  assert.deepEqual([first.id, channel.id], [idOf(101, 1, 0), idOf(101, 2, 2)]);
  assert.equal(ledger.channelOf(channel.id), channel);
  assert.equal(ledger.channelAt(channelPoint(channel)), channel);
  assert.deepEqual(ledger.channelsIn(channel.terms.point.txid), [channel]);
  assert.deepEqual(ledger.channelsOf("alice"), [first, channel]);
  assert.deepEqual(ledger.chain.outputOf(channel.terms.point), ledger.fundingOf("01", 1_000_000n));
});

test("each node counts its aliases up from lnd's first one", () => {
  const network = new TestNetwork();
  network.open("alice", "bob");
  assert.deepEqual(Object.fromEntries(network.open("bob", "carol").aliases), {
    bob: "17592186044416000001",
    carol: "17592186044416000000",
  });
});

test("a zero-conf channel's alias is new to both sides, and is the ID of no other channel", () => {
  const network = new TestNetwork();
  const openZeroConf = (from: string, to: string) =>
    network.open(from, to, { confirmations: 0 }).id;
  network.open("alice", "bob");
  assert.equal(openZeroConf("carol", "bob"), "17592186044416000001");
  assert.equal(openZeroConf("alice", "dave"), "17592186044416000002");
  assert.equal(network.open("alice", "bob").aliases.get("alice"), "17592186044416000003");
});

test("a zero-conf channel works at once under a shared alias, and gets its real id later", () => {
  for (const isPrivate of [true, false]) {
    const network = new TestNetwork();
    const { ledger } = network;
    const channel = network.open("alice", "bob", { confirmations: 0, isPrivate, isWithheld: true });
    const funding = ledger.fundingOf("01", 1_000_000n);
    const { id } = channel;
    assert.deepEqual([channel.isActive, ...channel.aliases.values()], [true, id, id]);
    assert.equal(id, "17592186044416000000");
    ledger.mine(6);
    assert.deepEqual([channel.confirmedId, channel.isAnnounced], ["0", false]);
    const reward = { txid: ledger.chain.blockAt(1)?.transactions[0]?.txid ?? "", index: 0 };
    ledger.broadcast(unsigned([reward], [funding]));
    assert.deepEqual(
      network.captureEvents(() => ledger.mine(5)),
      [],
    );
    assert.deepEqual([channel.id, channel.confirmedId], [id, idOf(107, 1, 0)]);
    for (const one of [id, channel.confirmedId]) assert.equal(ledger.channelOf(one), channel);
    ledger.mine(1);
    assert.equal(channel.isAnnounced, !isPrivate);
  }
});

test("a funding of coins that do not exist leaves no channel, unless it is withheld", () => {
  const network = new TestNetwork();
  const missing = { txid: "ab".repeat(32), index: 0 };
  const open = (isWithheld: boolean) =>
    network.open("alice", "bob", { isWithheld, fund: (output) => unsigned([missing], [output]) });
  assert.throws(() => open(false), { reason: "missingInput" });
  assert.equal(network.ledger.channels.length, 0);
  const channel = open(true);
  network.ledger.mine(6);
  assert.equal(channel.status, "pending");
  assert.throws(
    () => network.ledger.closeChannel({ channel, by: "alice", isForced: true, satPerVbyte: 1n }),
    { message: `the output ${channelPoint(channel)} does not exist or is already spent` },
  );
  assert.equal(channel.closing, undefined);
});

test("a channel that confirms while a side is offline becomes active when it is back", () => {
  const network = new TestNetwork();
  const channel = network.open("alice", "bob");
  network.join("bob");
  assert.equal(channel.isActive, false, "a pending channel is not active");
  network.leave("bob");
  network.ledger.mine(1);
  assert.deepEqual([channel.status, channel.isActive], ["open", false]);
  network.join("bob");
  assert.equal(channel.isActive, true);
});

test("a side's first policy is lnd's default with its own changes, within its peer's limits", () => {
  const network = new TestNetwork();
  const sides = new Map([
    ["alice", termsWithLimits({ maxInFlightMsat: 2n ** 60n }, { policy: { feeRate: 9n } })],
    ["bob", termsWithLimits({ minHtlcMsat: 5000n, maxInFlightMsat: 70_000n })],
  ]);
  const { policies } = network.open("alice", "bob", { confirmations: 0, sides });
  const usual = {
    baseFeeMsat: 1000n,
    feeRate: 1n,
    inboundBaseFeeMsat: 0n,
    inboundFeeRate: 0n,
    timeLockDelta: 80,
    minHtlcMsat: 1000n,
    isDisabled: false,
    updatedAt: 1_766_000_000,
  };
  assert.deepEqual(Object.fromEntries(policies), {
    alice: { ...usual, feeRate: 9n, minHtlcMsat: 5000n, maxHtlcMsat: 70_000n },
    bob: { ...usual, maxHtlcMsat: 1_000_000_000n },
  });
});

test("a lab takes 10,000 channels", () => {
  const { terms } = new TestNetwork().open("alice", "bob");
  const channels = new ChannelIndex();
  const channel = new Channel(terms);
  for (let count = 1; count < 10_000; count++) channels.add(channel);
  const ignore = () => {};
  const openings = new Openings({
    chain: new Chain(() => 0),
    channels,
    fees: new FeeEstimator(),
    unixNow: () => 0,
    emit: ignore,
    emitAll: ignore,
    broadcast: ignore,
    activate: ignore,
  });
  const open = () =>
    openings.open({ ...terms, isWithheld: true, fund: (one) => unsigned([terms.point], [one]) });
  open();
  assert.throws(open, { message: "the lab has 10000 channels, which is the limit" });
});

test("blocks are applied only to the channels that they can still change", () => {
  const { terms } = new TestNetwork().open("alice", "bob");
  const closing = { txid: "", by: "", isForced: true, height: 1, maturity: 9, payouts: new Map() };
  const cases: readonly (readonly [Partial<Channel>, isWatched: boolean])[] = [
    [{ status: "pending" }, true],
    [{ status: "open", confirmedId: "1" }, true],
    [{ status: "open", confirmedId: "1", isAnnounced: true }, false],
    [{ status: "open", confirmedId: "1", terms: { ...terms, isPrivate: true } }, false],
    [{ status: "closing", closing: { ...closing, isSwept: true } }, true],
    [{ status: "closed", closing: { ...closing, isSwept: false } }, true],
    [{ status: "closed", closing: { ...closing, isSwept: true } }, false],
  ];
  for (const [at, [changes, isWatched]] of cases.entries()) {
    const index = new ChannelIndex();
    const channel = Object.assign(new Channel(terms), changes);
    index.add(channel);
    index.untrackIfSettled(channel);
    assert.equal(index.unsettled.has(channel), isWatched, `case ${at}`);
  }
});
