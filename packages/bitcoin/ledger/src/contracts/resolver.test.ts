import assert from "node:assert/strict";
import { test } from "node:test";
import { secp256k1 } from "@noble/curves/secp256k1.js";
import { sha256 } from "@noble/hashes/sha2.js";
import { p2wpkh, RawTx } from "@scure/btc-signer";
import { bytesToHex, hexToBytes } from "../chain/bytes.ts";
import type { OwnCoin } from "../chain/spend.ts";
import type { Channel } from "../channels/channel.ts";
import type { CommitmentType } from "../channels/channel-terms.ts";
import type { HtlcKey } from "../htlcs/htlc-progress.ts";
import { TestNetwork, termsWithLimits } from "../testing/test-network.ts";

const preimage = "ab".repeat(32);
const hash = bytesToHex(sha256(hexToBytes(preimage)));
const names = ["alice", "bob", "carol"] as const;

/** Sends an HTLC from alice through bob to carol, who holds it. It expires there after 20 blocks. */
function heldPayment({
  sat = 50_000n,
  commitment = "ANCHORS" as CommitmentType,
  hasCoins = true,
} = {}) {
  const network = new TestNetwork();
  const { ledger } = network;
  const sides = new Map(names.map((name) => [name, termsWithLimits({ delay: 4 })]));
  const [first, second] = [
    network.open("alice", "bob", { sides, commitment, pendingId: "01" }),
    network.open("bob", "carol", { sides, commitment, pendingId: "02" }),
  ];
  ledger.mine(6);
  const join = (name: string) => {
    const secret = sha256(new TextEncoder().encode(name));
    const publicKey = secp256k1.getPublicKey(secret);
    const script = bytesToHex(p2wpkh(publicKey).script);
    if (hasCoins) ledger.fund(script, 100_000n);
    const listSpendable = () =>
      ledger.chain
        .coinsOf(script)
        .map(
          (coin): OwnCoin => ({ ...coin, lock: "witness", publicKey, privateKey: () => secret }),
        );
    network.join(name, {
      payoutScript: script,
      wallet: { listSpendable, findCoin: () => undefined },
    });
  };
  for (const name of names) join(name);
  const expiry = ledger.chain.tip.height + 20;
  const route = ledger.findRoute({
    from: "alice",
    to: "carol",
    amountMsat: sat * 1000n,
    finalExpiry: expiry,
    feeLimitMsat: 10_000n,
  });
  assert.ok(typeof route !== "string", `${route}`);
  const send = () => ledger.payments.send({ id: "1", from: "alice", hash, route });
  return {
    network,
    ledger,
    first,
    second,
    expiry,
    key: send() as HtlcKey,
    status() {
      const progress = send();
      return progress.status === "failed"
        ? `${progress.code} at ${progress.sourceIndex}`
        : progress.status;
    },
    forceClose: (channel: Channel, by: string) =>
      ledger.closeChannel({ channel, by, isForced: true, satPerVbyte: 1n }),
    mineTo: (height: number) => ledger.mine(height - ledger.chain.tip.height),
  };
}

function htlcOutcomes({ closing }: Channel, side: string): readonly string[] {
  const own = closing?.resolutions?.filter(
    ({ owner, type }) => owner === side && type.endsWith("HTLC"),
  );
  return own?.map(({ outcome }) => outcome) ?? [];
}

