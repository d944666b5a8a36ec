import assert from "node:assert/strict";
import { test } from "node:test";
import { createVirtualClock } from "@leaderlab/clock";
import { createEtcd, type Etcd, type EtcdError } from "@leaderlab/etcd-core";
import type { MemberProcess } from "../protocol/member-process.ts";
import { SimulatedCluster } from "../testing/simulated-cluster.ts";
import { Counters } from "./member-stats.ts";
import { MembershipChanges } from "./membership-changes.ts";

const info = (id: number, name = "", isLearner = false) => ({
  id: BigInt(id),
  name,
  peerUrls: [`http://${id}`],
  clientUrls: [],
  isLearner,
});

/**
 * The leader, member 1, with one peer per letter: (h)ealthy, connected too (r)ecently, (d)own,
 * (n)ever started, or a (l)earner with `learnerMatch` of the 100 entries.
 */
function setUp(layout: string, { isStrict = true, learnerMatch = 90 } = {}) {
  const peers = [...layout].map((kind, at) => info(at + 2, kind === "n" ? "" : kind, kind === "l"));
  const core = createEtcd({ member: info(1, "self"), peers, maxLearners: 2 });
  const connectedMs: Record<string, number> = { h: -5001, l: -5001, r: -5000 };
  const proposed: string[] = [];
  const member = {
    id: 1n,
    core,
    isLeader: true,
    peers: { connectedSince: (id: bigint) => connectedMs[layout[Number(id) - 2] ?? ""] },
    async proposeChange({ kind }: { kind: string }, work: (store: Etcd) => unknown) {
      work(core);
      proposed.push(kind);
    },
  } as unknown as MemberProcess;
  const progress = () => peers.map(({ id }) => ({ id, match: learnerMatch }));
  const counters = new Counters();
  const raft = { progress, lastIndex: 100 } as never;
  const deps = { raft, clock: createVirtualClock(), counters, forwarder: {} as never, isStrict };
  const changes = new MembershipChanges(member, deps);
  const attempt = (change: (on: MembershipChanges) => Promise<void>) =>
    change(changes).then(
      () => proposed.join(),
      (error: EtcdError) => error.reason,
    );
  return { changes, core, counters, attempt };
}

test("a member is added only if the larger cluster would have a healthy quorum", async () => {
  const cases = [
    ["", false, "addVoter"],
    ["h", false, "addVoter"],
    ["n", false, "notEnoughStarted"],
    ["hh", false, "addVoter"],
    ["hhl", true, "addLearner"],
    ["hr", false, "unhealthy"],
    ["hdl", true, "unhealthy"],
    ["hn", false, "notEnoughStarted"],
    ["hn", true, "unhealthy"],
    ["hhn", false, "addVoter"],
  ] as const;
  for (const [layout, isLearner, expected] of cases) {
    const add = (on: MembershipChanges) => on.add(info(9, "", isLearner));
    assert.equal(await setUp(layout).attempt(add), expected, layout);
    assert.match(await setUp(layout, { isStrict: false }).attempt(add), /^add/, layout);
  }
});

test("a member is removed only if the rest would have a healthy quorum", async () => {
  const cases = [
    ["hh", 2n, "remove"],
    ["hh", 1n, "remove"],
    ["h", 2n, "remove"],
    ["hd", 2n, "unhealthy"],
    ["hd", 1n, "unhealthy"],
    ["hhd", 2n, "remove"],
    ["rd", 3n, "remove"],
    ["hn", 2n, "notEnoughStarted"],
    ["ddl", 4n, "remove"],
    ["hh", 9n, "memberNotFound"],
    ["", 1n, "notEnoughStarted"],
  ] as const;
  for (const [layout, id, expected] of cases) {
    assert.equal(await setUp(layout).attempt((on) => on.remove(id)), expected, `${layout} ${id}`);
  }
});

