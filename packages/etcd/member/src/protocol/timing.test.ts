import assert from "node:assert/strict";
import { test } from "node:test";
import { foundingDisk, joiningDisk } from "./operation.ts";
import { requestMs, resolveTimeouts } from "./timing.ts";

test("the timeouts default to etcd's, and follow the configured election timeout in whole ticks", () => {
  assert.deepEqual(resolveTimeouts(), {
    tickMs: 100,
    electionTicks: 10,
    electionMs: 1000,
    requestMs: 7000,
  });
  assert.equal(requestMs, 7000);
  assert.deepEqual(resolveTimeouts({ heartbeatMs: 300, electionTimeoutMs: 2000 }), {
    tickMs: 300,
    electionTicks: 6,
    electionMs: 1800,
    requestMs: 8600,
  });
  assert.equal(resolveTimeouts({ heartbeatMs: 1 }).electionMs, 1000);
});

test("a founder starts after one entry per voter, and a joining member with nothing", () => {
  const positions = [foundingDisk([1n, 2n, 3n]), joiningDisk()].map(
    ({ log, appliedIndex, appliedTerm }) => [
      log.lastIndex,
      log.hardState.term,
      appliedIndex,
      appliedTerm,
    ],
  );
  assert.deepEqual(positions, [
    [3, 1, 3, 1],
    [0, 0, 0, 0],
  ]);
});
