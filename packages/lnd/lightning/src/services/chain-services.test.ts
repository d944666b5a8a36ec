import assert from "node:assert/strict";
import { test } from "node:test";
import { sha256 } from "@leaderlab/lnd-node/crypto";
import { assertHas } from "@leaderlab/lnd-node/testing";
import * as lnd from "@leaderlab/proto/lnd";
import {
  bytes,
  createChainLab,
  createMemoryLab,
  foreignAddress,
  foreignKey,
  hex,
  kit,
  ln,
  toScript,
} from "../testing/memory-lab.ts";

const { GetBestBlock, GetBlock, GetBlockHash, GetBlockHeader } = lnd.chainKit.methods;
const notifier = lnd.chainNotifier.methods;
const lab = await createChainLab();
const node = await lab.start();
const reversed = (text: string) => hex(text).reverse();
const script = hex(toScript(foreignAddress));

test("a block is found by its height, and its header hashes to its id", async () => {
  const { block_hash, block_height } = await node.call(GetBestBlock);
  assert.equal(block_height, lab.height());
  assert.deepEqual(await node.call(GetBlockHash, { block_height }), { block_hash });
  const { raw_block_header } = await node.call(GetBlockHeader, { block_hash });
  assert.deepEqual(sha256(sha256(raw_block_header)), block_hash);
  const { raw_block } = await node.call(GetBlock, { block_hash });
  assert.deepEqual(raw_block.subarray(0, 80), raw_block_header);
  await node.assertRejects(GetBlockHash, {}, [
    [{ block_height: block_height + 1 }, "out of range"],
  ]);
  assertHas(await node.call(ln.GetInfo), { block_height, num_peers: 0, synced_to_graph: false });
  await node.assertRejects(GetBlock, {}, [[{ block_hash: bytes(32) }, "block not found"]]);
});

test("a subscriber to blocks gets the tip, or what it has missed, and then each new one", async () => {
  const top = lab.height();
  const fresh = node.stream(notifier.RegisterBlockEpochNtfn);
  const behind = node.stream(notifier.RegisterBlockEpochNtfn, {
    hash: reversed(lab.ledger.chain.blockAt(top - 2)?.hash ?? ""),
    height: top - 2,
  });
  assertHas(await fresh.take(), [{ height: top, hash: reversed(lab.ledger.chain.tip.hash) }]);
  await lab.mine();
  assertHas(await fresh.take(), [{ height: top + 1, hash: reversed(lab.ledger.chain.tip.hash) }]);
  assertHas(await behind.take(), [{ height: top - 1 }, { height: top }, { height: top + 1 }]);
  fresh.cancel();
  assert.equal(await fresh.finalStatus(), "OK");
  void node.process.stop();
  await lab.clock.advance(1000);
  assert.equal(await behind.finalStatus(), "chain notifier shutting down");
  await lab.restart(node);
});

test("a node without a chain knows one empty block, and has no coins, peers or channels", async () => {
  const alone = createMemoryLab();
  const started = alone.nowUnix();
  const lone = await alone.start();
  const { block_hash, block_height } = await lone.call(GetBestBlock);
  assert.equal(block_height, 1);
  assert.deepEqual(await lone.call(GetBlockHash, { block_height: 7 }), { block_hash });
  const header = bytes(80, 0);
  header.writeUInt32LE(started, 68);
  assert.deepEqual((await lone.call(GetBlockHeader)).raw_block_header, header);
  assert.deepEqual((await lone.call(GetBlock)).raw_block, Buffer.concat([header, bytes(1, 0)]));
  const silent = [
    lone.stream(notifier.RegisterBlockEpochNtfn),
    lone.stream(notifier.RegisterSpendNtfn, { script, height_hint: 1 }),
    lone.stream(notifier.RegisterConfirmationsNtfn, {
      num_confs: 1,
      script,
      height_hint: 1,
    }),
  ];
  for (const stream of silent) {
    assert.deepEqual([await stream.take(), stream.end], [[], undefined]);
    stream.cancel();
    assert.equal(await stream.finalStatus(), "OK");
  }
  assertHas(await lone.call(ln.GetInfo), {
    synced_to_chain: false,
    synced_to_graph: false,
    wallet_synced: true,
    testnet: false,
    alias: lone.key.slice(0, 20),
    block_hash: "1".padStart(64, "0"),
    uris: [],
    graph_cache_status: "GRAPH_CACHE_STATUS_LOADED",
  });
  assertHas(await lone.call(ln.DescribeGraph), {
    nodes: [{ pub_key: lone.key, last_update: started, color: "#3399ff" }],
    edges: [],
  });
  assertHas(await lone.call(ln.GetNetworkInfo), { avg_out_degree: Number.NaN, num_nodes: 0 });
  assertHas(await lone.call(ln.WalletBalance), { total_balance: "0" });
  assertHas(await lone.call(ln.GetTransactions), { transactions: [] });
  assertHas(await lone.call(ln.ListChannels), { channels: [] });
  assertHas(await lone.call(ln.ClosedChannels), { channels: [] });
  assertHas(await lone.call(ln.ListAliases), { alias_maps: [] });
  assertHas(await lone.call(ln.PendingChannels), { pending_open_channels: [] });
  assertHas(await lone.call(kit.ListLeases), { locked_utxos: [] });
  assertHas(await lone.call(kit.ListSweeps), { transaction_ids: { transaction_ids: [] } });
  await lone.assertRejects(ln.SendCoins, {}, [[{ addr: foreignAddress }, "insufficient funds"]]);
  await lone.assertRejects(kit.LeaseOutput, {}, [[{}, "LeaseOutput is not simulated"]]);
  await lone.assertRejects(ln.ConnectPeer, {}, [
    [{ addr: { pubkey: foreignKey } }, "not simulated"],
  ]);
});
