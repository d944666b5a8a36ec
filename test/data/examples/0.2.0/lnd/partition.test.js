import assert from "node:assert/strict";
import { test } from "node:test";
import { startCluster } from "leaderlab/cluster";

test("a partitioned leader keeps serving next to the new one", async (t) => {
  const cluster = await startCluster({ runtime: "memory", nodes: 2, sessionTtlSeconds: 30 });
  t.after(() => cluster.stop());
  await cluster.advance("10s");
  const partition = await cluster.link("lnd-1", "etcd").partition();
  await cluster.advance("1m");
  assert.deepEqual(
    cluster.nodes.map(({ state }) => state),
    ["SERVER_ACTIVE", "SERVER_ACTIVE"],
  );
  await partition.undo();
  assert.deepEqual(cluster.faults, []);
});

test("a slow link to etcd does not cost the leadership", async (t) => {
  const cluster = await startCluster({ runtime: "memory", nodes: 2, sessionTtlSeconds: 30 });
  t.after(() => cluster.stop());
  const slow = await cluster.link("*", "etcd").latency({ latencyMs: 500, direction: "toServer" });
  await cluster.advance("2m");
  assert.ok(slow.hits, "the fault affected traffic");
  assert.equal(cluster.node("lnd-1").state, "SERVER_ACTIVE");
});
