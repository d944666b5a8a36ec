import assert from "node:assert/strict";
import { test } from "node:test";
import { FakeCluster, nodeStates } from "../testing/fake-cluster.ts";
import { LabWaits } from "./lab-waits.ts";

const { assign } = Object;
const never = () => false;

function setUp(speed = 1, resolutionMs = 100) {
  const cluster = new FakeCluster();
  const { realClock } = cluster;
  cluster.time.speed = speed;
  cluster.resolutionMs = resolutionMs;
  const warnings: [atMs: number, message: string][] = [];
  const waits = new LabWaits(cluster, realClock, (text) => warnings.push([realClock.now(), text]));
  const killAll = () => cluster.nodes.map((node) => assign(node, nodeStates.killed));
  const at = (ms: number, target: object, changes: object) =>
    realClock.setTimer(ms, () => assign(target, changes));
  return { cluster, realClock, waits, warnings, killAll, at };
}

for (const [clock, speed] of Object.entries({ running: 1, paused: 0 })) {
  test(`a wait outlasts an outage that the test ends, and warns once (${clock} clock)`, async () => {
    const { cluster, waits, warnings, killAll, at } = setUp(speed);
    killAll();
    at(32_000, cluster.first, nodeStates.leader);
    assert.deepEqual(await cluster.measure(waits.forLeader()), { value: undefined, ms: 32_000 });
    assert.deepEqual(
      warnings.map(([atMs]) => atMs),
      [3000],
    );
    assert.match(String(warnings[0]), /a leader: lnd-1 is killed \(start it\)/);
  });

  test(`a wait rejects 30 s after the TTL, and names the obstacle (${clock} clock)`, async () => {
    const { cluster, waits, killAll } = setUp(speed);
    killAll();
    const { error, ms } = await cluster.measure(waits.forLeader());
    assert.deepEqual([error?.code, ms, cluster.advancedMs], ["LAB_UNAVAILABLE", 33_000, 0]);
    assert.match(String(error), /lnd-1 is killed \(start it\)/);
  });
}

test("a warning needs a description and 3 s of obstacles, and a new obstacle gets another", async () => {
  const { cluster, waits, warnings, at } = setUp();
  const state = { obstacle: "brief" };
  at(2900, state, { obstacle: undefined });
  at(5000, state, { obstacle: "first" });
  at(9000, state, { obstacle: "second" });
  const findObstacle = () => state.obstacle;
  void waits.poll(never, { findObstacle });
  const { error } = await cluster.measure(waits.require("act", never, { findObstacle }));
  assert.deepEqual(warnings, [
    [7900, "still waiting to act: first"],
    [10_900, "still waiting to act: second"],
  ]);
  assert.equal(error?.message, "cannot act: second");
});

test("a leader counts only once the proxy routes to it, and not while it shuts down", async () => {
  const { cluster, waits, at } = setUp();
  cluster.proxy = { leader: "lnd-2" };
  at(700, cluster.proxy, { leader: "lnd-1" });
  assert.equal((await cluster.measure(waits.forLeader())).ms, 700);
  cluster.proxy = undefined;
  assert.equal((await cluster.measure(waits.forLeader())).ms, 0);
  cluster.first.status = "stopping";
  const { error } = await cluster.measure(waits.forLeader());
  assert.match(String(error), /after 33 s, lnd-1 is SERVER_ACTIVE/);
});

test("without an election, the proxy may route to any node that serves", async () => {
  const { cluster, waits } = setUp();
  for (const node of cluster.nodes) Object.assign(node, nodeStates.leader, { isElected: false });
  cluster.proxy = { leader: "lnd-2" };
  assert.deepEqual(await cluster.measure(waits.forLeader()), { value: undefined, ms: 0 });
});

test("a paused clock keeps pace while events happen and near the end, and otherwise jumps", async () => {
  const { cluster, realClock, waits } = setUp(0, 0);
  for (let ms = 20; ms <= 1000; ms += 20) {
    realClock.setTimer(ms, () => cluster.timeline.events.push({ kind: "state" }));
  }
  // 1050 ms until it is quiet, and 116 jumps to the last 3 s.
  const { ms } = await cluster.measure(waits.poll(never));
  assert.deepEqual([ms, cluster.advancedMs], [1050 + 2950, 33_000]);
});

