import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { test } from "node:test";
import { RawTx } from "@scure/btc-signer";
import { namedScript, TestNetwork, unsigned } from "../testing/test-network.ts";
import { buildCoinbase, encodeBlock, genesis, mineBlock, subsidyAt } from "./block.ts";
import { Chain } from "./chain.ts";
import { readTransaction } from "./transaction.ts";

const [miner, alice, bob] = [namedScript("miner"), namedScript("alice"), namedScript("bob")];
const reward = 5_000_000_000n;
const now = 1_766_000_000;

const sha256 = (bytes: Uint8Array) => createHash("sha256").update(bytes).digest();
const hashOf = (...parts: readonly Uint8Array[]) => sha256(sha256(Buffer.concat(parts)));
const shown = (hash: Uint8Array) => Buffer.from(hash).reverse().toString("hex");

/** A chain of one block, and a waiting transaction that pays its reward to alice and bob, less 100 satoshis. */
function withPayment() {
  const clock = { nowMs: now * 1000 + 999 };
  const chain = new Chain(() => clock.nowMs);
  chain.exemptFaucet(miner);
  chain.mine(1, miner);
  const coin = chain.coinsOf(miner)[0] ?? assert.fail();
  const outputs = [
    { amount: 1000n, script: alice },
    { amount: reward - 1100n, script: bob },
  ];
  return { clock, chain, coin, payment: chain.broadcast(unsigned([coin], outputs)) };
}

test("the chain begins with regtest's genesis block", () => {
  const chain = new Chain(() => 0);
  assert.deepEqual([chain.tip.height, chain.blockOf(genesis.hash)], [0, genesis]);
  assert.equal(shown(hashOf(genesis.header)), genesis.hash);
  assert.equal(Buffer.from(genesis.header).readUint32LE(68), genesis.timestamp);
});

test("a header has Bitcoin's layout, and the first nonce that meets regtest's target", () => {
  const target = 0x7fffffn << (8n * 29n);
  const meetsTarget = (header: Buffer) => BigInt(`0x${shown(hashOf(header))}`) <= target;
  for (let time = now; time < now + 600; time++) {
    const block = mineBlock(genesis, time, []);
    const header = Buffer.from(block.header);
    assert.deepEqual(
      [header.length, ...[0, 68, 72].map((at) => header.readUint32LE(at))],
      [80, 0x20000000, time, 0x207fffff],
    );
    assert.equal(shown(header.subarray(4, 36)), genesis.hash);
    assert.deepEqual([block.height, block.hash], [1, shown(hashOf(header))]);
    assert.ok(meetsTarget(header));
    for (let nonce = header.readUint32LE(76) - 1; nonce >= 0; nonce--) {
      header.writeUint32LE(nonce, 76);
      assert.ok(!meetsTarget(header));
    }
  }
});

test("the merkle root hashes pairs, and pairs an odd transaction with itself", () => {
  const all = [1, 2, 3].map((height) => buildCoinbase(height, { amount: 1n, script: miner }));
  const [a, b, c] = all.map(({ txid }) => Buffer.from(txid, "hex").reverse());
  assert.ok(a && b && c);
  assert.deepEqual(
    [1, 2, 3].map((count) =>
      Buffer.from(mineBlock(genesis, now, all.slice(0, count)).header.subarray(36, 68)),
    ),
    [a, hashOf(a, b), hashOf(hashOf(a, b), hashOf(c, c))],
  );
});

test("a block's bytes are its header, the count and the transactions", () => {
  const { chain, payment } = withPayment();
  const [block = assert.fail()] = chain.mine(1, miner);
  const coinbase = block.transactions[0] ?? assert.fail();
  assert.deepEqual(
    Buffer.from(encodeBlock(block)),
    Buffer.concat([block.header, Buffer.of(2), coinbase.raw, payment.raw]),
  );
});

test("regtest's subsidy of 50 bitcoins halves every 150 blocks, down to nothing", () => {
  assert.deepEqual([149, 150, 300, 4949, 4950].map(subsidyAt), [
    reward,
    reward / 2n,
    reward / 4n,
    1n,
    0n,
  ]);
});

test("a coinbase spends the null outpoint, and pushes its height", () => {
  const coinbase = buildCoinbase(0x01_86_9f, { amount: 7n, script: miner });
  assert.deepEqual(readTransaction(coinbase.raw), coinbase);
  const { version, lockTime, inputs } = RawTx.decode(coinbase.raw);
  const [{ index, sequence, finalScriptSig } = assert.fail()] = inputs;
  assert.deepEqual([version, lockTime, index, sequence], [2, 0, 2 ** 32 - 1, 2 ** 32 - 1]);
  assert.equal(Buffer.from(finalScriptSig).toString("hex"), "039f860100");
});

test("blocks are found by height and by hash, and are spaced as requested", () => {
  const chain = new Chain(() => now * 1000);
  const blocks = [...chain.mine(3, miner, 600), ...chain.mine(2, miner)];
  assert.deepEqual(
    blocks.map(({ timestamp }) => timestamp - now),
    [-1200, -600, 0, 0, 0],
  );
  for (const block of blocks) {
    assert.equal(chain.blockAt(block.height), block);
    assert.equal(chain.blockOf(block.hash), block);
  }
  assert.deepEqual(chain.blocksAfter(3), blocks.slice(3));
  assert.deepEqual(chain.blocksAfter(-5), [genesis, ...blocks]);
  assert.equal(new Chain(() => now * 1000).mine(2, miner)[0]?.timestamp, now);
});

