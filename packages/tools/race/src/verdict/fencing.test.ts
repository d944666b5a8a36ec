import assert from "node:assert/strict";
import { test } from "node:test";
import { type Row, toEvents } from "../testing/events.ts";
import { findBlindSpots } from "./blind-spots.ts";
import { classifyFindings, type Violation } from "./violations.ts";

/** Reports every 200 ms from `fromMs` to `toMs`. */
function writes(copy: string, fromMs: number, toMs: number, token?: number): Row[] {
  return Array.from({ length: (toMs - fromMs) / 200 + 1 }, (_, index) => [
    fromMs + 200 * index,
    copy,
    "seen",
    { at: [1, 1], ...(token !== undefined && { token }) },
  ]);
}

function judge(...rows: readonly (readonly Row[])[]) {
  const limits = { ttlMs: 3000, longestGapMs: Number.POSITIVE_INFINITY };
  const { violations, accepted } = classifyFindings(toEvents(rows.flat()), 9000, limits);
  const list = (found: readonly Violation[]) =>
    found.map(({ kind, copies }) => `${kind} ${copies}`);
  return { violations: list(violations), accepted: list(accepted) };
}

const fenced = { violations: [], accepted: ["oldToken a,b"] };
const successor = writes("b", 2100, 6100, 2);
const markers = (stopMs: number): Row[] => [
  [0, "a", "begins"],
  [2090, "b", "begins"],
  [stopMs, "a", "rests"],
];

test("a former leader that gives up at the first rejected write is safe", () => {
  const rows = [...writes("a", 0, 2200, 1), ...successor];
  assert.deepEqual(judge(rows), fenced);
  const recording = { events: toEvents(rows), lags: [], isTruncated: false, ttlMs: 3000 };
  assert.deepEqual(findBlindSpots({ ...recording, rejectedReport: undefined }, 9000), []);
});

test("a copy that writes on after a rejection fails", () => {
  assert.deepEqual(judge(writes("a", 0, 3000, 1), successor), {
    violations: ["two a,b", "oldToken a,b"],
    accepted: [],
  });
});

test("writes that a database would accept fail: no token, a constant one, or the time", () => {
  const time = (rows: Row[]) => rows.flatMap(([atMs, copy]) => writes(copy, atMs, atMs, atMs));
  for (const rows of [
    [...writes("a", 0, 2200), ...writes("b", 2100, 6100)],
    [...writes("a", 0, 2200, 1), ...writes("b", 2100, 6100, 1)],
    [...writes("a", 0, 2000, 1), ...writes("a", 2200, 2200), ...successor],
    time([...writes("a", 0, 2200), ...successor]),
  ]) {
    assert.deepEqual(judge(rows).violations, ["two a,b"]);
    assert.deepEqual(judge(rows, markers(2250)).violations, ["two a,b"]);
  }
});

test("a rejected first write fails, unless the copy was held up before it", () => {
  const rows = [...writes("b", 0, 400, 2), ...writes("a", 5000, 5000, 1)];
  assert.deepEqual(judge(rows).violations, ["oldToken a,b"]);
  assert.deepEqual(judge(rows, [[4500, "a", "woken"]]), fenced);
});

test("an overlap of markers is safe if the former leader is fenced throughout", () => {
  assert.deepEqual(judge(writes("a", 0, 2200, 1), successor, markers(2250)), fenced);
  assert.deepEqual(judge(writes("a", 0, 2000, 1), successor, markers(2190)), fenced);
  for (const [why, rows] of Object.entries({
    "works on after the rejection": [writes("a", 0, 2200, 1), successor, markers(3300)],
    "works on without writing": [writes("a", 0, 1000, 1), successor, markers(2250)],
    "writes only once": [writes("a", 2000, 2000, 1), successor, markers(2250)],
    "the successor writes late": [
      writes("a", 0, 3200, 1),
      writes("b", 3100, 6100, 2),
      markers(3250),
    ],
    "the successor never writes": [writes("a", 0, 2200, 1), markers(2250)],
  }))
    assert.deepEqual(judge(...rows).violations, ["two a,b"], why);
});

test("a run that was rejected is no duplicate", () => {
  const rows: Row[] = [
    [0, "a", "seen", { token: 1, job: "1" }],
    [5000, "b", "seen", { token: 2, job: "2" }],
    [5100, "a", "seen", { token: 1, job: "2" }],
  ];
  assert.deepEqual(judge(rows), fenced);
});
