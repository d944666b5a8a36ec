import assert from "node:assert/strict";
import { test } from "node:test";
import type { Cluster } from "../cluster/cluster-api.ts";
import { startMemoryCluster } from "../cluster/start-memory-cluster.ts";
import { startLivenessProbes } from "./liveness-probes.ts";

/** Probes a serving cluster, and logs its nodes' stops and starts with the seconds since then. */
async function probe(cluster: Cluster): Promise<readonly string[]> {
  await cluster.time.advance(5000);
  const { nodes, clock, timeline } = cluster;
  const startMs = clock.now();
  const log: string[] = [];
  timeline.onEvent(({ kind }) => {
    if (["stopping", "killed", "nodeStarted"].includes(kind))
      log.push(`${Math.round((clock.now() - startMs) / 1000)} ${kind}`);
  });
  startLivenessProbes({ nodes, clock, timeline, accepts: () => true });
  return log;
}

test("a node that hangs on shutdown is killed after the grace period, and restarted", async () => {
  await using cluster = await startMemoryCluster({ seed: 1, nodes: 1 });
  const log = await probe(cluster);
  await cluster.fault({ kind: "pause", node: "lnd-1" });
  await cluster.time.advance(60_000);
  assert.deepEqual(log, ["21 stopping", "51 killed", "52 nodeStarted"]);
});

test("a node that a scenario kills stays down until it starts it, and is then probed afresh", async () => {
  for (const downSeconds of [30, 60]) {
    await using cluster = await startMemoryCluster({ seed: 1, nodes: 1 });
    const log = await probe(cluster);
    await cluster.node("lnd-1").kill();
    await cluster.time.advance(downSeconds * 1000);
    await cluster.node("lnd-1").start();
    await cluster.time.advance((95 - downSeconds) * 1000);
    await cluster.fault({ kind: "pause", node: "lnd-1" });
    await cluster.time.advance(30_000);
    assert.deepEqual(log, ["0 killed", `${downSeconds} nodeStarted`, "121 stopping"]);
  }
});
