import assert from "node:assert/strict";
import { type TestContext, test } from "node:test";
import { createVirtualClock } from "@leaderlab/clock";
import { FakeElection, FakeNode, fakeStateSource } from "../testing/fake-cluster.ts";
import { LeaderTracker } from "../tracker/leader-tracker.ts";
import { describeLeader, describeMetrics } from "./admin-responses.ts";

test("a metric is 1 while a node serves and the election has no key", async () => {
  const clock = createVirtualClock();
  const [node, etcd] = [new FakeNode("lnd-1", clock), new FakeElection()];
  node.state = "SERVER_ACTIVE";
  const source = fakeStateSource([node]);
  const election = { client: etcd.client, prefix: etcd.prefix };
  const tracker = new LeaderTracker({ backends: [node.backend], source, clock, election });
  const readMetric = () =>
    /^leaderlab_proxy_serving_without_election (.*)$/m.exec(describeMetrics(tracker, []))?.[1];
  tracker.start();
  await clock.advance(6000);
  assert.equal(readMetric(), "1");
  etcd.join("lnd-1");
  await clock.advance(0);
  assert.equal(readMetric(), "0");
  await tracker.stop();
});

/** Tracks a standby, a leader and an unreachable node, in that order. */
async function trackCluster(t: TestContext, etcd?: FakeElection) {
  const clock = createVirtualClock();
  const [leader, unreachable] = [new FakeNode("lnd-2", clock), new FakeNode("lnd-3", clock)];
  const nodes = [new FakeNode("lnd-1", clock), leader, unreachable];
  leader.state = "SERVER_ACTIVE";
  unreachable.cut();
  const tracker = new LeaderTracker({
    backends: nodes.map(({ backend }) => backend),
    source: fakeStateSource(nodes),
    clock,
    ...(etcd && { election: { client: etcd.client, prefix: etcd.prefix } }),
  });
  t.after(() => tracker.stop());
  tracker.start();
  await clock.runUntil(() => tracker.leader !== undefined, 1000);
  return { clock, leader, tracker };
}

test("/leader has the leader's addresses and each backend's state, and marks only the leader", async (t) => {
  const { clock, tracker } = await trackCluster(t);
  assert.deepEqual(describeLeader(tracker), {
    leader: "lnd-2",
    grpc: "lnd-2:10009",
    rest: "lnd-2:8080",
    since: new Date(clock.unixNow()).toISOString(),
    why: tracker.leadership.why,
    backends: [
      { name: "lnd-1", state: "WAITING_TO_START", isLeader: false },
      { name: "lnd-2", state: "SERVER_ACTIVE", isLeader: true },
      { name: "lnd-3", state: null, isLeader: false },
    ],
    etcd: null,
  });
});

test("/leader marks no backend once the leader is lost, although it still holds the election", async (t) => {
  const etcd = new FakeElection();
  etcd.join("lnd-2");
  const { clock, leader, tracker } = await trackCluster(t, etcd);
  await clock.advance(500);
  leader.cut();
  await clock.advance(0);
  assert.deepEqual(describeLeader(tracker), {
    leader: null,
    grpc: null,
    rest: null,
    since: new Date(clock.unixNow()).toISOString(),
    why: tracker.leadership.why,
    backends: [
      { name: "lnd-1", state: "WAITING_TO_START", isLeader: false },
      { name: "lnd-2", state: null, isLeader: false },
      { name: "lnd-3", state: null, isLeader: false },
    ],
    etcd: { isReachable: true, holder: "lnd-2" },
  });
});

test("the metrics say which backend leads and which respond, before and after the leader is lost", async (t) => {
  const { clock, leader, tracker } = await trackCluster(t);
  const readSamples = (name: string) =>
    describeMetrics(tracker, [])
      .split("\n")
      .filter((line) => line.split(/[{ ]/)[0] === `leaderlab_proxy_${name}`)
      .map((line) => Number(line.split(" ")[1]));
  const readAll = () => ["has_leader", "leader", "backend_up", "turns_total"].map(readSamples);
  assert.deepEqual(readAll(), [[1], [0, 1, 0], [1, 1, 0], [1]]);
  leader.cut();
  await clock.advance(0);
  assert.deepEqual(readAll(), [[0], [0, 0, 0], [1, 0, 0], [2]]);
});
