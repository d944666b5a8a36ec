import assert from "node:assert/strict";
import { test } from "node:test";
import { settle } from "@leaderlab/clock";
import * as lnd from "@leaderlab/proto/lnd";
import { createChainLab, hex, kit, ln, toScript } from "../testing/memory-lab.ts";
import type { MemoryNode } from "../testing/memory-node.ts";

const { RegisterConfirmationsNtfn } = lnd.chainNotifier.methods;

/** Starts a node whose app has asked for an address. */
async function startLab() {
  const lab = await createChainLab();
  lab.lightning.deliveries?.start(lab.clock);
  const node = await lab.start();
  const log = lab.lightning.deliveries?.logs.get(node.key) ?? assert.fail("no log");
  const script = toScript((await node.call(ln.NewAddress)).address);
  return {
    ...lab,
    node,
    log,
    script,
    async deposit(to = script) {
      const { txid } = lab.ledger.fund(to, 50_000n);
      await settle();
      return txid;
    },
    /** Opens and drops a stream, so that the lab knows that the app watches the chain. */
    async loseStream() {
      const stream = node.stream(ln.SubscribeTransactions);
      await stream.take();
      stream.cancel();
      await settle();
    },
    /** Lets the grace period pass, and counts the deposits by verdict. */
    async count() {
      await settle();
      await lab.clock.advance(20_000);
      const { missed, sentCount, depositCount } = log.report();
      return { missed: missed.length, sent: sentCount, unjudged: depositCount };
    },
  };
}

const [missed, sent, unjudged, none] = [
  { missed: 1, sent: 0, unjudged: 0 },
  { missed: 0, sent: 1, unjudged: 0 },
  { missed: 0, sent: 0, unjudged: 1 },
  { missed: 0, sent: 0, unjudged: 0 },
];

test("a deposit is missed until a lookup, a list or the notifier returns it as confirmed", async () => {
  const reads: readonly ((node: MemoryNode, txid: string, script: Buffer) => unknown)[] = [
    (node) => node.call(ln.GetTransactions),
    (node, txid) => node.call(kit.GetTransaction, { txid }),
    (node) => node.call(ln.ListUnspent, { max_confs: 100 }),
    (node) => node.call(kit.ListUnspent),
    (node, _txid, script) =>
      node.stream(RegisterConfirmationsNtfn, { script, num_confs: 1, height_hint: 1 }).take(),
  ];
  for (const read of reads) {
    const { node, log, script, deposit, loseStream, count } = await startLab();
    await loseStream();
    const txid = await deposit();
    assert.equal(log.report().pendingCount, 1);
    assert.deepEqual(await count(), missed);
    const [event] = log.report().missed;
    assert.deepEqual([event?.kind, event?.paymentHash], ["deposit", txid]);
    assert.match(event?.message ?? "", /on-chain deposit \w{12}… \(50,000 sat\) confirmed\.$/);
    assert.match(event?.cause ?? "", /^It confirmed in block \d+\. SubscribeTransactions was canc/);
    await read(node, txid, hex(script));
    assert.deepEqual(await count(), sent);
  }
});

test("a stream must report the confirmation, and not only the broadcast", async () => {
  const { node, ledger, script, mine, deposit, count } = await startLab();
  const stream = node.stream(ln.SubscribeTransactions);
  await stream.take();
  await deposit();
  ledger.deposit(script, 1000n);
  assert.deepEqual(await count(), sent);
  stream.cancel();
  await mine();
  assert.deepEqual(await count(), { ...sent, missed: 1 });
});

test("a deposit that confirms while the node is down is missed, although the app subscribes again", async () => {
  const { node, log, deposit, loseStream, restart, count } = await startLab();
  await loseStream();
  await node.process.kill();
  await deposit();
  await restart(node);
  await node.stream(ln.SubscribeTransactions).take();
  assert.deepEqual(await count(), missed);
  assert.match(log.report().missed[0]?.cause ?? "", /has been open since .*replays nothing/);
});

test("a deposit is not judged if the app does not watch the chain, or has read the balance since", async () => {
  const { node, deposit, loseStream, count } = await startLab();
  await node.call(ln.WalletBalance);
  await deposit();
  assert.deepEqual(await count(), unjudged);
  await loseStream();
  assert.deepEqual(await count(), missed);
  await node.call(ln.WalletBalance);
  assert.deepEqual(await count(), unjudged);
});

test("a deposit is not judged before it has the confirmations that the app asks for", async () => {
  const asks: readonly ((node: MemoryNode, height: number) => unknown)[] = [
    (node) => node.call(ln.ListUnspent, { min_confs: 3, max_confs: 100 }),
    (node, height) => node.call(ln.GetTransactions, { end_height: height - 2 }),
  ];
  for (const ask of asks) {
    const { node, height, deposit, mine, count } = await startLab();
    await deposit();
    await mine();
    await ask(node, height());
    assert.deepEqual(await count(), unjudged);
    await mine();
    assert.deepEqual(await count(), missed);
    await ask(node, height());
    assert.deepEqual(await count(), sent);
  }
});

test("the node's own payments and block rewards are not deposits", async () => {
  const { node, ledger, script, deposit, mine, count } = await startLab();
  await deposit();
  await node.call(ln.GetTransactions);
  const { address } = await node.call(ln.NewAddress);
  await node.call(ln.SendCoins, { addr: address, amount: 10_000 });
  ledger.mine(1, script);
  await mine();
  assert.deepEqual(await count(), sent);
});

test("a payment to an address that the app did not ask for is ignored", async () => {
  const { node, ledger, deposit, loseStream, count } = await startLab();
  await loseStream();
  await deposit(ledger.nodeOf(node.key)?.payoutScript);
  assert.deepEqual(await count(), none);
});

test("a deposit is missed only while it is confirmed, and a fee bump counts once", async () => {
  const { ledger, log, deposit, loseStream, mine, count } = await startLab();
  await loseStream();
  const txid = await deposit();
  ledger.miner.reorg(1, "unconfirm");
  assert.deepEqual(await count(), none);
  const bumped = ledger.replacements.replace(txid, "bump");
  await mine();
  assert.deepEqual(await count(), missed);
  assert.equal(log.report().missed[0]?.paymentHash, bumped.txid);
  ledger.miner.reorg(1, "drop");
  assert.deepEqual(await count(), none);
});
