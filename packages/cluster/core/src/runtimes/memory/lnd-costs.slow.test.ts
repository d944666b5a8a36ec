import assert from "node:assert/strict";
import { test } from "node:test";
import { lndCosts, predictionFlags } from "@leaderlab/lnd-timing";
import * as lnd from "@leaderlab/proto/lnd";
import type { Cluster } from "../../cluster/cluster-api.ts";
import type { MemoryClusterOptions } from "../../cluster/cluster-options.ts";
import { startMemoryCluster } from "../../cluster/start-memory-cluster.ts";

/** Starts two nodes without jitter, and lets the first one serve. */
async function start(options: Partial<MemoryClusterOptions> = {}, flags: readonly string[] = []) {
  const cluster = await startMemoryCluster({
    seed: 1,
    nodes: 2,
    ttl: 12,
    network: { jitterMs: 0 },
    lndFlags: () => flags,
    ...options,
  });
  await cluster.time.advance(10_000);
  return cluster;
}

/** Returns the time of a node's last event of a kind, or of its last change to a state. */
function timeOf({ timeline }: Cluster, node: string, what: string): number {
  const event = timeline.events.findLast(
    (event) =>
      "node" in event &&
      event.node === node &&
      (event.kind === "state" ? event.state : event.kind) === what,
  );
  return event?.atMs ?? assert.fail(`${node} has no ${what}`);
}

function between(cluster: Cluster, node: string, from: string, to: string): number {
  return timeOf(cluster, node, to) - timeOf(cluster, node, from);
}

function assertNear(actual: number, expected: number, tolerance: number): void {
  assert.ok(Math.abs(actual - expected) <= tolerance, `${actual} is not near ${expected}`);
}

function getInfo(cluster: Cluster, name: string): Promise<string> {
  const node = cluster.node(name);
  const metadata = { macaroon: node.macaroon };
  return node
    .connect()
    .unary(lnd.lightning.methods.GetInfo, {}, { metadata })
    .then(
      () => "ok",
      (error: Error) => error.message,
    );
}

/** Slows lnd-2's link to a round trip of 100 ms, and makes lnd-2 take over. */
async function takeOverSlowly(cluster: Cluster): Promise<void> {
  await cluster.fault({ kind: "latency", link: "lnd-2:etcd", latencyMs: 49.5 });
  await cluster.finish(cluster.node("lnd-1").stop());
}

const { fastest, slowest } = lndCosts.takeover;

for (const { lndVersion, roundTrips: total, whileLocked } of [
  { ...fastest, whileLocked: 38 },
  { ...slowest, whileLocked: 1159 },
]) {
  test(`a takeover and a shutdown make as many round trips as those of real lnd ${lndVersion}`, async () => {
    await using cluster = await start({ lndVersion });
    await takeOverSlowly(cluster);
    await cluster.time.advance(total * 100 + 5000);
    await cluster.finish(cluster.node("lnd-2").stop());
    const roundTrips = (from: string, to: string) => between(cluster, "lnd-2", from, to) / 100;
    assertNear(roundTrips("elected", "LOCKED"), 46, 2);
    assertNear(roundTrips("LOCKED", "UNLOCKED"), whileLocked, 20);
    assertNear(roundTrips("elected", "SERVER_ACTIVE"), total, 0.5);
    assertNear(roundTrips("RPC_ACTIVE", "SERVER_ACTIVE"), lndCosts.serverStartRoundTrips, 0.5);
    assertNear(roundTrips("stopping", "resigned"), lndCosts.stopRoundTrips, 0.5);
  });
}

test("a node derives all its keys in LOCKED, and before 0.22 half of them", async () => {
  const lockedMs = async (lndVersion: string) => {
    await using cluster = await start({ lndVersion }, ["--sim.kdf-time=2s"]);
    await cluster.finish(cluster.node("lnd-1").stop());
    await cluster.time.advance(10_000);
    return between(cluster, "lnd-2", "LOCKED", "UNLOCKED");
  };
  assertNear(await lockedMs("0.22"), 2000 + 1159, 20);
  assertNear(await lockedMs("0.21"), 1000 + 38, 20);
});

test("a takeover on a nearby etcd is quick, unless the node has the costs of a prediction", async () => {
  const takeoverMs = async (flags: readonly string[]) => {
    await using cluster = await start({}, flags);
    await cluster.finish(cluster.node("lnd-1").stop());
    await cluster.time.advance(10_000);
    return between(cluster, "lnd-2", "elected", "SERVER_ACTIVE");
  };
  assertNear(await takeoverMs([]), 250, 25);
  assertNear(await takeoverMs(predictionFlags), slowest.roundTrips + lndCosts.kdfMs, 1);
});

test("the start that creates the wallet stays short at any latency, unless it is a prediction", async () => {
  const firstStartMs = async (flags: readonly string[]) => {
    const network = { latencyMs: 50, jitterMs: 0 };
    await using cluster = await start({ nodes: 1, network }, flags);
    await cluster.time.advance(120_000);
    return between(cluster, "lnd-1", "elected", "SERVER_ACTIVE");
  };
  assert.ok((await firstStartMs([])) < 10_000);
  assertNear(await firstStartMs(predictionFlags), 900 * 100 + 3 * lndCosts.kdfMs, 4000);
});

