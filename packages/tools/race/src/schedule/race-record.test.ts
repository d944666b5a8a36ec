import assert from "node:assert/strict";
import { test } from "node:test";
import { createVirtualClock } from "@leaderlab/clock";
import { type Row, toEvents } from "../testing/events.ts";
import { RaceRecord } from "./race-record.ts";
import { WorkTracker } from "./work-tracker.ts";

function add(record: RaceRecord, rows: readonly Row[]): void {
  for (const event of toEvents(rows)) record.add(event.copy, event, event.atMs);
}

test("only identical reports within 20 ms are dropped", () => {
  const record = new RaceRecord(createVirtualClock());
  add(record, [
    [0, "a", "seen"],
    [19, "a", "seen"],
    [19, "b", "seen"],
    [20, "a", "seen"],
    [21, "a", "seen", { token: 1 }],
    [22, "a", "seen", { job: "1" }],
    [23, "a", "rests"],
    [24, "a", "rests"],
  ]);
  assert.deepEqual(
    record.events.map(({ atMs }) => atMs),
    [0, 19, 20, 21, 22, 23, 24],
  );
});

test("a full record says that it is truncated", () => {
  const record = new RaceRecord(createVirtualClock(), 1);
  add(record, [[0, "a", "begins"]]);
  assert.equal(record.isTruncated, false);
  add(record, [[1, "a", "rests"]]);
  record.noteLag(30);
  record.noteLag(40);
  assert.deepEqual(
    [record.isTruncated, record.events.length, record.lags],
    [true, 1, [{ atMs: 0, lateMs: 30 }]],
  );
});

test("a copy is active until it stops, or for a second plus the job's interval after its last signal", async () => {
  const active = async (rows: readonly Row[], nowMs: number, periodMs = 0) => {
    const clock = createVirtualClock();
    const record = new RaceRecord(clock);
    const tracker = new WorkTracker(record);
    tracker.periodMs = periodMs;
    add(record, rows);
    await clock.advance(nowMs);
    return tracker.active.map(({ name, sinceMs }) => `${name}@${sinceMs}`).join();
  };
  const reports: Row[] = [
    [0, "a", "seen"],
    [500, "b", "seen"],
    [1000, "a", "seen"],
  ];
  assert.deepEqual(
    [await active(reports, 1500), await active(reports, 1501)],
    ["b@500,a@0", "a@0"],
  );
  assert.equal(await active([...reports, [2001, "a", "seen"]], 2001), "a@2001");
  const job: Row[] = [
    [0, "a", "begins"],
    [5, "a", "seen"],
  ];
  assert.equal(await active(job, 9000), "a@0");
  assert.equal(await active([...job, [10, "a", "rests"]], 10), "");
  assert.equal(await active([...job, [10, "a", "rests"]], 1011, 1), "a@0");
  assert.equal(await active([...job, [10, "a", "rests"]], 1012, 1), "");
  assert.equal(await active([...job, [10, "a", "ended"]], 10, 2000), "");
});
