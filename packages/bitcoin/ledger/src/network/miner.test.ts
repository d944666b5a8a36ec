import assert from "node:assert/strict";
import { test } from "node:test";
import * as fc from "fast-check";
import { getParentHash } from "../chain/block.ts";
import type { Chain } from "../chain/chain.ts";
import { LedgerError } from "../chain/ledger-error.ts";
import { buildUnsigned } from "../chain/sign-inputs.ts";
import { type Outpoint, pointText, type Transaction } from "../chain/transaction.ts";
import { Ledger } from "../ledger.ts";
import { namedScript, TestNetwork } from "../testing/test-network.ts";

const [shop, supplier] = [namedScript("shop"), namedScript("supplier")];
const now = () => 1_766_000_000_000;

/** Starts a ledger whose faucet has several mature coins. `events` lists the chain's events. */
function start() {
  const ledger = new Ledger(now, [], 110);
  const events: string[] = [];
  ledger.onEvent = (event) => {
    if (event.kind === "transactionRemoved") events.push(`removed: ${event.transaction.reason}`);
    else if ("block" in event) events.push(`${event.kind} ${event.block.height}`);
  };
  return { ledger, chain: ledger.chain, events };
}

/** Pays coins to the supplier, less a fee. The ledger checks no signatures. */
function pay(chain: Chain, coins: readonly Outpoint[], fee: bigint, lockTime = 0): Transaction {
  const total = coins.reduce((sum, coin) => sum + (chain.outputOf(coin)?.amount ?? 0n), 0n);
  const inputs = coins.map(({ txid, index }) => ({ txid, index, sequence: 0 }));
  return buildUnsigned(inputs, [{ amount: total - fee, script: supplier }], lockTime);
}

const firstOutput = ({ txid }: Transaction) => ({ txid, index: 0 });
const heightOf = (chain: Chain, { txid }: Transaction) => chain.transaction(txid)?.height;

test("a bump pays the same outputs under a new txid, and evicts what spent the old ones", () => {
  const { ledger, chain, events } = start();
  const original = ledger.deposit(shop, 50_000n, [{ amount: 50_000n, script: shop }]);
  const child = ledger.broadcast(pay(chain, [firstOutput(original)], 9000n));
  const bumped = ledger.replacements.replace(original.txid, "bump");
  assert.deepEqual(chain.mempool, [bumped]);
  assert.deepEqual(bumped.outputs.slice(0, -1), original.outputs.slice(0, -1));
  assert.deepEqual(chain.historyOf(shop), [bumped]);
  assert.deepEqual(events, ["removed: replaced", "removed: replaced"]);
  assert.deepEqual(
    chain.removed.historyOf(shop).map(({ txid, replacedBy }) => [txid, replacedBy]),
    [original, child].map(({ txid }) => [txid, bumped.txid]),
  );
});

test("a redirect takes a deposit back, and leaves a later one alone", () => {
  const { ledger, chain } = start();
  const [first, second] = [ledger.deposit(shop, 50_000n), ledger.deposit(shop, 60_000n)];
  ledger.replacements.replace(first.txid, "redirect");
  assert.deepEqual(chain.historyOf(shop), [second]);
});

test("a payment that had to spend the faucet's unconfirmed change is never lost silently", () => {
  const ledger = new Ledger(now);
  const [first] = [ledger.deposit(shop, 50_000n), ledger.deposit(shop, 60_000n)];
  const reason = "linkedDeposit";
  assert.throws(() => ledger.replacements.replace(first.txid, "bump"), { reason });
  assert.throws(() => [...ledger.miner.mineInSteps(1, undefined, [first.txid])], { reason });
});

test("a replacement must outbid what it evicts, and add no unconfirmed input", () => {
  const { ledger, chain } = start();
  const coin = firstOutput(ledger.fund(shop, 50_000n));
  const unconfirmed = firstOutput(ledger.deposit(shop, 50_000n));
  const original = ledger.broadcast(pay(chain, [coin], 1000n));
  ledger.broadcast(pay(chain, [firstOutput(original)], 1000n));
  const check = (coins: readonly Outpoint[], fee: bigint) =>
    ledger.replacements.check(pay(chain, coins, fee))?.detail ?? "accepted";
  assert.match(check([coin], 999n), /new feerate 0\.\d{8} BTC\/kvB <= old feerate/);
  assert.match(check([coin], 1999n), /less fees than conflicting txs; 0.00001999 < 0.00002$/);
  assert.match(check([coin], 2001n), /not enough additional fees to relay; 0.00000001 </);
  assert.match(check([coin, unconfirmed], 9000n), /adds unconfirmed input, idx 1/);
  assert.match(check([coin, firstOutput(original)], 9000n), /spends conflicting transaction/);
  assert.equal(check([coin], 2200n), "accepted");
});

