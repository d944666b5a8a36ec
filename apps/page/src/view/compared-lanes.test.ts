import assert from "node:assert/strict";
import { test } from "node:test";
import { type ComparisonReport, compareRuns, observeRun } from "@leaderlab/experiments/comparison";
import { buildTimeline, cut, elected, leads, waits } from "../testing/timelines.ts";
import { alignRuns, type ComparedRun, findKeyLanes } from "./compared-lanes.ts";

/** lnd-1 fails its check 10 s after the fault, and exits `exitMs` after the fault. */
function buildRun(originMs: number, exitMs: number) {
  const events = buildTimeline(
    ...[leads("lnd-1"), waits("lnd-2"), waits("lnd-3"), originMs, cut("lnd-1:etcd")],
    ...[originMs + 10_000, { kind: "leadershipLost", node: "lnd-1" } as const, elected("lnd-2")],
    ...[originMs + exitMs, { kind: "exited", node: "lnd-1", code: 0 } as const],
  );
  return { events, originMs, endMs: originMs + 100_000 };
}

const [predicted, real] = [buildRun(5000, 45_000), buildRun(20_000, 75_000)];
const report: ComparisonReport = {
  ...compareRuns({ observations: [observeRun(predicted)], typical: predicted }, real),
  scenario: { name: "partition", source: "partition.yaml", nodes: 3, ttlMs: 3000 },
  programs: "lnd",
  predicted,
  real,
  log: [],
};

test("both runs share the later fault's time, and a late exit is marked from the predicted one", () => {
  const runs = alignRuns(report);
  const captions = ({ lanes }: ComparedRun) =>
    lanes[0]?.spans.slice(-3).map(({ fromMs, caption }) => [fromMs - runs.originMs, caption]);
  assert.equal(runs.originMs, 20_000);
  assert.deepEqual(captions(runs.predicted)?.slice(1), [
    [10_000, "shutting down: 35.0 s"],
    [45_000, ""],
  ]);
  assert.deepEqual(captions(runs.real), [
    [10_000, "shutting down: 65.0 s"],
    [45_000, "still running: not predicted"],
    [75_000, ""],
  ]);
});

test("small screens keep the lanes that changed, and phones only those that differ", () => {
  const { changed, differing } = findKeyLanes(report, alignRuns(report));
  assert.deepEqual([[...changed], [...differing]], [["lnd-1", "lnd-2"], ["lnd-1"]]);
});
