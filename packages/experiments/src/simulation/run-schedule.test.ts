import assert from "node:assert/strict";
import { test } from "node:test";
import { startMemoryCluster } from "@leaderlab/lnd-cluster/memory";
import { ListenError } from "@leaderlab/lnd-sim";
import { supervise } from "./run-schedule.ts";

test("a supervisor keeps restarting a node whose port is in use", async (t) => {
  await using cluster = await startMemoryCluster({ nodes: 1 });
  await cluster.advance("10s");
  const node = cluster.node("lnd-1");
  const start = t.mock.method(node, "start");
  for (const attempt of [0, 1]) {
    start.mock.mockImplementationOnce(async () => {
      throw new ListenError("address already in use", { address: "", flag: "rpclisten" });
    }, attempt);
  }
  t.after(supervise(cluster, 1000));
  const partition = await cluster.fault({ kind: "partition", link: "lnd-1:etcd" });
  await cluster.advance("10s");
  await partition.undo();
  await cluster.advance("5m");
  assert.deepEqual([start.mock.callCount(), node.status], [3, "running"]);
});