test("without the strict check any voter but the last can be removed", async () => {
  const lax = { isStrict: false };
  assert.equal(await setUp("hd", lax).attempt((on) => on.remove(2n)), "remove");
  assert.equal(await setUp("l", lax).attempt((on) => on.remove(1n)), "notEnoughStarted");
});

test("a learner is promoted when it has 90 % of the log and enough voters have started", async () => {
  const cases = [
    ["l", {}, "addVoter"],
    ["ln", {}, "addVoter"],
    ["l", { learnerMatch: 89 }, "learnerNotReady"],
    ["lnn", {}, "notEnoughStarted"],
    ["lnn", { isStrict: false }, "addVoter"],
    ["lhnn", {}, "addVoter"],
    ["h", {}, "notLearner"],
    ["", {}, "memberNotFound"],
  ] as const;
  for (const [layout, options, expected] of cases) {
    const { attempt, counters } = setUp(layout, options);
    assert.equal(await attempt((on) => on.promote(2n)), expected, layout);
    assert.equal(counters.learnerPromotions, Number(expected === "addVoter"));
  }
});

test("a member's peer URLs can be replaced", async () => {
  const { attempt, core } = setUp("d");
  assert.equal(await attempt((on) => on.update(2n, ["http://new"])), "update");
  assert.deepEqual(core.members.get(2n)?.peerUrls, ["http://new"]);
});

test("a follower is connected if it reaches the leader, and a leader if it reaches a quorum", () => {
  const isConnected = (layout: string, leader: bigint) =>
    setUp(layout).changes.isConnected(leader, -5000);
  assert.deepEqual([isConnected("hd", 2n), isConnected("hd", 3n)], [true, false]);
  assert.deepEqual([isConnected("hd", 1n), isConnected("rd", 1n)], [true, false]);
});

test("a learner gets a snapshot, and a follower promotes it through the leader", async () => {
  const cluster = new SimulatedCluster();
  const { leader, followers } = await cluster.elect();
  const follower = followers[0]?.process ?? assert.fail();
  await cluster.clock.advance(6000);
  await leader.process.propose((core) => core.put({ key: "a", value: "1" }));
  const learner = cluster.createLearner();
  await follower.changes.add(learner.info);
  learner.start();
  await cluster.clock.advance(1000);
  const { process } = learner;
  assert.deepEqual(
    [process.isLearner, learner.core.revision, process.stats.snapshotsApplied],
    [true, 2, 1],
  );
  await assert.rejects(follower.promoteHere(learner.id), { reason: "notLeader" });
  await assert.rejects(leader.process.leadership.move(learner.id), {
    reason: "badLeaderTransferee",
  });
  cluster.network.link(leader.id, follower.id).delay(20);
  assert.equal(
    (await cluster.outcome(follower.changes.promote(learner.id), 1000)).result,
    "undefined",
  );
  assert.deepEqual(
    [follower.core.members.get(learner.id)?.isLearner, process.isLearner],
    [false, false],
  );
});

test("the leader forgets a forwarded promotion once the follower has given up", async () => {
  const cluster = new SimulatedCluster();
  const { leader, followers } = await cluster.elect();
  const follower = followers[0]?.process ?? assert.fail();
  await cluster.clock.advance(6000);
  const learner = cluster.createLearner();
  await follower.changes.add(learner.info);
  learner.start();
  await cluster.clock.advance(1000);
  // While another change is in progress, raft drops the promotion without reporting it.
  cluster.network.link(leader.id, follower.id).delay(20);
  cluster.network.link(leader.id, followers[1]?.id ?? assert.fail()).delay(200);
  void leader.process.changes.update(learner.id, ["http://moved"]);
  const { result } = await cluster.outcome(follower.changes.promote(learner.id), 10_000);
  await cluster.clock.advance(1000);
  assert.deepEqual(
    [result, leader.process.stats.proposalsPending],
    ["etcdserver: request timed out", 0],
  );
});
