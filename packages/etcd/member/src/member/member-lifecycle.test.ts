import assert from "node:assert/strict";
import { test } from "node:test";
import { createHostClock } from "@leaderlab/clock";
import { createEtcd } from "@leaderlab/etcd-core";
import { joiningDisk } from "../protocol/operation.ts";
import { SimulatedCluster } from "../testing/simulated-cluster.ts";
import type { SimulatedMember } from "../testing/simulated-member.ts";
import { type MemberLifecycleOptions, transferLeadership } from "./member-lifecycle.ts";

async function setUp(options: Partial<MemberLifecycleOptions> = {}) {
  const cluster = new SimulatedCluster(1, 3, undefined, options);
  const { leader, followers } = await cluster.elect();
  const [first, second] = followers as [SimulatedMember, SimulatedMember];
  return { cluster, clock: cluster.clock, leader, first, second };
}

test("a member keeps its store across a restart, and leaves no timer or connection behind", async () => {
  const { cluster, clock, leader, first } = await setUp();
  await leader.process.propose((core) => core.put({ key: "a", value: "1" }));
  await clock.advance(0);
  const { disk } = first;
  const again = { core: createEtcd(), disk, clock: createHostClock(clock) };
  assert.throws(() => first.lifecycle.start(again), /is already running/);
  first.kill();
  first.kill();
  assert.equal(leader.process.stats.peers.get(first.id)?.isActive, false);
  first.start();
  assert.equal(first.core.revision, 2);
  void first.request(async () => {}).catch(() => {});
  for (const member of cluster.members) member.kill();
  assert.equal(clock.pending, 0);
});

test("publishing is retried every 100 ms until it succeeds or the process exits", async () => {
  const { cluster, clock, leader, first } = await setUp();
  first.freeze();
  leader.process.leadership.move(first.id).catch(() => {});
  const startMs = clock.now();
  const failuresMs: number[] = [];
  const publish = leader.lifecycle.publish(["http://new"], () =>
    failuresMs.push(clock.now() - startMs),
  );
  assert.equal((await cluster.outcome(publish, 3000)).result, "true");
  assert.deepEqual(failuresMs.slice(0, 3), [0, 100, 200]);
  assert.deepEqual(leader.core.members.get(leader.id)?.clientUrls, ["http://new"]);
  const interrupted = leader.lifecycle.publish([], () => assert.fail("an exit is not an error"));
  leader.kill();
  assert.deepEqual([await interrupted, await leader.lifecycle.publish([])], [false, false]);
});

test("a leader hands over to the voter that has been connected longest", async () => {
  const { cluster, clock, leader, first, second } = await setUp();
  await first.lifecycle.handOver();
  await clock.advance(6000);
  const learner = cluster.createLearner();
  await leader.process.changes.add(learner.info);
  learner.start();
  for (const member of [second, first]) {
    await clock.advance(1000);
    member.kill();
    member.start();
  }
  assert.equal(leader.isLeader, true);
  assert.equal((await cluster.outcome(leader.lifecycle.handOver(), 1000)).afterMs, 100);
  assert.deepEqual([leader.isLeader, second.isLeader], [false, true]);
});

test("a handover gives up after 7 s if the followers are frozen, and at once if they are down", async () => {
  const frozen = await setUp();
  for (const follower of [frozen.first, frozen.second]) follower.freeze();
  assert.deepEqual(await frozen.cluster.outcome(frozen.leader.lifecycle.handOver(), 60_000), {
    result: "undefined",
    afterMs: 7000,
  });
  const down = await setUp();
  for (const follower of [down.first, down.second]) follower.kill();
  assert.equal((await down.cluster.outcome(down.leader.lifecycle.handOver(), 60_000)).afterMs, 0);
});

