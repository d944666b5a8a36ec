import assert from "node:assert/strict";
import { test } from "node:test";
import { type Cluster, startMemoryCluster } from "@leaderlab/cluster-core";
import { shareDryRuns } from "./share-dry-runs.ts";

test("dry runs outlast their last viewer and any outage, and then stop", async () => {
  await using cluster = await startMemoryCluster({ seed: 1, nodes: 1 });
  const { timeline, nodes, clock } = cluster;
  const dryRuns = shareDryRuns({ timeline, nodes, time: { speed: 1 } } as Cluster, clock);
  const hasStopped = () => timeline.events.some(({ kind }) => kind === "invoicesPaused");
  dryRuns.retain()();
  await cluster.advance("4m");
  const fault = await cluster.fault({ kind: "blackhole", link: "client:lnd-1" });
  await cluster.advance("10m");
  assert.ok(!hasStopped());
  await fault.undo();
  await cluster.advance("6m");
  assert.ok(hasStopped());
});
