import assert from "node:assert/strict";
import { test } from "node:test";
import { createRaft, type RaftOptions } from "./raft.ts";
import { createRaftLog } from "./state/raft-log.ts";
import { payloads, TestCluster, type TestMember } from "./testing/test-cluster.ts";

/** Members whose timeouts differ, so that member 1 is elected first. */
function electedCluster(count = 3): { cluster: TestCluster; leader: TestMember } {
  let drawn = 0;
  const cluster = new TestCluster(count, () => drawn++ % 10);
  cluster.tick(10);
  const leader = cluster.get(1n);
  assert.equal(leader.raft.role, "leader");
  return { cluster, leader };
}

const dropped = { name: "RaftError", message: "raft proposal dropped" };

test("a lone voter elects itself, and commits what it is proposed", () => {
  const { cluster, leader } = electedCluster(1);
  leader.raft.propose("x", 1);
  cluster.settle();
  assert.deepEqual(payloads(leader.applied), ["x"]);
});

test("the first leader has term 2, and all members apply the same entries", () => {
  const { cluster, leader } = electedCluster();
  leader.raft.propose("a", 1);
  cluster.get(3n).raft.propose("b", 1);
  cluster.settle();
  cluster.tick();
  assert.equal(leader.raft.term, 2);
  for (const { raft, applied } of cluster.members.values()) {
    assert.equal(raft.leader, 1n);
    assert.deepEqual(payloads(applied), ["a", "b"]);
  }
});

test("without faults there is no election in an hour", () => {
  const { cluster } = electedCluster();
  cluster.tick(36_000);
  assert.equal(cluster.leader?.raft.term, 2);
});

test("a member that was cut off comes back without an election", () => {
  const { cluster, leader } = electedCluster();
  cluster.cutOff.add(3n);
  cluster.tick(500);
  assert.equal(cluster.get(3n).raft.role, "pre-candidate");
  assert.equal(cluster.get(3n).raft.term, 2);
  cluster.cutOff.clear();
  cluster.tick(50);
  assert.equal(cluster.leader, leader);
  assert.equal(leader.raft.term, 2);
  assert.equal(cluster.get(3n).raft.leader, 1n);
});

test("a leader that is cut off steps down, and its last entry is replaced", () => {
  const { cluster, leader } = electedCluster();
  cluster.cutOff.add(1n);
  leader.raft.propose("lost", 4);
  cluster.tick(20);
  assert.equal(leader.raft.leader, undefined);
  const next = cluster.leader;
  assert.equal(next?.raft.term, 3);
  next.raft.propose("kept", 4);
  cluster.cutOff.clear();
  cluster.tick(2);
  assert.deepEqual(payloads(leader.applied), ["kept"]);
});

test("proposals are refused while no leader is known, and during a transfer", () => {
  const { cluster, leader } = electedCluster();
  cluster.cutOff.add(2n);
  leader.raft.transferLeadership(2n);
  assert.equal(leader.raft.transferee, 2n);
  assert.throws(() => leader.raft.propose("x", 1), dropped);
  cluster.tick(10);
  leader.raft.propose("x", 1);
  cluster.tick(20);
  assert.throws(() => cluster.get(2n).raft.propose("y", 1), dropped);
  assert.deepEqual(payloads(leader.applied), ["x"]);
});

test("leadership is handed over at once, also when a follower is asked", () => {
  const { cluster } = electedCluster();
  cluster.get(2n).raft.transferLeadership(3n);
  cluster.settle();
  assert.equal(cluster.leader, cluster.get(3n));
  assert.equal(cluster.get(1n).raft.leader, 3n);
});

test("a read is answered when a quorum has confirmed the leader", () => {
  const { cluster, leader } = electedCluster();
  cluster.get(2n).raft.requestRead("from a follower");
  cluster.settle();
  assert.deepEqual(cluster.get(2n).reads, [{ index: 4, context: "from a follower" }]);
  cluster.cutOff.add(2n).add(3n);
  leader.raft.requestRead("without a quorum");
  cluster.tick(5);
  assert.deepEqual(leader.reads, []);
  cluster.cutOff.delete(2n);
  cluster.tick();
  assert.deepEqual(leader.reads, [{ index: 4, context: "without a quorum" }]);
});

test("a member that lacks entries that were cut off installs the snapshot", () => {
  const { cluster, leader } = electedCluster();
  cluster.cutOff.add(3n);
  for (let count = 0; count < 10; count++) leader.raft.propose(`${count}`, 1);
  cluster.settle();
  leader.log.createSnapshot(10, "up to 10", 8);
  leader.log.compact(10);
  cluster.cutOff.clear();
  cluster.tick(3);
  const late = cluster.get(3n);
  assert.equal(late.log.snapshot.state, "up to 10");
  assert.equal(late.raft.applied, leader.raft.applied);
  assert.deepEqual(
    late.applied.map(({ index }) => index),
    [1, 2, 3, 4, 11, 12, 13, 14],
  );
});

