import assert from "node:assert/strict";
import { test } from "node:test";
import { createVirtualClock } from "@leaderlab/clock";
import { createEtcd, type Etcd, EtcdError } from "@leaderlab/etcd-core";
import type { MemberProcess } from "../protocol/member-process.ts";
import { resolveTimeouts } from "../protocol/timing.ts";
import { SimulatedCluster } from "../testing/simulated-cluster.ts";
import { ClusterLeases } from "./cluster-leases.ts";
import { Counters } from "./member-stats.ts";

/** A leader that has just been promoted and holds lease 1, which expires at 3000 ms. */
function setUp() {
  const clock = createVirtualClock(undefined, { settle: "microtasks" });
  const core = createEtcd({ peers: [] });
  const calls: string[] = [];
  const member = {
    core,
    isLeader: true,
    hasEnded: false,
    dropsProposals: false,
    confirmRead: async () => calls.push("confirmRead"),
    async propose(work: (store: Etcd) => unknown) {
      calls.push("propose");
      await undefined;
      if (this.dropsProposals) throw new EtcdError("proposalDropped");
      return work(core);
    },
  };
  const counters = new Counters();
  const leases = new ClusterLeases(member as unknown as MemberProcess, {
    core,
    clock,
    counters,
    timeouts: resolveTimeouts(),
    forwarder: { forward: async () => "forwarded" } as never,
  });
  core.leaseGrant(1n, 2);
  leases.promote();
  /** Ticks every 100 ms until then. */
  const runUntil = async (untilMs: number) => {
    while (clock.now() < untilMs) {
      await clock.advance(100);
      leases.tick(clock.now());
    }
    await clock.advance(0);
  };
  return { clock, core, calls, member, counters, leases, runUntil };
}

test("the primary renews locally, unless it has missed three ticks", async () => {
  const { clock, core, calls, leases } = setUp();
  await clock.advance(299);
  assert.deepEqual([await leases.renew(1n), core.leaseRemainingMs(1n)], [2, 2000]);
  assert.deepEqual([await leases.renewHere(1n), await leases.renew(9n)], [2, 0]);
  assert.deepEqual([(await leases.timeToLiveHere(1n, false)).ttlSeconds, calls], [2, []]);
  await clock.advance(1);
  assert.equal(await leases.renew(1n), "forwarded");
  assert.equal((await leases.timeToLiveHere(1n, false)).ttlSeconds, 1);
  await leases.renewHere(1n);
  assert.deepEqual(calls, ["confirmRead", "confirmRead"]);
});

test("a member that is demoted, deposed or stopped answers no lease call", async () => {
  const [demoted, deposed, stopped] = [setUp(), setUp(), setUp()];
  demoted.leases.demote();
  deposed.member.isLeader = false;
  stopped.member.hasEnded = true;
  assert.equal(demoted.core.leaseRemainingMs(1n), Infinity);
  for (const { leases } of [demoted, deposed, stopped]) {
    assert.equal(await leases.renew(1n), "forwarded");
    await assert.rejects(leases.renewHere(1n), { reason: "notLeader" });
    await assert.rejects(leases.timeToLiveHere(1n, false), { reason: "notLeader" });
  }
});

test("the leader revokes up to 500 expired leases every 500 ms, and counts them", async () => {
  const { core, counters, runUntil } = setUp();
  for (let id = 2n; id <= 502n; id++) core.leaseGrant(id, 3);
  const expired: number[] = [];
  for (const untilMs of [2900, 3000, 3400, 3500]) {
    await runUntil(untilMs);
    expired.push(counters.leasesExpired);
  }
  assert.deepEqual([expired, core.leases()], [[0, 500, 500, 502], []]);
});

test("a leader skips the first check after a pause, and a follower never checks", async () => {
  const [paused, follower] = [setUp(), setUp()];
  await paused.clock.advance(4900);
  await paused.runUntil(5400);
  follower.member.isLeader = false;
  await follower.runUntil(5000);
  assert.deepEqual([paused.calls, follower.calls], [[], []]);
  await paused.runUntil(5500);
  assert.deepEqual(paused.calls, ["propose"]);
});

test("renewing an expired lease revokes it once, and is retried if that fails", async () => {
  const { clock, calls, member, counters, leases, runUntil } = setUp();
  await runUntil(2900);
  await clock.advance(100);
  assert.equal(await leases.renew(1n), "forwarded");
  member.dropsProposals = true;
  await assert.rejects(leases.renewHere(1n), { reason: "leaderChanged" });
  member.dropsProposals = false;
  assert.deepEqual(await Promise.all([leases.renewHere(1n), leases.renewHere(1n)]), [0, 0]);
  assert.deepEqual([calls, counters.leasesExpired], [["propose", "propose"], 1]);
});

test("a new leader answers lease calls only after its first commit", async () => {
  const cluster = new SimulatedCluster();
  const { leader } = await cluster.elect();
  for (const [one, other] of [
    [1n, 2n],
    [1n, 3n],
    [2n, 3n],
  ] as const) {
    cluster.network.link(one, other).delay(200);
  }
  // The followers have the grant, but never learn from this leader that it is committed.
  void leader.process.propose((core) => core.leaseGrant(7n, 600)).then(() => leader.kill());
  await cluster.clock.runUntil(() => !leader.isRunning && cluster.leaders.length > 0, 60_000);
  const next = cluster.leaders[0]?.process ?? assert.fail();
  assert.deepEqual(next.core.leases(), []);
  const answers = Promise.all([
    next.leases.renew(7n),
    next.leases.timeToLive(7n, false).then(({ ttlSeconds }) => ttlSeconds),
  ]);
  assert.equal((await cluster.outcome(answers, 2000)).result, "600,600");
});
