import assert from "node:assert/strict";
import { test } from "node:test";
import { FakeCluster, nodeStates } from "../testing/fake-cluster.ts";
import { describeSituation, findLeaderObstacle, findNodeObstacle } from "./obstacles.ts";

const { assign } = Object;
const inEtcd = { flags: ["--db.backend=etcd"] };
const cut = (link: string) => ({ kind: "blackhole", link });

function withoutLeader(): FakeCluster {
  const cluster = new FakeCluster();
  assign(cluster.first, nodeStates.killed);
  return cluster;
}

test("a cluster has an obstacle only if none of its nodes can lead", () => {
  const cluster = withoutLeader();
  assert.equal(findLeaderObstacle(cluster, "proxy"), undefined);
  cluster.second.isPaused = true;
  cluster.etcd.isRunning = false;
  assert.equal(
    findLeaderObstacle(cluster, "proxy"),
    "lnd-1 is killed (start it); etcd is down (start it); lnd-2 is paused (resume it)",
  );
});

test("a standby is no help while a useless leader keeps its lease", () => {
  const cluster = new FakeCluster();
  const { first } = cluster;
  assign(first, nodeStates.starting, { overrides: { ...first.overrides, holdIn: "LOCKED" } });
  assert.match(findLeaderObstacle(cluster, "database") ?? "", /^lnd-1 is held in LOCKED/);
  for (const loss of [{ isPaused: true }, { isPaused: false, status: "stopping" }]) {
    assign(first, loss);
    assert.equal(findLeaderObstacle(cluster, "database"), undefined);
  }
  first.status = "running";
  cluster.inject(cut("lnd-1:etcd"));
  assert.equal(findLeaderObstacle(cluster, "database"), undefined);
});

test("a leader needs the proxy's link or its database, depending on the call", () => {
  const cluster = new FakeCluster();
  cluster.inject(cut("proxy:lnd-1"));
  cluster.etcd.isPaused = true;
  assert.match(findLeaderObstacle(cluster, "proxy") ?? "", /^the link proxy:lnd-1 is partitioned/);
  assert.equal(findLeaderObstacle(cluster, "database"), undefined);
  assign(cluster.first, inEtcd);
  assert.equal(findLeaderObstacle(cluster, "database"), "etcd is paused (resume it)");
});

test("etcd matters to a node until its election, unless it is a peer or shuts down", () => {
  const cluster = new FakeCluster();
  cluster.etcd.isRunning = false;
  const find = (changes: object) =>
    findNodeObstacle(cluster, assign(cluster.first, changes), "database");
  assert.equal(find(nodeStates.standby), "etcd is down (start it)");
  assert.equal(find(nodeStates.starting), undefined);
  assert.equal(find({ ...nodeStates.leader, isElected: false }), undefined);
  assert.equal(find({ ...inEtcd, status: "stopping" }), undefined);
  const alice = assign(cluster.alice, nodeStates.killed);
  assert.equal(findNodeObstacle(cluster, alice, "database"), "alice is offline (start it)");
});

test("a fault is an obstacle only if it does not end by itself", () => {
  for (const [spec, cause] of [
    [cut("*:etcd"), () => {}],
    [{ kind: "etcdDown" }, ({ etcd }) => assign(etcd, { isRunning: false })],
    [{ kind: "pause", node: "etcd" }, ({ etcd }) => assign(etcd, { isPaused: true })],
    [{ kind: "pause", node: "lnd-2" }, ({ second }) => assign(second, { isPaused: true })],
  ] as const satisfies readonly [object, (cluster: FakeCluster) => unknown][]) {
    const isObstacle = (remainingMs?: number) => {
      const cluster = withoutLeader();
      cause(cluster);
      cluster.inject({ kind: "pause", node: "alice" }, 500);
      cluster.inject(spec, remainingMs);
      return findLeaderObstacle(cluster, "proxy") !== undefined;
    };
    assert.deepEqual([isObstacle(), isObstacle(500)], [true, false], JSON.stringify(spec));
  }
});

test("a reset, or a partition of another link, is no obstacle", () => {
  const cluster = withoutLeader();
  cluster.inject({ kind: "reset", link: "lnd-2:etcd" });
  cluster.inject(cut("lnd-1:etcd"));
  assert.equal(findLeaderObstacle(cluster, "proxy"), undefined);
});

test("a node needs its own member, and a majority of those that were not removed", () => {
  const cluster = withoutLeader();
  const members = [1, 2, 3].map((index) => ({ name: `etcd-${index}`, isRunning: index < 3 }));
  cluster.etcd.members = members;
  const find = (member: string) =>
    findNodeObstacle(cluster, assign(cluster.second, { member }), "proxy");
  assert.deepEqual([find("etcd-1"), find("etcd-3")], [undefined, "etcd-3 is down (start it)"]);
  assign(members[1] ?? {}, { isRemoved: true });
  assert.equal(find("etcd-1"), "etcd has no quorum; etcd-3 is down (start it)");
});

test("the situation names each node's state, an outage since the last election, and the faults", () => {
  const cluster = withoutLeader();
  const { events } = cluster.timeline;
  assert.equal(describeSituation(cluster), "lnd-1 is killed, lnd-2 is WAITING_TO_START");
  events.push({ kind: "etcdStopped" });
  assert.match(describeSituation(cluster), /backs off/);
  events.push({ kind: "elected" });
  assert.doesNotMatch(describeSituation(cluster), /backs off/);
  events.push({ kind: "etcdStopped" });
  cluster.etcd.isRunning = false;
  cluster.second.isPaused = true;
  cluster.inject({ kind: "etcdDown" });
  assert.match(describeSituation(cluster), /lnd-2 is paused, etcd is down, f1 \(etcdDown\)/);
});