test("a learner gets everything, counts for no quorum, and votes when it is promoted", () => {
  const { cluster, leader } = electedCluster();
  const learner = cluster.join(4n);
  leader.raft.proposeChange({ kind: "addLearner", memberId: 4n });
  cluster.settle();
  cluster.tick(2);
  assert.deepEqual(learner.raft.learners, [4n]);
  assert.equal(learner.raft.commit, leader.raft.commit);
  cluster.cutOff.add(2n).add(3n);
  leader.raft.propose("needs two voters", 1);
  cluster.tick(2);
  assert.deepEqual(payloads(leader.applied), []);
  cluster.cutOff.clear();
  cluster.tick(2);
  leader.raft.proposeChange({ kind: "addVoter", memberId: 4n });
  cluster.settle();
  assert.deepEqual(leader.raft.voters, [1n, 2n, 3n, 4n]);
});

test("a change that comes before the last one is applied becomes an empty entry", () => {
  const { cluster, leader } = electedCluster();
  leader.raft.proposeChange({ kind: "remove", memberId: 2n });
  leader.raft.proposeChange({ kind: "remove", memberId: 3n });
  cluster.settle();
  assert.deepEqual(leader.raft.voters, [1n, 3n]);
  assert.equal(leader.applied.at(-1)?.change, undefined);
});

test("the last voter cannot be removed", () => {
  const { leader } = electedCluster(1);
  const change = { kind: "remove", memberId: 1n } as const;
  assert.throws(() => leader.raft.applyChange(change), { message: "removed all voters" });
  assert.deepEqual(leader.raft.voters, [1n]);
});

test("a member that restarts keeps its term and vote, and knows the members after what it has applied", () => {
  const { cluster, leader } = electedCluster();
  leader.raft.proposeChange({ kind: "remove", memberId: 3n });
  cluster.settle();
  const { log } = leader;
  const start = (applied: number) => createRaft({ id: 1n, log, applied, drawTicks: () => 0 });
  assert.deepEqual(start(log.hardState.commit).voters, [1n, 2n]);
  assert.deepEqual(start(0).voters, [1n, 2n, 3n]);
  assert.equal(start(0).term, 2);
  assert.equal(start(0).vote, 1n);
});

test("a member does not start with more applied than its log has committed", () => {
  const log = createRaftLog<string, string>({ voters: [1n] });
  const start = () => createRaft({ id: 1n, log, applied: 7, drawTicks: () => 0 });
  assert.throws(start, /applied is 7, but the log has entries from 2 to 1/);
});

/** A leader of two voters whose follower has acknowledged its first entry. */
function electedLeader(options: Partial<RaftOptions<string, string>>) {
  const log = createRaftLog<string, string>({ voters: [1n, 2n] });
  const raft = createRaft({
    id: 1n,
    log,
    applied: 1,
    drawTicks: () => 0,
    preVote: false,
    ...options,
  });
  const fromFollower = { from: 2n, to: 1n, term: 2, bytes: 0, reject: false };
  /** Returns the number of entries in each append that the leader sends. */
  const appends = () => {
    const sizes: number[] = [];
    for (let batch = raft.take(); batch !== undefined; batch = raft.take()) {
      for (const sent of batch.messages)
        if (sent.kind === "append") sizes.push(sent.entries.length);
    }
    return sizes;
  };
  const acknowledge = () => {
    raft.step({
      ...fromFollower,
      kind: "appendResponse",
      index: raft.lastIndex,
      hint: 0,
      logTerm: 0,
    });
    appends();
  };
  raft.campaign();
  appends();
  raft.step({ ...fromFollower, kind: "voteResponse" });
  appends();
  acknowledge();
  return { raft, appends, acknowledge };
}

test("with batchAppends, proposals share as few appends as the message size allows", () => {
  const sizes = [{}, { batchAppends: true }, { batchAppends: true, maxMessageBytes: 250 }].map(
    (options) => {
      const { raft, appends, acknowledge } = electedLeader(options);
      for (const data of ["a", "b", "c"]) raft.propose(data, 100);
      const sent = appends();
      acknowledge();
      assert.equal(raft.commit, 5);
      return sent;
    },
  );
  assert.deepEqual(sizes, [[1, 1, 1], [3], [2, 1]]);
});

test("a leader drops proposals beyond its uncommitted limits, until entries are committed", () => {
  for (const limit of [{ maxUncommittedBytes: 200 }, { maxUncommittedEntries: 2 }]) {
    const { raft, appends, acknowledge } = electedLeader(limit);
    for (const data of ["a", "b"]) raft.propose(data, 100);
    assert.throws(() => raft.propose("c", 1), { reason: "proposalDropped" });
    appends();
    acknowledge();
    raft.propose("larger than the limit", 1000);
  }
});
