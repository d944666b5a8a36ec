import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { test } from "node:test";
import { schnorr, secp256k1 } from "@noble/curves/secp256k1.js";
import { RawTx, Script } from "@scure/btc-signer";
import { bytesToHex, hexToBytes } from "../chain/bytes.ts";
import { sighasherOf } from "../chain/sighash.ts";
import { sumAmounts } from "../chain/spend.ts";
import type { Channel } from "../channels/channel.ts";
import { channelKeys, spendFunding } from "../channels/channel-transactions.ts";
import { namedScript, TestNetwork, termsWithLimits } from "../testing/test-network.ts";
import { type CloseRequest, channelPoint } from "./closings.ts";
import type { OpenOrder } from "./openings.ts";

/** An announced channel at height 106. After a force close alice waits for 5 blocks, and bob for 4. */
function opened(order: Partial<OpenOrder> = {}) {
  const network = new TestNetwork();
  const { ledger } = network;
  const sides = new Map([
    ["alice", termsWithLimits({ delay: 4 })],
    ["bob", termsWithLimits({ delay: 5 })],
  ]);
  const channel = network.open("alice", "bob", { pushed: 200_000n, sides, ...order });
  ledger.mine(6);
  const close = (by: string, more: Partial<CloseRequest> = {}) =>
    ledger.closeChannel({ channel, by, isForced: false, satPerVbyte: 2n, ...more });
  const mine = (count: number) =>
    Array.from({ length: count }, () => network.captureEvents(() => ledger.mine(1)));
  return { network, ledger, channel, close, mine };
}

const closed = ["bob CLOSED_CHANNEL", "alice CLOSED_CHANNEL", "bob backup", "alice backup"];
const leftGraph = ["alice closed at 107", "bob closed at 107"];
const p2wsh = (script: string) => `0020${createHash("sha256").update(script, "hex").digest("hex")}`;
const keyOf = (secret: Uint8Array) => bytesToHex(secp256k1.getPublicKey(secret));
const point = { txid: "ab".repeat(32), index: 1 };

test("a cooperative close is reported at its first confirmation, and resolved at its third", () => {
  const { network, ledger, channel, close, mine } = opened();
  const closing: Channel[] = [];
  ledger.onClosing = (one) => closing.push(one);
  assert.deepEqual(
    network.captureEvents(() => close("bob")).filter((event) => !event.includes("policy")),
    ["bob INACTIVE_CHANNEL", "alice INACTIVE_CHANNEL"],
  );
  assert.deepEqual(
    [closing, ledger.channelsIn(channel.closing?.txid ?? "")],
    [[channel], [channel]],
  );
  assert.deepEqual([channel.isActive, channel.closing?.isSwept], [false, true]);
  assert.deepEqual(mine(4), [
    [...leftGraph, ...closed],
    [],
    ["bob FULLY_RESOLVED_CHANNEL", "alice FULLY_RESOLVED_CHANNEL"],
    [],
  ]);
  assert.deepEqual([channel.closing?.height, channel.closing?.maturity], [107, undefined]);
  assert.deepEqual([network.coinsOf("alice"), network.coinsOf("bob")], [[799_774n], [200_000n]]);
});

test("a close whose transaction is not in a block has no confirmations", () => {
  const { ledger, channel, close, mine } = opened();
  ledger.chain.evict(close("alice").txid);
  assert.deepEqual([mine(3).flat(), channel.status], [[], "closing"]);
});

test("a cooperative close pays to an upfront script, else where the closing side asks", () => {
  const paidTo = (by: string, order: Partial<OpenOrder> = {}) =>
    opened(order)
      .close(by, { deliverTo: namedScript("asked") })
      .outputs.map(({ script }) => script);
  const sides = new Map([["bob", termsWithLimits({}, { closeScript: namedScript("upfront") })]]);
  assert.deepEqual(paidTo("alice"), ["bob", "asked"].map(namedScript));
  assert.deepEqual(paidTo("bob", { sides }), ["upfront", "alice"].map(namedScript));
});

