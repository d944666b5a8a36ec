import assert from "node:assert/strict";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, test } from "node:test";
import { createScaledClock, createSystemRandom } from "@leaderlab/clock";
import { createRealClock } from "@leaderlab/clock/real";
import * as lnd from "@leaderlab/proto/lnd";
import { startCluster } from "../../cluster/cluster.ts";
import type { Cluster } from "../../cluster/cluster-api.ts";
import { awaitEvent } from "../../timeline/await-event.ts";
import type { TimelineEvent } from "../../timeline/timeline-event.ts";

/** A test that waits for what never comes ends, and its cluster with it. */
const timeout = 60_000;
let folder: string;
/** How far the machine's clocks have gone on while this process did not run. */
let stoodStillMs = 0;
let cluster: Cluster;

beforeEach(
  async () => {
    folder = mkdtempSync(join(tmpdir(), "leaderlab-faults-"));
    await start();
  },
  { timeout },
);
afterEach(async () => {
  await cluster.stop();
  rmSync(folder, { recursive: true });
});

/** Starts a cluster of two nodes, on a machine that a test can freeze. */
async function start(): Promise<void> {
  const machine = createRealClock();
  const clock = createScaledClock({
    ...machine,
    now: () => machine.now() + stoodStillMs,
    unixNow: () => machine.unixNow() + stoodStillMs,
  });
  const place = { random: createSystemRandom(), folder: mkdtempSync(join(folder, "lab-")) };
  cluster = await startCluster({ clock, ...place, nodes: 2, ttl: 3 });
  await happened((event) => event.kind === "state" && event.state === "SERVER_ACTIVE");
  await happened((event) => event.kind === "campaigning" && event.node === "lnd-2");
}

const happened = (predicate: (event: TimelineEvent) => boolean, afterSeq = 0) =>
  awaitEvent(cluster.timeline, predicate, { afterSeq });
const serves = (node: string) => (event: TimelineEvent) =>
  event.kind === "state" && event.node === node && event.state === "SERVER_ACTIVE";
/** What happened after an event, but for what the test did to time, or a busy machine. */
const kindsAfter = (seq: number) =>
  cluster.timeline.events.flatMap(({ kind, seq: at }) =>
    at > seq && !/^time|^stoodStill$/.test(kind) ? [kind] : [],
  );
const seqNow = () => cluster.timeline.events.at(-1)?.seq ?? 0;

/** Lets time pass, however slow this machine is. */
async function pass(ms: number): Promise<void> {
  cluster.time.pause();
  await cluster.time.advance(ms);
  cluster.time.resume();
}

/** Asks a node for its state over the link that its clients use. */
async function probeState(name: string) {
  const client = cluster.node(name).connect();
  try {
    return (await client.unary(lnd.state.methods.GetState, {})).state;
  } finally {
    client.close();
  }
}

test("a leader that is cut off from etcd is replaced, and keeps serving beside the next one", {
  timeout,
}, async () => {
  await using _cut = await cluster.fault({ kind: "blackhole", link: "lnd-1:etcd" });
  await happened((event) => event.kind === "leaseExpired" && event.node === "lnd-1");
  await happened(serves("lnd-2"));
  assert.equal(cluster.node("lnd-1").state, "SERVER_ACTIVE");
  assert.equal(await probeState("lnd-1"), "SERVER_ACTIVE");
});

test("a leader whose keep-alives get lost loses its lease, while it keeps reading and writing", {
  timeout,
}, async () => {
  await using _lost = await cluster.fault({ kind: "dropKeepAlives", link: "lnd-1:etcd" });
  await happened((event) => event.kind === "leaseExpired" && event.node === "lnd-1");
  await happened(serves("lnd-2"));
  assert.equal(cluster.node("lnd-1").state, "SERVER_ACTIVE");
});

test("a follower that receives no watch events does not see its predecessor go", {
  timeout,
}, async () => {
  const fault = await cluster.fault({ kind: "dropWatchEvents", link: "lnd-2:etcd" });
  await cluster.node("lnd-1").stop();
  const lease = cluster.node("lnd-2").leaseId;
  await pass(4000);
  assert.deepEqual(
    [cluster.node("lnd-2").isElected, cluster.node("lnd-2").leaseId],
    [false, lease],
  );
  await fault.undo();
});

test("a reset of its link costs a node no more than a new connection", { timeout }, async () => {
  const fault = await cluster.fault({ kind: "reset", link: "*:etcd" });
  await fault.undo();
  const seq = seqNow();
  await pass(4000);
  assert.equal(cluster.snapshot().leader, "lnd-1");
  assert.deepEqual(kindsAfter(seq), []);
});

test("a paused leader answers no client and is replaced; resumed, it answers what was asked meanwhile", {
  timeout,
}, async () => {
  await cluster.node("lnd-1").pause();
  const asked = probeState("lnd-1");
  await happened(serves("lnd-2"));
  await cluster.node("lnd-1").resume();
  assert.equal(await asked, "SERVER_ACTIVE");
});

test("a paused node can be killed, and after a new start it is like every other node", {
  timeout,
}, async () => {
  await cluster.node("lnd-2").pause();
  await cluster.node("lnd-2").kill();
  const seq = seqNow();
  await cluster.node("lnd-2").start();
  await happened((event) => event.kind === "campaigning" && event.node === "lnd-2", seq);
  assert.equal(await probeState("lnd-2"), "WAITING_TO_START");
});

test("a link to a node's clients can be cut, and the node does not notice", {
  timeout,
}, async () => {
  const cut = await cluster.fault({ kind: "blackhole", link: "client:lnd-1" });
  const asked = probeState("lnd-1");
  assert.equal(await probeState("lnd-2"), "WAITING_TO_START");
  await cut.undo();
  assert.equal(await asked, "SERVER_ACTIVE");
  assert.equal(cluster.snapshot().leader, "lnd-1");
});

