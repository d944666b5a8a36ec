import assert from "node:assert/strict";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, type TestContext, test } from "node:test";
import { createScaledClock, createSystemRandom } from "@leaderlab/clock";
import { createRealClock } from "@leaderlab/clock/real";
import { createEtcd3Client } from "@leaderlab/election-client/etcd3";
import { awaitEvent } from "../timeline/await-event.ts";
import type { TimelineEvent } from "../timeline/timeline-event.ts";
import { startCluster } from "./cluster.ts";
import type { Cluster } from "./cluster-api.ts";

/** Without a timeout, a test that waits forever would keep its cluster running. */
const timeout = 60_000;
let folder: string;
let cluster: Cluster;

beforeEach(
  async () => {
    folder = mkdtempSync(join(tmpdir(), "leaderlab-cluster-"));
    const [clock, random] = [createScaledClock(createRealClock()), createSystemRandom()];
    cluster = await startCluster({ clock, random, folder, ttl: 4 });
    await happened((event) => event.kind === "state" && event.state === "SERVER_ACTIVE");
  },
  { timeout },
);
afterEach(async () => {
  await cluster.stop();
  rmSync(folder, { recursive: true });
});

const happened = (predicate: (event: TimelineEvent) => boolean) =>
  awaitEvent(cluster.timeline, predicate);

/** The kinds of a node's events, in order. */
const kindsOf = (name: string) =>
  cluster.timeline.events.flatMap((event) =>
    "node" in event && event.node === name ? [event.kind] : [],
  );

/** A client of the cluster's etcd, for one test. */
function connectEtcd(t: TestContext) {
  const endpoints = cluster.etcdEndpoints;
  const client = createEtcd3Client({ endpoints, clock: createRealClock() });
  t.after(() => client.close());
  return client;
}

/** Waits until these nodes have the election's keys, oldest first. */
async function queueIs(...holders: readonly string[]): Promise<void> {
  const predicate = () =>
    holders.join() ===
    cluster
      .snapshot()
      .queue.map(({ node }) => node)
      .join();
  if (predicate()) return;
  await new Promise<void>((resolve) => {
    const stop = cluster.onChange(() => {
      if (!predicate()) return;
      stop();
      resolve();
    });
  });
}

test("the first node leads and has created the wallet, the others queue in order", {
  timeout,
}, async () => {
  await queueIs("lnd-1", "lnd-2", "lnd-3");
  const { leader, nodes, queue } = cluster.snapshot();
  assert.equal(leader, "lnd-1");
  assert.deepEqual(
    nodes.map(({ state }) => state),
    ["SERVER_ACTIVE", "WAITING_TO_START", "WAITING_TO_START"],
  );
  for (const { leaseRemainingMs } of queue) {
    assert.ok(leaseRemainingMs !== null && leaseRemainingMs > 0 && leaseRemainingMs <= 4000);
  }
  assert.equal(kindsOf("lnd-1").includes("walletCreated"), true);
});

test("a killed leader's lease expires and the next node takes over; after a restart it queues last", {
  timeout,
}, async () => {
  await queueIs("lnd-1", "lnd-2", "lnd-3");
  await cluster.node("lnd-1").kill();
  assert.equal(cluster.snapshot().leader, null);
  await cluster.node("lnd-1").start();
  await queueIs("lnd-1", "lnd-2", "lnd-3", "lnd-1");
  await happened((event) => event.kind === "leaseExpired" && event.node === "lnd-1");
  const failover = await happened((event) => event.kind === "failover");
  assert.ok(failover.kind === "failover");
  assert.deepEqual([failover.from, failover.to], ["lnd-1", "lnd-2"]);
  await queueIs("lnd-2", "lnd-3", "lnd-1");
});

test("a stopped leader resigns; a stopped follower's key stays until its lease has expired", {
  timeout,
}, async () => {
  await queueIs("lnd-1", "lnd-2", "lnd-3");
  assert.deepEqual(await cluster.node("lnd-1").stop(), { code: 0 });
  await queueIs("lnd-2", "lnd-3");
  assert.equal((await cluster.node("lnd-3").stop()).code, 1);
  await queueIs("lnd-2", "lnd-3");
  await happened((event) => event.kind === "leaseExpired" && event.node === "lnd-3");
  await queueIs("lnd-2");
  assert.equal(kindsOf("lnd-1").includes("leaseExpired"), false);
});

test("impossible actions are refused: a second kill, a second start, an unknown node", {
  timeout,
}, async () => {
  await cluster.node("lnd-2").kill();
  await assert.rejects(cluster.node("lnd-2").kill(), /cannot kill lnd-2: it is killed/);
  await assert.rejects(cluster.node("lnd-1").start(), /lnd-1 is already running/);
  assert.throws(
    () => cluster.node("lnd-9"),
    /unknown node lnd-9; the nodes are lnd-1, lnd-2, lnd-3/,
  );
});

test("an external contender is listed in the queue under its own name", {
  timeout,
}, async (t) => {
  const client = connectEtcd(t);
  const lease = await client.grant(60);
  const key = Buffer.from(`cluster-leader/${lease.id.toString(16)}`);
  const put = { key, value: Buffer.from("a Go program"), lease: lease.id };
  await client.txn({ compare: [], success: [{ kind: "put", request: put }], failure: [] });
  await queueIs("lnd-1", "lnd-2", "lnd-3", "a Go program");
});

test("a violation is reported when another client deletes a waiting node's key", {
  timeout,
}, async (t) => {
  await queueIs("lnd-1", "lnd-2", "lnd-3");
  const [, waiting] = cluster.snapshot().queue;
  const client = connectEtcd(t);
  await client.deleteRange({ key: Buffer.from(`cluster-leader/${waiting?.lease}`) });
  const reported = await happened((event) => event.kind === "violation");
  assert.ok(reported.kind === "violation" && reported.invariant === "ownKeyOnly");
});
