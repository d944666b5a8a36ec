import assert from "node:assert/strict";
import { test } from "node:test";
import { createRaftLog, type RaftLog } from "./raft-log.ts";

function filledLog(): RaftLog<string, string> {
  const log = createRaftLog<string, string>({ voters: [2n, 1n] });
  log.saveEntries([2, 3, 4, 5].map((index) => ({ term: 1, index, bytes: 1, data: `${index}` })));
  return log;
}

test("a log without its first entries still knows the term of the last one of them", () => {
  const log = filledLog();
  log.compact(3);
  assert.deepEqual(
    [2, 3, 4, 5, 6].map((index) => log.term(index)),
    [undefined, 1, 1, 1, undefined],
  );
  assert.deepEqual([log.firstIndex, log.lastIndex], [4, 5]);
  assert.throws(() => log.compact(3), /unavailable due to compaction/);
  assert.throws(() => log.compact(6), /is unavailable/);
});

test("new entries replace those from the same index on", () => {
  const log = filledLog();
  log.saveEntries([{ term: 2, index: 3, bytes: 1, data: "new" }]);
  assert.equal(log.lastIndex, 3);
  assert.equal(log.entry(3)?.data, "new");
});

test("a snapshot has the members of its index, by rising id", () => {
  const log = filledLog();
  log.saveMembership(3, { voters: [1n], learners: [2n] });
  const snapshot = log.createSnapshot(2, "state", 5);
  assert.deepEqual(snapshot, {
    index: 2,
    term: 1,
    voters: [1n, 2n],
    learners: [],
    state: "state",
    bytes: 5,
  });
  assert.deepEqual(log.createSnapshot(3, "state", 5).learners, [2n]);
  assert.throws(() => log.createSnapshot(3, "state", 5), /older than the existing snapshot/);
});
