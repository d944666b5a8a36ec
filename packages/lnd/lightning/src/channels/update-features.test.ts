import assert from "node:assert/strict";
import { test } from "node:test";
import * as lnd from "@leaderlab/proto/lnd";
import { ln } from "../testing/memory-lab.ts";
import { startPair } from "../testing/probes.ts";

const { UpdateNodeAnnouncement } = lnd.peers.methods;
const update = (action: lnd.peersrpc.UpdateAction, ...bits: number[]) => ({
  feature_updates: bits.map((bit) => ({ action, feature_bit: bit as unknown as lnd.FeatureBit })),
});

test("a custom feature bit reaches GetInfo and the graph of others, but not the peer list", async () => {
  const { alice, bob, openChannel } = await startPair([]);
  await openChannel();
  const isListed = async () =>
    [
      await bob.call(ln.GetInfo),
      (await alice.call(ln.GetNodeInfo, { pub_key: bob.key })).node,
      (await alice.call(ln.ListPeers)).peers[0],
    ].map((node) => node?.features[12_345] !== undefined);
  assert.deepEqual((await bob.call(UpdateNodeAnnouncement, update("ADD", 12_345))).ops, [
    { entity: "features", actions: [" set"] },
  ]);
  assert.deepEqual(await isListed(), [true, true, false]);
  await bob.call(UpdateNodeAnnouncement, update("REMOVE", 12_345));
  assert.deepEqual(await isListed(), [false, false, false]);
});

test("an invalid feature update changes nothing", async () => {
  const { bob } = await startPair([]);
  const { features } = await bob.call(ln.GetInfo);
  await bob.assertRejects(UpdateNodeAnnouncement, { alias: "robert" }, [
    [update("ADD", 1001, 1001), "features: invalid add action for bit 1001, bit is already set"],
    [update("REMOVE", 1001), "invalid remove action for bit 1001, bit is already unset"],
    [update("ADD", 1000, 1001), "announcement: feature pair exists"],
    [update("ADD", 19), "wumbo-channels"],
    [update("REMOVE", 17), "can't unset feature bit 17"],
  ]);
  const after = await bob.call(ln.GetInfo);
  assert.deepEqual([after.alias, after.features], ["bob", features]);
});