test("a node that gets SIGTERM while it loads its wallet loses its lease before it exits with 0", async () => {
  const lastStates = new Set<string | undefined>();
  for (const seed of [1, 2, 3, 4, 5, 6]) {
    await using cluster = await start({ seed });
    await takeOverSlowly(cluster);
    await cluster.time.advance(10_000);
    assert.deepEqual(await cluster.finish(cluster.node("lnd-2").stop()), { code: 0 });
    lastStates.add(cluster.timeline.events.findLast((event) => event.kind === "state")?.state);
    assert.ok(between(cluster, "lnd-2", "stopping", "leaseExpired") <= 12_500);
    assert.ok(between(cluster, "lnd-2", "stopping", "exited") > 20_000);
  }
  assert.deepEqual([...lastStates].sort(), ["RPC_ACTIVE", "UNLOCKED"]);
});

test("before 0.22, a node that is cut off while it loads its wallet panics after two timeouts", async () => {
  await using cluster = await start({ lndVersion: "0.21" });
  await takeOverSlowly(cluster);
  await cluster.time.advance(15_000);
  await cluster.fault({ kind: "blackhole", link: "lnd-2:etcd" });
  await cluster.time.advance(64_000);
  assert.equal(cluster.node("lnd-2").isUp, true);
  await cluster.time.advance(2000);
  const exit = cluster.timeline.events.findLast((event) => event.kind === "exited");
  assert.match(`${exit?.node} ${exit?.code} ${exit?.message}`, /^lnd-2 2 panic: /);
});

test("a node that is cut off while it loads its wallet exits with 1 after one timeout", async () => {
  await using cluster = await start();
  await takeOverSlowly(cluster);
  await cluster.time.advance(180_000);
  await cluster.fault({ kind: "blackhole", link: "lnd-2:etcd" });
  await cluster.time.advance(36_000);
  const exit = cluster.timeline.events.findLast((event) => event.kind === "exited");
  assert.match(
    `${exit?.code} ${exit?.message}`,
    /^1 error loading chain control: .* deadline exceeded$/,
  );
});

test("a node that is cut off as it is elected gives up on its database after three timeouts", async () => {
  await using cluster = await start();
  await takeOverSlowly(cluster);
  await cluster.time.advance(200);
  await cluster.fault({ kind: "blackhole", link: "lnd-2:etcd" });
  await cluster.time.advance(100_000);
  assertNear(between(cluster, "lnd-2", "elected", "exited"), 3 * 30_000 + 5000, 500);
});

test("a shutdown waits for the calls that are reading their macaroon, and later calls fail", async () => {
  await using cluster = await start();
  await cluster.fault({ kind: "blackhole", link: "lnd-1:etcd" });
  void cluster.node("lnd-1").stop();
  await cluster.time.advance(29_000);
  const early = getInfo(cluster, "lnd-1");
  await cluster.time.advance(2000);
  const late = getInfo(cluster, "lnd-1");
  await cluster.time.advance(40_000);
  assert.match(await early, /root key bucket not found$/);
  assert.match(await late, /macaroon store is locked$/);
  assertNear(between(cluster, "lnd-1", "stopping", "exited"), 29_000 + 30_000 + 5000, 100);
});

test("the leader check keeps to its grid, and still runs while the server stops", async () => {
  await using cluster = await start({}, ["--healthcheck.leader.interval=20s"]);
  await cluster.fault({ kind: "latency", link: "lnd-1:etcd", latencyMs: 500 });
  await cluster.time.advance(100_000);
  await cluster.fault({ kind: "blackhole", link: "lnd-1:etcd" });
  await cluster.finish(cluster.node("lnd-1").stop());
  assertNear(between(cluster, "lnd-1", "RPC_ACTIVE", "leadershipLost"), 6 * 20_000 + 5000, 1);
});

test("an idle node backs off during an outage, so a call soon after it waits", async () => {
  const flags = ["--healthcheck.leader.interval=10m"];
  await using cluster = await start({ nodes: 1, ttl: 300 }, flags);
  const outage = await cluster.fault({ kind: "etcdDown" });
  await cluster.time.advance(32_000);
  await outage.undo();
  const sentMs = cluster.clock.now();
  assert.equal(await cluster.finish(getInfo(cluster, "lnd-1")), "ok");
  assertNear(cluster.clock.now() - sentMs, 11_000, 8000);
});

test("a node with an etcd user gives up after 10 s without etcd, and one without keeps waiting", async () => {
  const user = ["--db.etcd.user=lnd", "--db.etcd.pass=secret"];
  const lndFlags = (index: number) => (index === 0 ? user : []);
  await using cluster = await start({ startsNodes: false, lndFlags });
  await cluster.fault({ kind: "etcdDown" });
  for (const node of cluster.nodes) await node.start();
  await cluster.time.advance(60_000);
  const exits = cluster.timeline.events.filter((event) => event.kind === "exited");
  assert.deepEqual(
    exits.map(({ node, code, message }) => [node, code, message]),
    [["lnd-1", 1, "context deadline exceeded"]],
  );
  assertNear(between(cluster, "lnd-1", "nodeStarted", "exited"), 10_000, 1);
});
