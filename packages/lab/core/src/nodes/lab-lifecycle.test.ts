import assert from "node:assert/strict";
import { test } from "node:test";
import { FakeCluster } from "../testing/fake-cluster.ts";
import { LabLifecycle } from "./lab-lifecycle.ts";

function setUp() {
  const cluster = new FakeCluster();
  const { realClock } = cluster;
  const log: string[] = [];
  const note = (text: string) => log.push(`${text} at ${realClock.now()}`);
  const lifecycle = new LabLifecycle(cluster, realClock, () => note("warning"));
  const state = { isBlocked: true };
  const precondition = {
    isMet: () => !state.isBlocked,
    findObstacle: () => (state.isBlocked ? "it is blocked" : undefined),
  };
  /** Runs a call that takes `ms`. */
  const run = (name: string, ms: number, { endsTurn = false, isGuarded = false } = {}) =>
    lifecycle.run(name, {
      precondition: isGuarded ? precondition : undefined,
      async act(endTurn) {
        note(name);
        if (endsTurn) endTurn();
        await realClock.sleep(ms);
      },
    });
  return { cluster, realClock, lifecycle, log, state, run };
}

test("calls act in order, each when the one before has ended, gave up its turn or took 2 s", async () => {
  const { cluster, log, run } = setUp();
  const calls = [run("a", 100), run("b", 500, { endsTurn: true }), run("c", 9000), run("d", 1)];
  assert.deepEqual(log, ["a at 0"]);
  await cluster.measure(Promise.all(calls));
  assert.deepEqual(log.splice(0), ["a at 0", "b at 100", "c at 100", "d at 2100"]);
  assert.equal(cluster.realClock.pending, 0);
  void run("e", 1);
  assert.deepEqual(log, ["e at 9100"]);
});

test("a call that joins later still waits for the whole queue", async () => {
  const { cluster, realClock, log, run } = setUp();
  void [run("a", 100), run("b", 100)];
  await realClock.advance(150);
  await cluster.measure(run("c", 1));
  assert.equal(log.at(-1), "c at 200");
});

test("a call that fails passes on its error and its turn", async () => {
  const { cluster, lifecycle, log, run } = setUp();
  const error = new Error("failed");
  const failed = cluster.measure(lifecycle.run("fail", { act: () => Promise.reject(error) }));
  await cluster.measure(run("next", 1));
  assert.deepEqual([(await failed).error, log], [error, ["next at 0"]]);
});

test("a blocked call lets others pass, and acts in turn once its precondition is met", async () => {
  const { cluster, realClock, log, state, run } = setUp();
  realClock.setTimer(5000, () => {
    state.isBlocked = false;
    return run("remedy", 100);
  });
  await cluster.measure(Promise.all([run("blocked", 1, { isGuarded: true }), run("other", 1)]));
  assert.deepEqual(log, ["other at 0", "warning at 3000", "remedy at 5000", "blocked at 5100"]);
});

test("a call that stays blocked rejects without acting, after 60 s or a failover's time", async () => {
  for (const [ttl, expectedMs] of [
    [3, 60_000],
    [40, 70_000],
  ] as const) {
    const { cluster, log, run } = setUp();
    Object.assign(cluster, { sessionTtlSeconds: ttl, resolutionMs: 500 });
    const { error, ms } = await cluster.measure(run("act", 1, { isGuarded: true }));
    assert.deepEqual(
      [error?.code, error?.message, ms, log],
      ["LAB_UNAVAILABLE", "cannot act: it is blocked", expectedMs, ["warning at 3000"]],
    );
  }
});

test("stop lets the current call act, and rejects those that wait or come later", async () => {
  const { cluster, lifecycle, log, run } = setUp();
  const calls = [run("blocked", 1, { isGuarded: true }), run("current", 100)];
  await cluster.realClock.advance(10);
  const outcomes = Promise.allSettled([...calls, run("queued", 1)]);
  assert.equal((await cluster.measure(lifecycle.stop())).ms, 90);
  const codes = (await outcomes).map((each) => each.status === "rejected" && each.reason.code);
  assert.deepEqual([codes[0], codes[2]], ["LAB_STOPPED", "LAB_STOPPED"]);
  await assert.rejects(run("late", 1), { code: "LAB_STOPPED" });
  assert.deepEqual([log, cluster.peers.signal.aborted], [["current at 0"], true]);
});

test("stop rejects a call that hangs at once, and waits 3 s for it to unwind", async () => {
  const { cluster, realClock, lifecycle, run } = setUp();
  const hung = run("hang", 99_000, { endsTurn: true }).catch(({ code }) => [code, realClock.now()]);
  assert.deepEqual(await cluster.measure(lifecycle.stop()), { value: undefined, ms: 3000 });
  assert.deepEqual(await hung, ["LAB_STOPPED", 0]);
});

test("no call acts on a cluster that was stopped directly", async () => {
  const { cluster, log, run } = setUp();
  await cluster.stop();
  await assert.rejects(run("late", 1), { code: "LAB_STOPPED" });
  assert.deepEqual(log, []);
});

test("at most 10,000 calls are pending", async () => {
  const { cluster, lifecycle } = setUp();
  const run = () => lifecycle.run("act", { act: async () => {} });
  const calls = Array.from({ length: 10_000 }, run);
  await assert.rejects(run(), { code: "LAB_CONFLICT" });
  await Promise.all(calls);
  assert.equal((await cluster.measure(run())).error, undefined);
});