test("keepsPace never lets a paused clock jump, and holdsClock never moves it", async () => {
  for (const [options, advancedMs] of [
    [{ keepsPace: true }, 5000],
    [{ holdsClock: true }, 0],
  ] as const) {
    const { cluster, waits } = setUp(0, 0);
    const { ms } = await cluster.measure(waits.poll(never, { ...options, timeoutMs: 5000 }));
    assert.deepEqual([ms, cluster.advancedMs], [5000, advancedMs]);
  }
});

test("keepsPace does not fall behind on a machine whose timers fire late", async () => {
  const { cluster, waits } = setUp(0, 0);
  cluster.resolutionMs = 50;
  const { ms } = await cluster.measure(waits.poll(never, { keepsPace: true, timeoutMs: 5000 }));
  assert.ok(ms - cluster.advancedMs < 50, `${cluster.advancedMs} ms in ${ms} ms`);
});

test("a timeout counts the slower of the lab's time and real time", async () => {
  for (const [speed, expectedMs] of [
    [0.5, 2000],
    [10, 1000],
  ] as const) {
    const { cluster, waits } = setUp(speed);
    const { ms } = await cluster.measure(waits.poll(never, { timeoutMs: 1000 }));
    assert.deepEqual([ms, cluster.advancedMs], [expectedMs, 0]);
  }
});

test("a wait rejects when the lab stops or its signal aborts", async () => {
  const { cluster, realClock, waits } = setUp(1, 0);
  const controller = new AbortController();
  realClock.setTimer(10, () => controller.abort(new Error("aborted")));
  const aborted = await cluster.measure(waits.poll(never, { signal: controller.signal }));
  realClock.setTimer(2, () => cluster.stop());
  const stopped = await cluster.measure(waits.poll(never));
  assert.deepEqual(
    [aborted.error?.message, stopped.error?.message, stopped.ms],
    ["aborted", "the cluster was stopped", 2],
  );
});

test("finish ends as soon as the work does, and gives up after 60 s", async () => {
  const { cluster, realClock, waits, warnings } = setUp(0, 0);
  const finish = <T>(work: Promise<T>) => cluster.measure(waits.finish("act", work));
  assert.deepEqual(await finish(realClock.sleep(7).then(() => "done")), { value: "done", ms: 7 });
  assert.equal(cluster.advancedMs, 5);
  const error = new Error("failed");
  assert.equal((await cluster.measure(waits.settle(Promise.reject(error)))).error, error);
  const endless = new Promise(() => {});
  assert.equal((await cluster.measure(waits.settle(endless, { isDone: () => true }))).ms, 0);
  cluster.resolutionMs = 100;
  const stuck = await cluster.measure(waits.finish("act", endless, { findObstacle: () => "x" }));
  assert.deepEqual([stuck.error?.code, stuck.ms, warnings.length], ["LAB_UNAVAILABLE", 60_000, 1]);
});

test("a start ends when the node serves, stands behind another node, or is held", async () => {
  const cases: readonly (readonly [second: object, first: object, hasStarted: boolean])[] = [
    [{}, {}, true],
    [{ keyRevision: 0 }, {}, false],
    [{}, { keyRevision: 0 }, false],
    [{}, { keyRevision: 3 }, false],
    [{}, nodeStates.killed, false],
    [nodeStates.starting, {}, false],
    [nodeStates.leader, nodeStates.killed, true],
    [{ keyRevision: 0, state: "SERVER_ACTIVE" }, {}, true],
    [{ keyRevision: 0, isPaused: true }, {}, true],
    [{ ...nodeStates.starting, flags: [] }, nodeStates.killed, true],
  ];
  for (const [second, first, hasStarted] of cases) {
    const { cluster, waits } = setUp();
    assign(cluster.first, first);
    const { ms } = await cluster.measure(waits.forStart(assign(cluster.second, second)));
    assert.equal(ms === 0, hasStarted, JSON.stringify([second, first]));
  }
});

test("a start without etcd warns, and resolves 30 s after the TTL", async () => {
  const { cluster, waits, warnings } = setUp();
  cluster.etcd.isRunning = false;
  const started = waits.forStart(assign(cluster.second, { keyRevision: 0 }));
  assert.deepEqual(await cluster.measure(started), { value: undefined, ms: 33_000 });
  assert.deepEqual(warnings, [[3000, "still waiting to start lnd-2: etcd is down (start it)"]]);
});
