import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { test } from "node:test";
import { Ledger } from "../ledger.ts";
import { namedScript, unsigned } from "../testing/test-network.ts";
import { genesis, getMedianTime } from "./block.ts";
import { decodeDetails } from "./decode.ts";
import { readTransaction } from "./transaction.ts";

const now = 1_766_000_000;
const alice = namedScript("alice");
const createLedger = (height?: number) => new Ledger(() => now * 1000, [], height);
const sha256 = (bytes: Uint8Array) => createHash("sha256").update(bytes).digest();
const hash = (...parts: readonly Uint8Array[]) => sha256(sha256(Buffer.concat(parts)));

test("a coinbase commits to the witnesses of its block (BIP 141)", () => {
  const ledger = createLedger();
  const payment = ledger.fund(alice, 5000n);
  const coinbase = ledger.chain.tip.transactions[0] ?? assert.fail();
  const zeros = Buffer.alloc(32);
  const commitment = hash(hash(zeros, hash(payment.raw)), zeros).toString("hex");
  assert.deepEqual(coinbase.outputs[1], { amount: 0n, script: `6a24aa21a9ed${commitment}` });
  assert.deepEqual(decodeDetails(coinbase).inputs[0]?.witness, [zeros.toString("hex")]);
  assert.equal(readTransaction(coinbase.raw).txid, coinbase.txid);
});

test("a coinbase starts with its height, minimally encoded (BIP 34)", () => {
  const { chain } = createLedger(256);
  const scriptAt = (height: number) =>
    decodeDetails(chain.blockAt(height)?.transactions[0] ?? assert.fail()).inputs[0]?.script;
  assert.deepEqual([1, 16, 17, 127, 128, 256].map(scriptAt), [
    "5100",
    "6000",
    "011100",
    "017f00",
    "02800000",
    "02000100",
  ]);
});

test("the genesis block has the transaction that its header commits to", () => {
  assert.deepEqual(
    genesis.transactions.map(({ raw }) => hash(raw)),
    [Buffer.from(genesis.header.subarray(36, 68))],
  );
});

test("blocks that are mined at once stay just above the median time", () => {
  const ledger = createLedger();
  for (const { height, timestamp } of ledger.mine(600))
    assert.ok(timestamp > getMedianTime(ledger.chain, height - 1));
  assert.equal(ledger.chain.tip.timestamp, now + 100);
});

test("a block holds at most 4,000,000 weight units", () => {
  const ledger = createLedger(120);
  const miner = ledger.chain.tip.transactions[0]?.outputs[0]?.script ?? "";
  for (const coin of ledger.chain.coinsOf(miner).slice(0, 11))
    ledger.broadcast({ ...unsigned([coin], [{ amount: 1000n, script: alice }]), weight: 399_000 });
  assert.deepEqual(
    ledger.mine(2).map(({ transactions }) => transactions.length - 1),
    [10, 1],
  );
});

for (const height of [0, 100]) {
  test(`the faucet of a chain of height ${height} spends only mature rewards`, () => {
    const ledger = createLedger(height);
    assert.equal(ledger.chain.tip.height, height);
    const payments = [1, 2, 3].map(() => ledger.deposit(alice, 100_000_000n));
    assert.equal(ledger.chain.tip.height, 100);
    assert.deepEqual(
      payments.map(({ inputs }) =>
        inputs.map(({ txid }) => ledger.chain.transaction(txid)?.height),
      ),
      [[1], [undefined], [undefined]],
    );
  });
}