test("a part below 354 satoshis is not paid out", () => {
  for (const [pushed, count] of [
    [353n, 1],
    [354n, 2],
  ] as const) {
    assert.equal(opened({ pushed }).close("alice").outputs.length, count);
    const forced = opened({ pushed, commitment: "STATIC_REMOTE_KEY" });
    assert.equal(forced.close("bob", { isForced: true }).outputs.length, count);
  }
});

test("the two sides negotiate the fee, up to three times what the funder wanted", () => {
  const feeOf = (by: string, more: Partial<CloseRequest>) =>
    1_000_000n - sumAmounts(opened().close(by, more).outputs);
  // The transaction weighs 676 units, so the side that does not close offers 171 satoshis.
  assert.equal(feeOf("alice", { satPerVbyte: 1n }), 171n);
  assert.equal(feeOf("alice", { satPerVbyte: 4n }), 299n);
  assert.throws(() => feeOf("bob", { satPerVbyte: 50n }), /above the funder's limit of 513/);
});

test("with rbf-coop-close the closing side pays, and can raise the fee until it confirms", () => {
  const { network, ledger, channel, close } = opened();
  const bump = (satPerVbyte: bigint) => close("bob", { isReplaceable: true, satPerVbyte });
  const first = bump(2n);
  assert.throws(() => bump(2n), /cannot be replaced/);
  const second = bump(10n);
  assert.deepEqual(
    [ledger.chain.transaction(first.txid), channel.closing?.txid],
    [undefined, second.txid],
  );
  ledger.mine(1);
  assert.throws(() => bump(20n), /cannot be replaced/);
  assert.deepEqual(
    [network.coinsOf("alice"), network.coinsOf("bob")],
    [[800_000n], [200_000n - 1690n]],
  );
});

test("the funder must be able to pay the fee of a cooperative close", () => {
  const { ledger, channel, close } = opened({ pushed: 998_000n });
  ledger.fees.setRate(20);
  assert.throws(() => close("bob", { satPerVbyte: 20n }), {
    message: "the coins are worth 2000 satoshis, and 3380 are needed",
  });
  assert.deepEqual([channel.status, channel.isActive], ["open", true]);
});

test("the peer learns of a force close when it is final, and each side sweeps its own output", () => {
  const { network, ledger, channel, close, mine } = opened();
  assert.deepEqual(
    network.captureEvents(() => close("bob", { isForced: true })),
    ["bob INACTIVE_CHANNEL", "bob policy of bob", "alice policy of bob"],
  );
  const views = () =>
    ["alice", "bob"].map((side) => [channel.statusFor(side), channel.isActiveFor(side)]);
  assert.deepEqual(mine(2), [leftGraph, []]);
  assert.deepEqual(views(), [
    ["open", true],
    ["closing", false],
  ]);
  assert.deepEqual(mine(3), [
    ["alice INACTIVE_CHANNEL", ...closed],
    ["alice FULLY_RESOLVED_CHANNEL"],
    ["bob FULLY_RESOLVED_CHANNEL"],
  ]);
  assert.deepEqual(
    [network.coinsOf("alice"), network.coinsOf("bob")],
    [[798_778n - 112n], [200_000n - 122n]],
  );
  const { txid = "", maturity } = channel.closing ?? {};
  const sweep = ledger.chain.spenderOf({ txid, index: 2 }) ?? assert.fail();
  assert.deepEqual(
    [sweep.height, maturity, ledger.labelOf("bob", sweep.txid)],
    [111, 111, "0:sweep"],
  );
  const { inputs, witnesses } = RawTx.decode(sweep.raw);
  const [signature = assert.fail(), , script = assert.fail()] = witnesses?.[0] ?? [];
  assert.equal(inputs[0]?.sequence, 4);
  assert.equal(p2wsh(bytesToHex(script)), ledger.chain.outputOf({ txid, index: 2 })?.script);
  const digest = sighasherOf(sweep.raw).preimageWitnessV0(0, script, 1, 200_000n);
  const key = Script.decode(script).at(-3) as Uint8Array;
  assert.ok(
    secp256k1.verify(signature.slice(0, -1), digest, key, { prehash: false, format: "der" }),
  );
});

test("a balance that cannot pay for its own sweep stays in limbo", () => {
  for (const [pushed, coins] of [
    [400n, []],
    [450n, [328n]],
  ] as const) {
    const { network, ledger, channel, close } = opened({ pushed });
    close("bob", { isForced: true });
    ledger.mine(10);
    assert.deepEqual(
      [network.coinsOf("bob"), channel.isResolvedFor("bob")],
      [coins, coins.length > 0],
    );
  }
});

test("a node sweeps only while it is online", () => {
  const { network, ledger, close } = opened();
  network.leave("alice");
  close("bob", { isForced: true });
  ledger.mine(10);
  assert.deepEqual(network.coinsOf("alice"), []);
  network.join("alice");
  ledger.mine(2);
  assert.equal(network.coinsOf("alice").length, 1);
});

test("a channel that is force closed while pending never opens", () => {
  const network = new TestNetwork();
  const channel = network.open("alice", "bob");
  const events = network.captureEvents(() => {
    network.ledger.closeChannel({ channel, by: "alice", isForced: true, satPerVbyte: 1n });
    network.ledger.mine(1);
  });
  assert.deepEqual(events, []);
});

test("a funding output is BOLT 3's 2-of-2 with sorted keys, and both keys sign its spend", () => {
  for (const pendingId of ["01", "02", "03", "04"]) {
    const keys = channelKeys({ pendingId });
    const sorted = keys.secrets.map(keyOf).sort();
    const script = `5221${sorted[0]}21${sorted[1]}52ae`;
    assert.equal(keys.fundingScript, p2wsh(script));
    const { raw, inputs } = spendFunding(keys, point, 5000n, [{ amount: 1n, script: "4c" }]);
    assert.deepEqual(inputs, [point]);
    const digest = sighasherOf(raw).preimageWitnessV0(0, hexToBytes(script), 1, 5000n);
    for (const [at, key] of sorted.entries()) {
      const signature = RawTx.decode(raw).witnesses?.[0]?.[at + 1]?.slice(0, -1) ?? assert.fail();
      const format = { prehash: false, format: "der" } as const;
      assert.ok(secp256k1.verify(signature, digest, hexToBytes(key), format));
    }
  }
});

test("only taproot channels are funded to a taproot key, whose spend has one signature", () => {
  assert.match(
    channelKeys({ pendingId: "01", commitment: "STATIC_REMOTE_KEY" }).fundingScript,
    /^00/,
  );
  for (const commitment of ["SIMPLE_TAPROOT", "TAPROOT"] as const) {
    const keys = channelKeys({ pendingId: "01", commitment });
    const script = hexToBytes(keys.fundingScript);
    const { raw } = spendFunding(keys, point, 5000n, [{ amount: 1n, script: namedScript("bob") }]);
    const [signature = assert.fail(), ...rest] = RawTx.decode(raw).witnesses?.[0] ?? [];
    const digest = sighasherOf(raw).preimageWitnessV1(0, [script], 0, [5000n]);
    assert.deepEqual([keys.fundingScript.slice(0, 4), rest], ["5120", []]);
    assert.ok(schnorr.verify(signature, digest, script.subarray(2)));
  }
});

test("a side that abandons a channel hears no more of it, and its peer keeps it inactive", () => {
  const { network, ledger, channel, close } = opened();
  assert.deepEqual(
    network.captureEvents(() => ledger.abandonChannel(channel, "alice")),
    ["alice INACTIVE_CHANNEL", "bob INACTIVE_CHANNEL", "alice CLOSED_CHANNEL", "alice backup"],
  );
  assert.deepEqual([ledger.channelsOf("alice"), ledger.channelsOf("bob")], [[], [channel]]);
  assert.equal(channel.abandonedAt.get("alice"), 106);
  network.join("bob");
  assert.equal(channel.isActive, false);
  close("bob");
  assert.deepEqual(
    network.captureEvents(() => ledger.mine(3)).filter((words) => words.endsWith("_CHANNEL")),
    ["bob CLOSED_CHANNEL", "bob FULLY_RESOLVED_CHANNEL"],
  );
  const { closing } = channel;
  assert.ok(ledger.restoreChannel(channel, "alice"));
  assert.equal(channel.closing, closing, "it is not closed a second time");
});

test("a stalled close keeps a channel inactive after a reconnect, until it is force closed", () => {
  const { network, ledger, channel, close } = opened();
  assert.deepEqual(
    network.captureEvents(() => ledger.stallClose(channel, "alice")),
    ["alice INACTIVE_CHANNEL", "bob INACTIVE_CHANNEL"],
  );
  network.join("bob");
  assert.deepEqual([channel.status, channel.isActive], ["open", false]);
  close("alice", { isForced: true });
  ledger.mine(3);
  assert.equal(channel.status, "closed");
});

test("restoring an abandoned channel makes the peer force close it, if it was ever funded", () => {
  for (const isWithheld of [false, true]) {
    const { network, ledger, channel } = opened({ isWithheld });
    const other = network.open("alice", "carol");
    ledger.abandonChannel(channel, "alice");
    assert.ok(ledger.restoreChannel(channel, "alice"));
    assert.deepEqual(ledger.channelsOf("alice"), [other, channel]);
    assert.deepEqual(
      [channel.closing?.by, channel.closing?.isForced],
      isWithheld ? [undefined, undefined] : ["bob", true],
    );
  }
});

test("a database is outdated only when it lacks a state that the node once saved", () => {
  for (const [saved, stored, status, isLost] of [
    [[], undefined, "open", false],
    [[], 0, "open", false],
    [[0], undefined, "open", true],
    [[1], undefined, "closing", true],
    [[2], 2, "open", false],
    [[2, 1], 1, "closing", false],
  ] as const) {
    const { network, ledger, channel } = opened();
    for (const updates of saved) ledger.noteSaved("alice", channel, updates);
    const entries = stored === undefined ? [] : [[channelPoint(channel), stored] as const];
    network.join("alice", { stored: new Map(entries) });
    assert.deepEqual([channel.status, channel.lostBy.has("alice")], [status, isLost]);
    const { closing } = channel;
    network.join("alice", { stored: new Map(entries) });
    assert.equal(channel.closing, closing);
  }
});

test("an outdated channel whose funding was never broadcast cannot be closed", () => {
  const { network, ledger, channel } = opened({ isWithheld: true, confirmations: 0 });
  ledger.noteSaved("alice", channel, 1);
  network.join("alice", { stored: new Map() });
  assert.equal(channel.status, "open");
});

test("a replaced process that joins again keeps a channel that its successor has used", () => {
  const { network, ledger, channel } = opened();
  const stored = new Map<string, number>();
  const first = network.join("alice", { stored });
  ledger.noteSaved("alice", channel, 0);
  network.join("alice");
  channel.edit().updates += 2;
  const leave = ledger.join(first);
  assert.deepEqual([channel.status, channel.lostBy.size], ["open", 0]);
  channel.edit().updates += 1;
  stored.set(channelPoint(channel), 1);
  leave();
  ledger.join(first);
  assert.equal(channel.status, "open");
});

test("a node that restarts while its force close matures still resolves it", () => {
  const { network, ledger, channel, close } = opened();
  ledger.noteSaved("alice", channel, 0);
  close("alice", { isForced: true });
  ledger.mine(3);
  // A node deletes a channel from its open channels once the close is final.
  network.join("alice", { stored: new Map() });
  ledger.mine(6);
  assert.ok(channel.isResolvedFor("alice"));
});
