import assert from "node:assert/strict";
import { test } from "node:test";
import { assertHas } from "@leaderlab/lnd-node/testing";
import * as lnd from "@leaderlab/proto/lnd";
import { bytes, createChainLab, ln } from "../testing/memory-lab.ts";
import { MemoryNode } from "../testing/memory-node.ts";

const { GenSeed, InitWallet, UnlockWallet } = lnd.walletUnlocker.methods;
const wallet_password = Buffer.from("12345678");
const lab = await createChainLab();
const [alice, bob] = [await lab.start(), await lab.start()];
const channel = await lab.open(alice, bob);

test("include_auth_proof returns the same edges as a request without it", async () => {
  const include_auth_proof = true;
  const graph = await alice.call(ln.DescribeGraph, { include_auth_proof });
  assert.equal(graph.edges.length, 1);
  assert.deepEqual(graph, await alice.call(ln.DescribeGraph));
  const edge = await alice.call(ln.GetChanInfo, { chan_id: channel.id, include_auth_proof });
  assert.deepEqual([edge], graph.edges);
  const request = { pub_key: bob.key, include_channels: true, include_auth_proof };
  assert.deepEqual((await alice.call(ln.GetNodeInfo, request)).channels, graph.edges);
});

test("OpenChannelSync ignores a funding shim, except together with fund_max", async () => {
  const request = { node_pubkey: bob.keyBytes, funding_shim: { psbt_shim: {} } };
  await lab.fund(alice, 200_000);
  await alice.assertRejects(ln.OpenChannelSync, request, [
    [{ fund_max: true }, "psbt funding shim"],
  ]);
  await alice.call(ln.OpenChannelSync, { ...request, local_funding_amount: 100_000 });
  assert.equal((await alice.call(ln.PendingChannels)).pending_open_channels.length, 1);
});

test("QueryRoutes accepts blinded paths that have the same, complete features", async () => {
  const blinded_path = {
    introduction_node: bob.keyBytes,
    blinding_point: bob.keyBytes,
    blinded_hops: [{ encrypted_data: bytes(65) }],
  };
  const query = (...features: lnd.FeatureBit[][]) => ({
    amt: 1000,
    blinded_payment_paths: features.map((bits) => ({
      blinded_path,
      total_cltv_delta: 80,
      features: bits,
    })),
  });
  const { routes } = await alice.call(
    ln.QueryRoutes,
    query(["TLV_ONION_OPT", "PAYMENT_ADDR_OPT"], ["PAYMENT_ADDR_OPT", "TLV_ONION_OPT"]),
  );
  assertHas(routes, [{ hops: [{ pub_key: bob.key }] }]);
  await alice.assertRejects(ln.QueryRoutes, {}, [
    [query([], ["TLV_ONION_OPT"]), "must have the same set of features"],
    [query(["MPP_OPT"]), "missing dependent feature"],
  ]);
});

/** Starts a node and initializes its wallet. */
async function initWallet(seed: number, request: lnd.InitWalletRequestInput = {}) {
  const node = new MemoryNode({ ...lab, seed });
  await node.launch([]);
  await lab.clock.advance(1000);
  const { cipher_seed_mnemonic } = await node.call(GenSeed);
  await node.call(InitWallet, { cipher_seed_mnemonic, wallet_password, ...request });
  await lab.clock.advance(1000);
  return node;
}

test("InitWallet ignores watch_only if it has a seed, and refuses it otherwise", async () => {
  const watch_only = { accounts: [{ xpub: "x" }] };
  assert.equal((await initWallet(10, { watch_only })).process.state, "SERVER_ACTIVE");
  const node = new MemoryNode({ ...lab, seed: 11 });
  await node.launch([]);
  await lab.clock.advance(1000);
  await assert.rejects(node.call(InitWallet, { wallet_password, watch_only }), {
    code: "UNIMPLEMENTED",
  });
});

for (const [seed, kind] of (["single_chan_backups", "multi_chan_backup"] as const).entries()) {
  test(`UnlockWallet restores a lost channel from ${kind}`, async () => {
    const node = await initWallet(20 + seed);
    node.key = (await node.call(ln.GetInfo)).identity_pubkey;
    const { point, text } = await lab.open(node, bob);
    const snapshot = await node.call(ln.ExportAllChannelBackups);
    await node.call(ln.AbandonChannel, { channel_point: point, i_know_what_i_am_doing: true });
    await node.process.kill();
    await node.launch([]);
    await lab.clock.advance(1000);
    assert.equal(lab.ledger.channelAt(text)?.closing, undefined);
    await node.call(UnlockWallet, { wallet_password, channel_backups: { [kind]: snapshot[kind] } });
    await lab.clock.advance(1000);
    assertHas(lab.ledger.channelAt(text)?.closing, { by: bob.key, isForced: true });
  });
}

test("InitWallet accepts another wallet's backup, and the server then fails to start", async () => {
  const { multi_chan_backup } = await alice.call(ln.ExportAllChannelBackups);
  const node = await initWallet(30, {
    channel_backups: { multi_chan_backup: { ...multi_chan_backup } },
  });
  assert.deepEqual(node.events.findLast((event) => event.kind === "exited")?.exit, {
    code: 1,
    message:
      "unable to start server: unable to unpack chan backup: chacha20poly1305: message authentication failed",
  });
});
