import assert from "node:assert/strict";
import { test } from "node:test";
import { StateHistory } from "@leaderlab/cluster-core/state";
import { raceRecording, raceScript } from "../testing/race.ts";
import { buildTimeline, leads } from "../testing/timelines.ts";
import { RaceCast } from "./race-cast.ts";
import { type RaceReport, readRaceReport } from "./race-report.ts";

const events = buildTimeline(...raceScript);
const sceneAt = (atMs: number, report: RaceReport = raceRecording) =>
  new RaceCast(report).scene(new StateHistory(events).at(atMs), atMs);
const captionsAt = (atMs: number, report?: RaceReport) =>
  sceneAt(atMs, report).processes.map(({ caption }) => caption);

test("a race is drawn as its copies and their backend, without a word about etcd or lnd", () => {
  assert.deepEqual(
    [1000, 5500, 7000].map((atMs) => captionsAt(atMs)),
    [
      ["Working", "Standby"],
      ["Still working", "Working"],
      ["Standby", "Working"],
    ],
  );
  const scene = sceneAt(5500);
  assert.equal(scene.headline.title, "Split brain: two copies are working at once.");
  assert.deepEqual(
    scene.processes.map(({ isPartitioned, note }) => [isPartitioned, note]),
    [
      [true, "working=true"],
      [false, undefined],
    ],
  );
  assert.doesNotMatch(JSON.stringify(scene), /etcd|lnd|wallet/i);
});

test("the copy whose key is gone gets the blame, even if it started working second", () => {
  const key = { key: "k", ttlMs: 3000, fromMs: 0, renewalsMs: [0, 3500] };
  const keys = [
    { ...key, copy: "copy-1", toMs: null },
    { ...key, copy: "copy-2", toMs: 4000 },
  ];
  const report = { ...raceRecording, keys };
  assert.deepEqual(captionsAt(5500, report), ["Working", "Working without a lease"]);
  assert.deepEqual(
    sceneAt(5500, report).keys?.rows.map((row) => row?.caption),
    ["lease: 1.0 s left", "1.5 s ago"],
  );
});

test("a recording without a usable report gets its overlaps from the events, and no verdict", () => {
  assert.equal(readRaceReport(raceRecording, events), raceRecording);
  for (const stored of [undefined, { ...raceRecording, faults: "x" }, { version: 2 }]) {
    const { verdict, findings = [] } = readRaceReport(stored as never, events) ?? {};
    assert.deepEqual(
      [verdict, findings.map(({ copies, fromMs, toMs }) => [...copies, fromMs, toMs])],
      [undefined, [["copy-1", "copy-2", 5000, 6000]]],
    );
  }
  assert.equal(readRaceReport(undefined, buildTimeline(leads("lnd-1"))), undefined);
});