test("etcd that is back before the first redial has lost nothing: leases have their full TTL, the leader keeps leading", {
  timeout,
}, async () => {
  // A busy machine may take seconds to start etcd again; the lab's time must not run meanwhile.
  cluster.time.pause();
  const isFresh = () =>
    cluster.snapshot().queue.length === 2 &&
    cluster.snapshot().queue.every(({ leaseRemainingMs }) => (leaseRemainingMs ?? 0) > 1500);
  while (!isFresh()) await cluster.time.advance(50);
  const down = await cluster.fault({ kind: "etcdDown" });
  // The clients redial after 1 s. If etcd were still down, their sessions could die before the next try.
  await cluster.time.advance(800);
  await down.undo();
  const seq = seqNow();
  for (const { leaseRemainingMs } of cluster.snapshot().queue) {
    assert.ok(leaseRemainingMs !== null && leaseRemainingMs >= 3000, `${leaseRemainingMs} ms`);
  }
  await pass(5000);
  assert.deepEqual([cluster.snapshot().leader, cluster.snapshot().queue.length], ["lnd-1", 2]);
  assert.deepEqual(kindsAfter(seq), []);
  const broken = cluster.timeline.events.filter(({ kind }) => kind === "violation");
  assert.deepEqual(broken, []);
});

test("an error of etcd's own reaches the nodes, as often as configured", { timeout }, async () => {
  await using fault = await cluster.fault({
    kind: "rpcError",
    method: "LeaseKeepAlive",
    code: "UNAVAILABLE",
    count: 1,
  });
  await pass(4000);
  assert.deepEqual([cluster.snapshot().leader, cluster.faults], ["lnd-1", [fault]]);
});

test("what this cluster does not have is refused by name", { timeout }, async () => {
  const refused = (spec: Parameters<Cluster["fault"]>[0], message: RegExp) =>
    assert.rejects(cluster.fault(spec), { name: /FaultError|NodeStateError/, message });
  await refused(
    { kind: "blackhole", link: "lnd-9:etcd" },
    /unknown link lnd-9:etcd; there are client:lnd-1, lnd-1:etcd, client:lnd-2, lnd-2:etcd/,
  );
  await refused(
    { kind: "dropKeepAlives", link: "client:lnd-1" },
    /messages of client:lnd-1 cannot/,
  );
  await refused({ kind: "loss", link: "lnd-1:etcd", rate: 0.1 }, /loss only works in a simulation/);
  await refused({ kind: "pause", node: "lnd-9" }, /unknown node lnd-9; the nodes are lnd-1, lnd-2/);
  await refused(
    { kind: "rpcError", method: "Nope", code: "UNAVAILABLE" },
    /no method is called Nope/,
  );
  assert.deepEqual(cluster.faults, []);
});

test("a lab whose process was suspended for longer than the TTL keeps leading, and says so once", {
  timeout,
}, async () => {
  const seq = seqNow();
  stoodStillMs += 60_000;
  const isReported = (event: TimelineEvent) =>
    event.kind === "stoodStill" && event.durationMs >= 60_000;
  await happened(isReported);
  await pass(9000);
  assert.deepEqual([cluster.snapshot().leader, cluster.snapshot().queue.length], ["lnd-1", 2]);
  assert.deepEqual([cluster.timeline.events.filter(isReported).length, kindsAfter(seq)], [1, []]);
});

test("a failover takes as long in time that is moved as in time that runs, and can be stepped through", {
  timeout,
}, async () => {
  cluster.time.pause();
  await cluster.node("lnd-1").kill();
  const seq = seqNow();
  await cluster.time.step();
  assert.ok(kindsAfter(seq).includes("leaseExpired"));
  assert.ok(!kindsAfter(seq).includes("failover"));
  await cluster.time.advance(60_000);
  const failover = cluster.timeline.events.find(({ kind }) => kind === "failover");
  assert.ok(failover?.kind === "failover" && failover.durationMs < 5000);
});

test("a cluster ends although its time is stopped, slow or being moved", {
  timeout,
}, async () => {
  const ways = [
    () => cluster.time.pause(),
    () => cluster.time.setSpeed(0.001),
    () => {
      cluster.time.pause();
      void cluster.time.advance(36_000_000);
    },
  ];
  for (const [index, way] of ways.entries()) {
    way();
    await cluster.stop();
    assert.ok(cluster.nodes.every(({ status }) => status === "stopped" || status === "killed"));
    if (index + 1 < ways.length) await start();
  }
});

test("stopped time lets reads through and no lease run out; when it is advanced, keep-alives are sent, too", {
  timeout,
}, async () => {
  cluster.time.pause();
  assert.equal(cluster.time.mode, "paused");
  const queue = () => cluster.snapshot().queue.map(({ leaseRemainingMs }) => leaseRemainingMs);
  await cluster.time.advance(0); // what was on its way has arrived
  const before = queue();
  for (let turn = 0; turn < 20; turn++) assert.equal(await probeState("lnd-1"), "SERVER_ACTIVE");
  assert.deepEqual(queue(), before);
  await cluster.time.advance(60_000);
  assert.deepEqual([cluster.snapshot().leader, queue().length], ["lnd-1", 2]);
  await cluster.node("lnd-1").kill();
  await cluster.time.advance(4000);
  await happened((event) => event.kind === "elected" && event.node === "lnd-2");
  await cluster.time.advance(0);
  await cluster.time.step();
  const { kind } = cluster.timeline.events.at(-1) ?? {};
  assert.equal(kind, "timeAdvanced");
  cluster.time.setSpeed(100);
  await happened(serves("lnd-2"));
  assert.equal(cluster.time.mode, "scaled");
});
