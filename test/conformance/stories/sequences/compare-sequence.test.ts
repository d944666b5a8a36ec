import assert from "node:assert/strict";
import { test } from "node:test";
import type { Step } from "../recording.ts";
import { compareSequence, describeShare } from "./compare-sequence.ts";

/** Builds the steps of a run from a map of step IDs to replies. */
function toRun(replies: Record<string, unknown>): Step[] {
  const request = { verb: "GET", path: "/", body: null };
  return Object.entries(replies).map(([id, reply]) => ({
    id,
    node: "alice",
    request,
    status: 200,
    reply,
  }));
}

const replies = { pay: 1, "alice checkpoint": 2, list: 3, track: 4 };
const real = toRun(replies);

test("a different reply is reported, and checkpoints are not counted", () => {
  const result = compareSequence(real, toRun({ ...replies, list: 0 }));
  assert.deepEqual([...result.differing], [["list", ["reply: real 3, ours 0"]]]);
  assert.equal(result.partedAt, undefined);
  assert.equal(describeShare([result]), "2 of 3 steps are equal (66.7 %)");
});

test("nothing is compared after different balances, or after a different call", () => {
  const balances = compareSequence(real, toRun({ ...replies, "alice checkpoint": 0, list: 0 }));
  assert.deepEqual([balances.partedAt, balances.comparedCount], ["alice checkpoint", 1]);
  const calls = compareSequence(real, toRun({ pay: 1, "alice checkpoint": 2, cancel: 3 }));
  assert.deepEqual([calls.partedAt, calls.comparedCount], ["list", 1]);
});

test("runs have parted if leaderlab's goes on after the real one has ended", () => {
  assert.equal(compareSequence(real, toRun({ ...replies, more: 5 })).partedAt, "more");
});

test("a step in which real lnd differs from itself is left out", () => {
  const result = compareSequence(
    real,
    toRun({ ...replies, list: 0 }),
    toRun({ ...replies, list: 9 }),
  );
  assert.equal(
    describeShare([result]),
    "2 of 2 steps are equal (100.0 %), without 1 in which real lnd differs from itself",
  );
});