test("a leadership transfer says why it failed", async () => {
  const { cluster, clock, leader, first } = await setUp();
  const { process } = leader;
  await assert.rejects(transferLeadership(undefined, 1n, clock), /no member leads/);
  await transferLeadership(first.process, first.id, clock);
  await assert.rejects(first.process.leadership.move(leader.id), { reason: "notLeader" });
  await assert.rejects(process.leadership.move(9n), { reason: "badLeaderTransferee" });
  await assert.rejects(process.leadership.move(first.id, AbortSignal.abort()), {
    name: "AbortError",
  });
  first.freeze();
  const late = await cluster.outcome(transferLeadership(process, first.id, clock), 60_000);
  assert.equal(late.result, "the next leader has not taken over in 7 seconds");
  const interrupted = transferLeadership(process, first.id, clock);
  for (const member of cluster.members) member.kill();
  await assert.rejects(interrupted, { reason: "stopped" });
  await assert.rejects(process.leadership.move(first.id), { reason: "stopped" });
  assert.equal(clock.pending, 0);
});

test("a removed member reports that once, and exits a second later", async () => {
  let removals = 0;
  const { clock, leader, first, second } = await setUp({ onRemoved: () => removals++ });
  await clock.advance(6000);
  await first.process.changes.update(first.id, ["http://moved"]);
  await assert.rejects(first.process.changes.update(9n, []), { reason: "memberNotFound" });
  assert.equal(first.isRemoved, false);
  await leader.process.changes.remove(leader.id);
  leader.process.leaveCluster();
  await clock.advance(999);
  assert.deepEqual([leader.isRemoved, leader.isRunning, removals], [true, true, 1]);
  await clock.advance(1);
  assert.deepEqual([leader.isRunning, second.isRunning], [false, true]);
});

test("a bug during apply stops the member, which applies that entry again after a restart", async () => {
  const panics: unknown[] = [];
  const { cluster, clock, leader, first } = await setUp({ onPanic: (error) => panics.push(error) });
  const bug = new TypeError("a bug");
  const brokenStore = first.core;
  const write = first.process.propose((core) => {
    if (core === brokenStore) throw bug;
    core.put({ key: "a", value: "1" });
  });
  assert.equal((await cluster.outcome(write, 1000)).result, "a bug");
  assert.deepEqual([panics, first.isRunning, leader.core.revision], [[bug], false, 2]);
  first.start();
  await clock.advance(1000);
  assert.equal(first.core.revision, 2);
});

test("a member that comes back with an empty disk panics as etcd does, and the others continue", async () => {
  const panics: unknown[] = [];
  const { clock, leader, first } = await setUp({ onPanic: (error) => panics.push(error) });
  await clock.advance(1000);
  first.kill();
  first.disk = joiningDisk();
  first.start();
  await clock.advance(1000);
  assert.match(String(panics), /^Error: tocommit\(\d+\) is out of range \[lastIndex\(0\)\]/);
  assert.deepEqual([first.isRunning, leader.isLeader], [false, true]);
});

test("without a panic handler the error is thrown", async () => {
  const { leader, first } = await setUp();
  const heartbeat = {
    kind: "heartbeat",
    from: leader.id,
    to: first.id,
    term: 9,
    bytes: 0,
  } as const;
  assert.throws(
    () => first.process.receive({ ...heartbeat, commit: 99, context: undefined }),
    /tocommit/,
  );
  assert.equal(first.isRunning, false);
});

test("requests share one scheduled batch, which waits while the member is frozen", async () => {
  const batches: (() => void)[] = [];
  const { clock, leader, first } = await setUp({ scheduleBatch: (flush) => batches.push(flush) });
  await clock.advance(1000);
  for (const flush of batches.splice(0)) flush();
  const sent = () => leader.process.stats.peers.get(first.id)?.sentBytes ?? 0;
  const before = sent();
  for (let count = 0; count < 50; count++) {
    void leader.process.propose((core) => core.put({ key: "a", value: "" }));
  }
  leader.freeze();
  assert.equal(batches.length, 1);
  batches.pop()?.();
  await clock.advance(0);
  assert.equal(sent(), before);
  leader.thaw();
  await clock.advance(0);
  assert.equal(first.core.revision, 51);
  // One append with 50 entries of 8 bytes, and one with the new commit index.
  assert.equal(sent() - before, 2 * 40 + 50 * 8);
  void leader.process.confirmRead();
  assert.equal(batches.length, 1);
});
