import assert from "node:assert/strict";
import { test } from "node:test";
import { createVirtualClock } from "@leaderlab/clock";
import { startInvoiceWorkload } from "../clients/invoice-workload.ts";
import { startCluster } from "../cluster/cluster.ts";
import type { Cluster } from "../cluster/cluster-api.ts";
import { createTimeline } from "../timeline/timeline.ts";
import { trackInvariants } from "./invariant-report.ts";
import { observeWindows } from "./windows.ts";

function followed(checks = { isEtcdObserved: true, hasProxy: true, counts: {} }) {
  const clock = createVirtualClock();
  const timeline = createTimeline(clock);
  const report = trackInvariants(timeline, observeWindows(timeline, clock), () => checks);
  return { timeline, report };
}

test("a report lists what holds, and all windows", async () => {
  const shape = { runtime: "memory", seed: 1, nodes: 2, ttl: 5 } as const;
  await using cluster = await startCluster(shape);
  await cluster.time.advance(2000);
  await cluster.fault({ kind: "blackhole", link: "lnd-1:etcd" });
  await cluster.time.advance(20_000);
  const { invariants, windows } = cluster.invariants();
  assert.deepEqual(
    invariants.find(({ name }) => name === "leaseKept"),
    {
      name: "leaseKept",
      says: "a lease lasts for its full TTL after an acknowledged renewal or an etcd restart",
      holds: true,
      violations: [],
      checks: 1,
    },
  );
  const [overlap] = windows;
  assert.equal(overlap?.count, 0);
  const [open] = overlap?.open ?? [];
  assert.deepEqual(open?.nodes, ["lnd-1", "lnd-2"]);
  assert.ok((open?.durationMs ?? 0) > 10_000);
  await cluster.time.advance(120_000);
  const [later] = cluster.invariants().windows;
  assert.deepEqual(later?.open, []);
  assert.equal(later?.count, 1);
  assert.equal(later?.closed[0]?.durationMs, later?.longestMs);
  assert.ok((later?.longestMs ?? 0) > 20_000);
});

test("a broken invariant does not hold, and its violations are listed", () => {
  const { timeline, report } = followed();
  timeline.append({ kind: "violation", invariant: "ownKeyOnly", message: "another node did it" });
  const { invariants, verdict } = report();
  assert.equal(verdict, "fail");
  const broken = invariants.filter(({ holds }) => holds === false);
  assert.deepEqual(
    broken.map(({ name, violations }) => [name, violations]),
    [["ownKeyOnly", [{ seq: 1, atMs: 0, message: "another node did it" }]]],
  );
});

const exercised = (cluster: Cluster) =>
  cluster
    .invariants()
    .invariants.filter(({ holds }) => holds !== null)
    .map(({ name }) => name);

test("an invariant holds only once something has exercised it", async () => {
  await using cluster = await startCluster({
    runtime: "memory",
    seed: 1,
    nodes: 2,
    startsNodes: false,
    proxy: {},
  });
  await cluster.time.advance(60_000);
  const { verdict, missing, invariants } = cluster.invariants();
  assert.deepEqual([verdict, exercised(cluster)], ["inconclusive", []]);
  assert.match(String(missing), /start a node/);
  assert.ok(invariants.every((one) => one.missing?.includes("; ")));
  const gains = async (action: () => Promise<unknown>) => {
    const before = exercised(cluster);
    await cluster.finish(action());
    await cluster.time.advance(10_000);
    return exercised(cluster).filter((name) => !before.includes(name));
  };
  const first = ["leaderKeyHasLease", "electedInOrder", "firstInLineLeads", "watchComplete"];
  assert.deepEqual(await gains(() => cluster.node("lnd-1").start()), first);
  assert.equal(cluster.invariants().verdict, "pass");
  const { clock, proxy } = cluster;
  const addInvoice = async () => startInvoiceWorkload({ clock, target: () => proxy }).stop();
  assert.deepEqual(await gains(addInvoice), ["proxyReachesLeader"]);
  assert.deepEqual(await gains(() => cluster.node("lnd-1").stop()), ["ownKeyOnly"]);
  await gains(() => cluster.node("lnd-2").start());
  assert.deepEqual(await gains(() => cluster.node("lnd-2").kill()), ["leaseKept"]);
  await cluster.etcd.stop();
  assert.deepEqual(await gains(() => cluster.etcd.start()), ["acknowledgedWriteKept"]);
});

test("with an external etcd, the report is inconclusive and says why", () => {
  const { verdict, missing } = followed({
    isEtcdObserved: false,
    hasProxy: false,
    counts: {},
  }).report();
  assert.equal(verdict, "inconclusive");
  assert.match(String(missing), /external etcd/);
});

test("only the latest hundred windows are kept, and all are counted", () => {
  const { timeline, report } = followed();
  for (let durationMs = 1; durationMs <= 250; durationMs++) {
    timeline.append({ kind: "windowClosed", window: "noLeader", nodes: [], durationMs });
  }
  const [, noLeader] = report().windows;
  assert.deepEqual(
    [noLeader?.count, noLeader?.longestMs, noLeader?.closed.length],
    [250, 250, 100],
  );
  assert.equal(noLeader?.closed[0]?.durationMs, 151);
});