test("an excluded transaction and its child wait while the others confirm", () => {
  const { ledger, chain } = start();
  const [slow, fast] = [ledger.deposit(shop, 50_000n), ledger.deposit(shop, 60_000n)];
  const child = ledger.broadcast(pay(chain, [firstOutput(slow)], 1000n));
  Array.from(ledger.miner.mineInSteps(3, undefined, [slow.txid]));
  assert.deepEqual([chain.mempool, heightOf(chain, fast)], [[slow, child], 111]);
});

test("a reorg confirms a deposit again, later or never, and leaves the mempool alone", () => {
  const results = (["reconfirm", "unconfirm", "drop"] as const).map((outcome) => {
    const { ledger, chain } = start();
    ledger.mine(1);
    const deposit = ledger.fund(shop, 50_000n);
    const waiting = ledger.deposit(supplier, 50_000n);
    assert.equal(ledger.miner.reorg(2, outcome).height, 113);
    ledger.mine(1);
    return [heightOf(chain, deposit), heightOf(chain, waiting), chain.coinsOf(shop).length];
  });
  assert.deepEqual(results, [
    [111, 114, 1],
    [114, 114, 1],
    [undefined, 114, 0],
  ]);
});

test("a reorg reports each disconnected block, and its new blocks have new hashes", () => {
  const { ledger, chain, events } = start();
  const [old] = ledger.mine(1);
  events.length = 0;
  ledger.miner.reorg(1, "reconfirm");
  assert.deepEqual(events, ["blockDisconnected 111", "removed: reorg", "block 111", "block 112"]);
  assert.deepEqual([...chain.staleBlocks.values()], [old]);
  assert.equal(chain.blockOf(old?.hash ?? ""), undefined);
});

test("after a reorg, a transaction waits for its locktime", () => {
  const { ledger, chain } = start();
  const coin = firstOutput(ledger.fund(shop, 50_000n));
  const locked = ledger.broadcast(pay(chain, [coin], 1000n, 111));
  ledger.mine(1);
  ledger.miner.reorg(2, "reconfirm");
  assert.equal(heightOf(chain, locked), 112);
});

