import assert from "node:assert/strict";
import { test } from "node:test";
import { assertHas } from "@leaderlab/lnd-node/testing";
import * as lnd from "@leaderlab/proto/lnd";
import { bytes, createChainLab, foreignAddress, hex, ln, toScript } from "../testing/memory-lab.ts";

const { RegisterConfirmationsNtfn, RegisterSpendNtfn } = lnd.chainNotifier.methods;
const reversed = (text: string) => hex(text).reverse();
const script = hex(toScript(foreignAddress));
const otherScript = hex(`0014${"11".repeat(20)}`);

async function start(...flags: string[]) {
  const lab = await createChainLab();
  const node = await lab.start(...flags);
  const watch = (request: lnd.chainrpc.ConfRequestInput = {}) =>
    node.stream(RegisterConfirmationsNtfn, { num_confs: 1, script, height_hint: 1, ...request });
  return {
    ...lab,
    node,
    watch,
    watchSpend: (request: lnd.chainrpc.SpendRequestInput) =>
      node.stream(RegisterSpendNtfn, { height_hint: 1, ...request }),
    /** Registers with a hint, and returns the heights that are reported at once. */
    findHeights: async (height_hint: number) =>
      (await watch({ height_hint }).take()).map(({ conf }) => conf?.block_height),
    /** Pays the watched script, and returns the height of its block. */
    deposit: () => lab.ledger.fund(script.toString("hex"), 10_000n) && lab.height(),
    sendAll: () => node.call(ln.SendCoins, { addr: foreignAddress, send_all: true }),
    restart: () => lab.restart(node, ...flags),
  };
}

test("a confirmation is reported at the wanted depth, for a transaction or a script", async () => {
  const { node, watch, sendAll, fund, mine, ledger, ...lab } = await start();
  await fund(node, 50_000);
  const { txid } = await sendAll();
  const height = lab.height() + 1;
  const byId = watch({ txid: reversed(txid), num_confs: 2 });
  const byScript = watch({ txid: bytes(32, 0), height_hint: height, include_block: true });
  assert.deepEqual(await byScript.take(), []);
  await mine();
  assert.deepEqual(await byId.take(), []);
  const { conf } = await byScript.one();
  const block_hash = reversed(ledger.chain.tip.hash);
  const { raw_block } = await node.call(lnd.chainKit.methods.GetBlock, { block_hash });
  assertHas(conf, { block_hash, block_height: height, tx_index: 1, raw_block });
  assert.equal(ledger.read(conf?.raw_tx ?? bytes(0)).txid, txid);
  await mine();
  assertHas(await byId.one(), { conf: { block_height: height, raw_block: bytes(0) } });
  await node.assertRejects(RegisterConfirmationsNtfn, { script, num_confs: 1 }, [
    [{ script: bytes(0) }, "an output script must be provided"],
    [{}, "a height hint greater than 0"],
    [{ num_confs: 0 }, "between 1 and 144"],
    [{ num_confs: 145 }, "between 1 and 144"],
    [{ height_hint: 1, script: bytes(1) }, "unsupported script type"],
  ]);
});

test("a transaction is not reported with a script that it does not pay", async () => {
  const { watch, ledger, mine } = await start();
  const request = { txid: reversed(ledger.deposit(toScript(foreignAddress), 10_000n).txid) };
  const early = watch({ ...request, script: otherScript });
  await early.take();
  await mine();
  assert.deepEqual(await early.take(), []);
  assert.deepEqual(await watch({ ...request, script: hex(`0014${"22".repeat(20)}`) }).take(), []);
});

test("every registration for a reused script gets its first payment, until a restart", async () => {
  const { deposit, findHeights, restart } = await start();
  const first = deposit();
  assert.deepEqual(await findHeights(first), [first]);
  const second = deposit();
  assert.deepEqual(await findHeights(second), [first]);
  await restart();
  assert.deepEqual(await findHeights(second), [second]);
});

test("a stream ends with OK 144 blocks after its match, which is then forgotten", async () => {
  const { deposit, watch, findHeights, mine } = await start();
  const first = deposit();
  const stream = watch();
  await stream.take();
  const second = deposit();
  await mine(142);
  assert.deepEqual([await findHeights(second), stream.end], [[first], undefined]);
  await mine();
  assert.equal(await stream.finalStatus(), "OK");
  assert.deepEqual(await findHeights(second), [second]);
});

for (const [version, isCorrected] of [
  ["0.22.0", true],
  ["0.21.8", false],
] as const) {
  test(`on ${version}, a hint that was too high ${isCorrected ? "can" : "cannot"} be corrected`, async () => {
    for (const restarts of [false, true]) {
      const { deposit, findHeights, mine, restart } = await start(`--sim.version=${version}`);
      const height = deposit();
      await mine(2);
      assert.deepEqual(await findHeights(height + 2), []);
      if (restarts) await restart();
      assert.deepEqual(await findHeights(height), isCorrected ? [height] : []);
    }
  });

  test(`on ${version}, a scan finds the ${isCorrected ? "oldest" : "newest"} payment`, async () => {
    const { deposit, findHeights } = await start(`--sim.version=${version}`);
    const [first, second] = [deposit(), deposit()];
    assert.deepEqual(await findHeights(1), [isCorrected ? first : second]);
  });
}

test("a spend is reported once it is in a block, for an outpoint or a script", async () => {
  const { node, watchSpend, sendAll, fund, mine, ledger, ...lab } = await start();
  const coins = [await fund(node, 50_000), await fund(node, 60_000)];
  const height = lab.height() + 1;
  const watched = coins.map(({ txid, outpoint, script }) => {
    const point = { hash: reversed(txid), index: outpoint.output_index };
    const requests = [{ outpoint: point, script: hex(script) }, { script: hex(script) }];
    const wrong = watchSpend({ outpoint: point, script: otherScript });
    return { txid, point, requests, wrong, streams: requests.map(watchSpend) };
  });
  const { txid } = await sendAll();
  for (const stream of watched.flatMap(({ streams }) => streams))
    assert.deepEqual(await stream.take(), []);
  await mine();
  const inputs = ledger.chain.transaction(txid)?.inputs ?? [];
  for (const { streams, point, requests, wrong, ...coin } of watched) {
    assert.deepEqual(await wrong.take(), []);
    assert.deepEqual(await watchSpend({ outpoint: point, script }).take(), []);
    for (const stream of [...streams, ...requests.map(watchSpend)]) {
      assertHas((await stream.one()).spend, {
        spending_outpoint: point,
        spending_tx_hash: reversed(txid),
        spending_height: height,
        spending_input_index: inputs.findIndex((input) => input.txid === coin.txid),
      });
    }
  }
  await node.assertRejects(RegisterSpendNtfn, { height_hint: 1 }, [
    [{ script: hex(`5120${"11".repeat(32)}`) }, "without outpoint"],
  ]);
});
