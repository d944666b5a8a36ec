import assert from "node:assert/strict";
import { test } from "node:test";
import { secp256k1 } from "@noble/curves/secp256k1.js";
import { CompactSize, p2wpkh, RawTx } from "@scure/btc-signer";
import { Ledger } from "../ledger.ts";
import { buildCoinbase, encodeBlock, genesis } from "./block.ts";
import { bytesToHex } from "./bytes.ts";
import { createPsbt, finalizePsbt, readPsbt, signPsbt } from "./psbt.ts";
import { type OwnCoin, selectCoins, spend } from "./spend.ts";
import { type Outpoint, readTransaction } from "./transaction.ts";

const secret = new Uint8Array(32).fill(1);
const publicKey = secp256k1.getPublicKey(secret);
const script = bytesToHex(p2wpkh(publicKey).script);

function withCoin() {
  const ledger = new Ledger(() => 1_766_000_000_000);
  ledger.fund(script, 10_000n);
  const found = ledger.chain.coinsOf(script)[0] ?? assert.fail();
  const coin: OwnCoin = { ...found, lock: "witness", publicKey, privateKey: () => secret };
  return { ledger, coin, order: { coins: [coin], outputs: [], satPerVbyte: 1n, change: script } };
}

test("a block's number of transactions is a compact size", () => {
  const transaction = buildCoinbase(1, { amount: 1n, script });
  for (const count of [1, 252, 253, 300]) {
    const bytes = encodeBlock({ ...genesis, transactions: Array(count).fill(transaction) });
    assert.deepEqual(
      bytes.slice(80, -count * transaction.raw.length),
      CompactSize.encode(BigInt(count)),
    );
  }
});

test("the faucet pays from 1000 satoshis to 1000 bitcoins", () => {
  const { ledger } = withCoin();
  assert.equal(ledger.fund(script, 1000n).outputs[0]?.amount, 1000n);
  for (const amount of [999n, 100_000_000_001n]) {
    assert.throws(
      () => ledger.fund(script, amount),
      /the faucet pays from 1000 satoshis to 1000 bitcoins/,
    );
  }
});

test("a transaction cannot create coins, not even by naming an input twice", () => {
  const { ledger, coin } = withCoin();
  const send = (inputs: readonly Outpoint[], amount: bigint) =>
    ledger.broadcast({ ...buildCoinbase(0, { amount, script }), inputs });
  assert.throws(() => send([coin], 10_001n), /the outputs are worth more than the inputs/);
  assert.throws(() => send([coin, coin], 15_000n), /does not exist or is already spent/);
  assert.equal(send([coin], 10_000n).height, undefined);
});

test("an evicted transaction gives its coins back; a confirmed one stays", () => {
  const { ledger, order } = withCoin();
  const before = ledger.chain.coinsOf(script);
  const transaction = ledger.broadcast(spend(order));
  assert.ok(ledger.chain.evict(transaction.txid));
  assert.deepEqual(ledger.chain.coinsOf(script), before);
  ledger.broadcast(transaction);
  ledger.mine(1);
  assert.ok(!ledger.chain.evict(transaction.txid));
});

test("change gets a new output, joins an existing one, or is left to the miner", () => {
  const { order } = withCoin();
  const amounts = (amount: bigint, changeIndex?: number) =>
    selectCoins({ ...order, outputs: [{ amount, script }], changeIndex }).outputs.map(
      (one) => one.amount,
    );
  assert.deepEqual(amounts(5000n), [5000n, 4859n]);
  assert.deepEqual(amounts(5000n, 0), [9890n]);
  assert.deepEqual(amounts(9859n), [9859n]);
  assert.throws(() => amounts(9860n), /are needed/);
});

test("a PSBT with a bare input and a data output is completed and signed", () => {
  const { coin } = withCoin();
  const outputs = [{ amount: 0n, script: "6a026869" }];
  const bare = createPsbt({ inputs: [coin], outputs });
  const { transaction } = finalizePsbt(signPsbt(bare, () => coin).psbt);
  assert.deepEqual(transaction.outputs, outputs);
  assert.equal(transaction.txid, readTransaction(readPsbt(bare).unsigned).txid);
  assert.deepEqual(RawTx.decode(transaction.raw).witnesses?.[0]?.[1], publicKey);
});

test("a deposit stays in the mempool until a block is mined", () => {
  const ledger = new Ledger(() => 1_766_000_000_000);
  const { txid } = ledger.deposit(script, 10_000n);
  assert.deepEqual(
    ledger.chain.mempool.map((transaction) => transaction.txid),
    [txid],
  );
  assert.equal(ledger.chain.tip.height, 100);
  ledger.mine(1);
  assert.equal(ledger.chain.transaction(txid)?.height, 101);
  assert.deepEqual(ledger.chain.mempool, []);
});

test("a block reward can be spent after 100 confirmations", () => {
  const ledger = new Ledger(() => 1_766_000_000_000);
  ledger.mine(1, script);
  const reward = ledger.chain.coinsOf(script)[0] ?? assert.fail();
  const coin: OwnCoin = { ...reward, lock: "witness", publicKey, privateKey: () => secret };
  const transaction = spend({ coins: [coin], outputs: [], satPerVbyte: 1n, change: script });
  ledger.mine(98);
  assert.throws(() => ledger.broadcast(transaction), { reason: "immatureCoinbase" });
  ledger.mine(1);
  assert.equal(ledger.broadcast(transaction).txid, transaction.txid);
});

test("a fee rate applies to transactions, and to commitments up to the anchor cap", () => {
  const { fees } = new Ledger(() => 0);
  const rates = () => [
    fees.satPerKw,
    fees.commitmentSatPerKw(true),
    fees.commitmentSatPerKw(false),
  ];
  assert.deepEqual(rates(), [253n, 500n, 500n]);
  fees.setRate(25);
  assert.deepEqual(rates(), [6250n, 2500n, 6250n]);
  for (const rate of [0, 10_001, Number.NaN]) {
    assert.throws(() => fees.setRate(rate), /from 1 to 10000 sat\/vbyte/);
  }
});