test("a channel's funding, close and sweep are beyond a reorg or a replacement", () => {
  const network = new TestNetwork("alice", "bob");
  const { ledger } = network;
  const { chain, miner } = ledger;
  const channel = network.open("alice", "bob");
  const funding = chain.transaction(channel.terms.point.txid) ?? assert.fail();
  assert.throws(() => ledger.replacements.broadcast(pay(chain, funding.inputs, 4_999_900_000n)), {
    reason: "channelReplaced",
  });
  ledger.mine(6);
  assert.throws(() => miner.reorg(6, "drop"), /channel's funding transaction .* at most 5 of/);
  miner.reorg(5, "drop");
  assert.ok(channel.isActive);
  ledger.closeChannel({ channel, by: "alice", isForced: true, satPerVbyte: 1n });
  ledger.mine(1);
  assert.throws(() => miner.reorg(1, "reconfirm"), /channel's closing transaction/);
  for (let mined = 0; mined < 1000 && chain.mempool.length === 0; mined++) ledger.mine(1);
  assert.throws(() => miner.mineOnly([]), { reason: "sweepLeftOut" });
  ledger.mine(1);
  assert.throws(() => miner.reorg(1, "reconfirm"), /channel's sweep/);
});

test("saving a reorg writes the same few records on a short chain and on a long one", () => {
  const counts = [110, 1000].map((blocks) => {
    const ledger = new Ledger(now, [], blocks);
    ledger.takeChanges();
    ledger.miner.reorg(1, "reconfirm");
    return ledger.takeChanges().length;
  });
  assert.deepEqual(counts, [4, 4]);
});

const pick = <T>(items: readonly T[], number: number) => items[number % items.length];
const pickWaiting = (chain: Chain, number: number) => pick(chain.mempool, number)?.txid ?? "";

/** Spends an output of the shop or the supplier, which the mempool may have spent already. */
function payAgain(chain: Chain, number: number): Transaction {
  const coins = [...chain.historyOf(shop), ...chain.historyOf(supplier)]
    .flatMap((transaction) => chain.replaceableCoinAt(firstOutput(transaction)) ?? [])
    .filter(({ amount }) => amount > 30_000n);
  const coin = pick(coins, number);
  if (coin === undefined) throw new LedgerError("overspent");
  return pay(chain, [coin], BigInt(200 + 20 * number));
}

const operations: Readonly<Record<string, (ledger: Ledger, number: number) => unknown>> = {
  deposit: (ledger) => ledger.deposit(shop, 500_000n),
  spend: ({ chain, replacements }, number) => replacements.broadcast(payAgain(chain, number)),
  replace: ({ chain, replacements }, number) =>
    replacements.replace(pickWaiting(chain, number), number % 2 ? "bump" : "redirect"),
  mine: (ledger, number) => ledger.mine(1, number % 2 ? shop : undefined),
  exclude: ({ chain, miner }, number) => [
    ...miner.mineInSteps(1, undefined, [pickWaiting(chain, number)]),
  ],
  mineConflict({ chain, miner }, number) {
    const transaction = payAgain(chain, number);
    if (!chain.isPremature(transaction))
      miner.mineOnly(chain.relatives.withAncestors(transaction).toReversed());
  },
  reorg: ({ miner }, number) =>
    miner.reorg(
      1 + (number % 4),
      pick(["reconfirm", "unconfirm", "drop"] as const, number) ?? "drop",
    ),
  disconnect: ({ chain, miner }) => miner.setTip(chain.blockAt(chain.tip.height - 1) ?? chain.tip),
  reconnect: ({ chain, miner }, number) =>
    miner.setTip(pick([...chain.staleBlocks.values()], number) ?? chain.tip),
};

/** Replays the blocks and the mempool, and asserts that the chain's indexes agree with the result. */
function assertConsistent(chain: Chain): void {
  const coins = new Map<string, object>();
  const history = new Map([shop, supplier].map((script) => [script, new Set<string>()]));
  const apply = ({ txid, inputs, outputs }: Transaction, height?: number) => {
    for (const input of inputs) {
      assert.ok(coins.delete(pointText(input)), "an input is missing or spent twice");
      assert.equal(chain.spenderOf(input)?.txid, txid);
      history.get(chain.outputOf(input)?.script ?? "")?.add(txid);
    }
    for (const [index, output] of outputs.entries()) {
      if (output.amount > 0n) coins.set(`${txid}:${index}`, { ...output, txid, index, height });
      history.get(output.script)?.add(txid);
    }
    assert.deepEqual(
      [chain.transaction(txid)?.height, chain.removed.get(txid)],
      [height, undefined],
    );
  };
  for (const block of chain.blocksAfter(0)) {
    assert.equal(getParentHash(block), chain.blockAt(block.height - 1)?.hash);
    assert.ok(!chain.staleBlocks.has(block.hash));
    for (const transaction of block.transactions) apply(transaction, block.height);
  }
  for (const transaction of chain.mempool) apply(transaction);
  const scripts = new Set([shop, supplier, chain.blockAt(1)?.transactions[0]?.outputs[0]?.script]);
  const indexed = [...scripts].flatMap((script) => chain.coinsOf(script ?? ""));
  assert.deepEqual(new Map(indexed.map((coin) => [pointText(coin), coin])), coins);
  for (const [script, txids] of history)
    assert.deepEqual(new Set(chain.historyOf(script).map(({ txid }) => txid)), txids);
}

function summarize({ chain }: Ledger) {
  const toIds = (transactions: readonly Transaction[]) =>
    transactions.map(({ txid }) => txid).sort();
  const stale = [...chain.staleBlocks.keys()].sort();
  return [chain.tip.hash, stale, toIds(chain.mempool), toIds(chain.removed.historyOf(shop))];
}

test("after any replacements and reorgs, the indexes and a restored ledger agree with the blocks", async () => {
  const step = fc.tuple(fc.constantFrom(...Object.keys(operations)), fc.nat(999), fc.boolean());
  const property = fc.property(fc.array(step, { minLength: 25 }), (steps) => {
    const { ledger } = start();
    const records = new Map<string, string>();
    for (const [name, number, isSaved] of [["deposit", 0, true] as const, ...steps]) {
      const before = summarize(ledger);
      try {
        operations[name]?.(ledger, number);
      } catch (error) {
        if (!(error instanceof LedgerError)) throw error;
        assert.deepEqual(summarize(ledger), before, "a refusal changed the chain");
      }
      assertConsistent(ledger.chain);
      if (!isSaved) continue;
      for (const [key, text] of ledger.takeChanges()) {
        if (text === undefined) records.delete(key);
        else records.set(key, text);
      }
      const restored = new Ledger(now, [...records]);
      assertConsistent(restored.chain);
      assert.deepEqual(summarize(restored), summarize(ledger));
    }
  });
  await fc.assert(property, { numRuns: 8, endOnFailure: true });
});
