import assert from "node:assert/strict";
import { test } from "node:test";
import { startMemoryCluster } from "./memory/start-memory-cluster.ts";

test("a snapshot lists the links of the cluster, and each of them accepts a fault", async () => {
  for (const looksIntoEtcd of [true, false]) {
    await using cluster = await startMemoryCluster({ seed: 1, nodes: 1, proxy: { looksIntoEtcd } });
    const { links } = cluster.snapshot();
    const always = ["client:lnd-1", "client:proxy", "lnd-1:etcd", "proxy:lnd-1"];
    assert.deepEqual(new Set(links), new Set(looksIntoEtcd ? [...always, "proxy:etcd"] : always));
    for (const link of links) await (await cluster.inject({ kind: "blackhole", link })).undo();
  }
});