for (const commitment of ["ANCHORS", "STATIC_REMOTE_KEY", "TAPROOT"] as const) {
  for (const closer of ["bob", "carol"]) {
    test(`after ${closer} force closes (${commitment}), a settled HTLC is claimed on chain`, () => {
      const { ledger, first, second, key, status, forceClose } = heldPayment({ commitment });
      forceClose(second, closer);
      ledger.mine(4);
      assert.equal(status(), "arrived");
      ledger.payments.settle(key, preimage);
      ledger.payments.fail(key, "MPP_TIMEOUT");
      assert.deepEqual([status(), first.htlcs.length], ["onChain", 1]);
      ledger.mine(2);
      assert.deepEqual([status(), first.balanceOf("bob")], ["settled", 50_001_050n]);
      assert.equal(ledger.payments.forwardings.length, 1);
      ledger.mine(6);
      assert.deepEqual(htlcOutcomes(second, "bob"), ["CLAIMED"]);
      assert.deepEqual(
        htlcOutcomes(second, "carol"),
        closer === "carol" ? ["CLAIMED", "FIRST_STAGE"] : ["CLAIMED"],
      );
      assert.ok(second.isResolvedFor("bob") && second.isResolvedFor("carol"));
    });

    test(`after ${closer} force closes (${commitment}), a failed HTLC waits for its expiry`, () => {
      const { ledger, first, second, key, expiry, status, forceClose, mineTo } = heldPayment({
        commitment,
      });
      forceClose(second, closer);
      ledger.payments.fail(key, "MPP_TIMEOUT");
      mineTo(expiry);
      assert.equal(status(), "onChain");
      ledger.mine(1);
      assert.deepEqual([status(), first.htlcs], ["PERMANENT_CHANNEL_FAILURE at 1", []]);
      ledger.mine(6);
      assert.deepEqual(
        htlcOutcomes(second, "bob"),
        closer === "bob" ? ["FIRST_STAGE", "TIMEOUT"] : ["TIMEOUT"],
      );
      assert.deepEqual(htlcOutcomes(second, "carol"), ["ABANDONED"]);
    });
  }
}

test("a preimage crosses two force-closed channels, and is revealed in each claim", () => {
  const { ledger, first, second, key, status, forceClose } = heldPayment();
  forceClose(first, "alice");
  forceClose(second, "bob");
  ledger.payments.settle(key, preimage);
  ledger.mine(6);
  assert.equal(status(), "settled");
  for (const { closing } of [first, second]) {
    const { sweepTxid = "" } =
      closing?.resolutions?.find(({ type }) => type === "INCOMING_HTLC") ?? {};
    const { witnesses } = RawTx.decode(ledger.chain.transaction(sweepTxid)?.raw ?? assert.fail());
    assert.ok(witnesses?.flat().map(bytesToHex).includes(preimage));
  }
});

test("if only the first channel is closed, the second settles at once", () => {
  const { ledger, first, second, key, status, forceClose } = heldPayment();
  forceClose(first, "bob");
  ledger.payments.settle(key, preimage);
  assert.deepEqual([status(), second.balanceOf("carol")], ["onChain", 50_000_000n]);
  ledger.mine(5);
  assert.equal(status(), "settled");
});

test("a dust HTLC fails as soon as its offerer knows of the close", () => {
  for (const [closer, blocks] of [
    ["bob", 0],
    ["carol", 3],
  ] as const) {
    const { ledger, second, status, forceClose } = heldPayment({ sat: 353n });
    forceClose(second, closer);
    for (let block = 0; block < blocks; block++) {
      assert.equal(status(), "arrived");
      ledger.mine(1);
    }
    assert.equal(status(), "PERMANENT_CHANNEL_FAILURE at 1");
  }
});

test("an HTLC that expires while its receiver is offline makes the offerer force close", () => {
  const { network, ledger, first, second, expiry, status, mineTo } = heldPayment();
  network.leave("carol");
  mineTo(expiry - 1);
  assert.equal(second.status, "open");
  ledger.mine(1);
  assert.equal(second.closing?.by, "bob");
  ledger.mine(4);
  assert.deepEqual([status(), first.status], ["PERMANENT_CHANNEL_FAILURE at 1", "open"]);
});

test("a closer without a coin for the second-level fee loses the HTLC that it settled", () => {
  const { ledger, second, key, expiry, status, forceClose, mineTo } = heldPayment({
    hasCoins: false,
  });
  forceClose(second, "carol");
  ledger.payments.settle(key, preimage);
  mineTo(expiry + 2);
  assert.deepEqual(
    [status(), htlcOutcomes(second, "carol")],
    ["PERMANENT_CHANNEL_FAILURE at 1", ["TIMEOUT"]],
  );
  assert.deepEqual(
    ledger.sweeper.list("carol").map(({ witnessType }) => witnessType),
    ["COMMITMENT_ANCHOR"],
  );
});
