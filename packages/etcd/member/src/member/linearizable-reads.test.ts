import assert from "node:assert/strict";
import { test } from "node:test";
import type { EtcdError } from "@leaderlab/etcd-core";
import { LinearizableReads } from "./linearizable-reads.ts";
import { Counters } from "./member-stats.ts";

function setUp() {
  const time = { nowMs: 0 };
  const requests: object[] = [];
  const counters = new Counters();
  let flushes = 0;
  const reads = new LinearizableReads({
    now: () => time.nowMs,
    timeoutMs: 7000,
    counters,
    requestReadIndex: (context) => requests.push(context),
    flush: () => flushes++,
  });
  const states: string[] = [];
  const read = () => {
    const index = states.push("pending") - 1;
    reads.enqueue().then(
      () => (states[index] = "ok"),
      (error: EtcdError) => (states[index] = error.reason),
    );
  };
  const settled = async () => {
    await Promise.resolve();
    return states.join(" ");
  };
  const tickAt = (nowMs: number) => {
    time.nowMs = nowMs;
    reads.tick(nowMs);
  };
  return { reads, requests, counters, read, settled, tickAt, flushes: () => flushes };
}

test("reads share a round, and one that arrives during a round waits for the next", async () => {
  const { reads, requests, read, settled, flushes } = setUp();
  reads.startRound();
  read();
  read();
  assert.deepEqual([requests.length, flushes()], [0, 1]);
  reads.startRound();
  read();
  reads.startRound();
  assert.equal(requests.length, 1);
  reads.onReadIndex(requests[0], 5, 5);
  assert.deepEqual([await settled(), requests.length], ["ok ok pending", 2]);
  reads.onReadIndex(requests[0], 5, 5);
  assert.equal(await settled(), "ok ok pending", "the earlier round's response is too old");
});

test("a confirmed read waits for its index, whatever happens to the leader", async () => {
  const { reads, requests, read, settled, tickAt } = setUp();
  read();
  reads.startRound();
  reads.onApplied(9);
  reads.onReadIndex(requests[0], 5, 4);
  reads.onLeaderChanged();
  reads.onFirstCommitInTerm();
  tickAt(60_000);
  assert.deepEqual([await settled(), requests.length], ["pending", 1]);
  reads.onApplied(5);
  assert.equal(await settled(), "ok");
});

test("a request is repeated every 500 ms and at a leader's first commit, and any response will do", async () => {
  const { reads, requests, read, settled, tickAt } = setUp();
  read();
  reads.startRound();
  const counts = [499, 500, 999, 1000].map((nowMs) => {
    tickAt(nowMs);
    return requests.length;
  });
  reads.onFirstCommitInTerm();
  assert.deepEqual([...counts, requests.length], [1, 2, 2, 3, 4]);
  reads.onReadIndex(requests[0], 1, 1);
  assert.equal(await settled(), "ok");
});

test("a round fails at a leader change, after 7 s, and when the process exits", async () => {
  const { reads, counters, read, settled, tickAt } = setUp();
  read();
  reads.startRound();
  read();
  reads.onLeaderChanged();
  read();
  tickAt(6999);
  assert.equal(await settled(), "leaderChanged pending pending");
  tickAt(7000);
  read();
  reads.stop();
  assert.equal(await settled(), "leaderChanged timedOut stopped stopped");
  assert.deepEqual([counters.readIndexesFailed, counters.slowReadIndexes], [1, 1]);
});

test("the number of queued reads is limited", async () => {
  const { reads } = setUp();
  const first = reads.enqueue();
  for (let count = 1; count < 100_000; count++) assert.ok(reads.enqueue() === first);
  const extra = reads.enqueue();
  assert.notEqual(extra, first);
  await assert.rejects(extra, { reason: "tooManyRequests" });
});