test("one call mines from 1 to 1000 blocks", () => {
  const { ledger } = new TestNetwork();
  ledger.chain.check(1000);
  for (const count of [0, 1.5, 1001]) {
    const message = `cannot mine ${count} blocks: the count must be an integer from 1 to 1000`;
    const error = { name: "LedgerError", reason: "blockCount", code: "UNKNOWN", message };
    assert.throws(() => ledger.mine(count), error);
    assert.throws(() => ledger.chain.mine(count, miner), error);
  }
  assert.equal(ledger.chain.tip.height, 100);
});

test("a transaction waits for the next block, whose finder gets its fee", () => {
  const { clock, chain, coin, payment } = withPayment();
  const { txid } = payment;
  assert.deepEqual([payment.height, payment.timestamp], [undefined, now]);
  assert.deepEqual([chain.coinsOf(miner), chain.spenderOf(coin)], [[], payment]);
  assert.equal(chain.supply, reward - 100n);
  clock.nowMs += 60_000;
  chain.mine(1, miner);
  const confirmed = { ...payment, height: 2, timestamp: now + 60 };
  assert.deepEqual(chain.transaction(txid), confirmed);
  assert.deepEqual(chain.coinsOf(alice), [
    { txid, index: 0, amount: 1000n, script: alice, height: 2 },
  ]);
  assert.equal(chain.coinsOf(miner)[0]?.amount, reward + 100n);
  chain.checkSpend(payment);
  assert.deepEqual(chain.broadcast(payment), confirmed);
  assert.equal(chain.mine(1, miner)[0]?.transactions.length, 1);
});

test("a coin is spent once, even when it is spent before its block", () => {
  const { chain, payment } = withPayment();
  const coin = { txid: payment.txid, index: 0 };
  const child = chain.broadcast(unsigned([coin], [{ amount: 0n, script: "6a" }]));
  chain.mine(1, miner);
  assert.deepEqual([chain.coinsOf(alice), chain.coinsOf("6a")], [[], []]);
  assert.deepEqual(
    chain.historyOf(alice).map(({ txid }) => txid),
    [payment.txid, child.txid],
  );
  assert.throws(() => chain.broadcast(unsigned([coin], [{ amount: 1n, script: bob }])), {
    message: `the output ${payment.txid}:0 does not exist or is already spent`,
  });
  assert.throws(() => chain.broadcast(buildCoinbase(9, { amount: 0n, script: bob })), {
    reason: "overspent",
  });
});

test("a transaction with a child is evicted only after the child, and leaves no trace", () => {
  const { chain, coin, payment } = withPayment();
  const paid = { txid: payment.txid, index: 1 };
  const child = chain.broadcast(unsigned([paid], [{ amount: 5n, script: alice }]));
  assert.deepEqual(
    [payment, child, payment, payment].map(({ txid }) => chain.evict(txid)),
    [false, true, true, false],
  );
  assert.deepEqual([chain.coinsOf(bob), chain.historyOf(bob), chain.supply], [[], [], reward]);
  assert.deepEqual(
    [chain.transaction(payment.txid), chain.spenderOf(coin)],
    [undefined, undefined],
  );
  assert.equal(chain.mine(1, miner)[0]?.transactions.length, 1);
});

test("evicting a transaction leaves the later ones waiting", () => {
  const { chain, payment } = withPayment();
  chain.mine(1, miner);
  const [first, second] = [0, 1].map((index) =>
    chain.broadcast(unsigned([{ txid: payment.txid, index }], [{ amount: 5n, script: alice }])),
  );
  chain.evict(first?.txid ?? "");
  assert.deepEqual(chain.mine(1, miner)[0]?.transactions.slice(1), [second]);
});

test("a block takes 2000 transactions, and the next one takes the rest", () => {
  const { chain, payment } = withPayment();
  let last = payment;
  for (let count = 1; count <= 2000; count++) {
    const txid = count.toString(16).padStart(64, "0");
    const inputs = [{ txid: last.txid, index: 0 }];
    last = chain.broadcast({ ...payment, txid, inputs, outputs: payment.outputs.slice(0, 1) });
  }
  assert.deepEqual(
    chain.mine(2, miner).map(({ transactions }) => transactions.length - 1),
    [2000, 1],
  );
});

test("the faucet spends its oldest coins, as few as it needs, at 1 sat/vB", () => {
  const { ledger } = new TestNetwork();
  const rewardAt = (height: number) => ledger.chain.blockAt(height)?.transactions[0]?.txid;
  const small = ledger.fund(alice, 1000n);
  assert.deepEqual(small.inputs, [{ txid: rewardAt(1), index: 0 }]);
  assert.equal(small.outputs[1]?.amount, reward - 1000n - 141n);
  assert.equal(ledger.chain.coinsOf(alice)[0]?.height, 101);
  assert.equal(ledger.fund(alice, reward).inputs.length, 2, "the fee needs a second coin");
  assert.equal(ledger.fund(alice, 100_000_000_000n).inputs.length, 21);
});

test("a lease of a coin lasts until it expires or is released", () => {
  const network = new TestNetwork();
  const { leases } = network.ledger;
  const outpoint = { txid: "ab", index: 0 };
  const lease = { outpoint, id: "01", untilMs: network.nowMs + 1 };
  leases.set(lease);
  assert.deepEqual([leases.of(outpoint), leases.of({ txid: "ab", index: 1 })], [lease, undefined]);
  leases.release(outpoint);
  assert.equal(leases.of(outpoint), undefined);
  leases.set(lease);
  network.nowMs += 1;
  assert.equal(leases.of(outpoint), undefined);
  network.nowMs -= 1;
  assert.equal(leases.of(outpoint), undefined, "a clock that jumps back does not renew it");
});
