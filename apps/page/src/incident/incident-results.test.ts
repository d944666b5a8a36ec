import assert from "node:assert/strict";
import { test } from "node:test";
import { buildTimeline } from "../testing/timelines.ts";
import { isTradeoff } from "./analyze-incident.ts";
import { findWorstMomentMs } from "./run-trial.ts";

test("split brain that becomes shorter but more frequent is a trade-off", () => {
  const before = { worstMs: 60_000, totalMs: 60_000, affectedRuns: 1, runs: 10 };
  const compare = (affectedRuns: number) => {
    const after = { worstMs: 10_000, totalMs: affectedRuns * 10_000, affectedRuns, runs: 10 };
    return isTradeoff({ incident: "", kind: "twoLeadersMs", before, after });
  };
  assert.deepEqual([0, 1, 4].map(compare), [false, false, true]);
});

test("the worst moment of a run is in its longest split brain, not its first", () => {
  const opened = { kind: "windowOpened", window: "overlap", nodes: [] } as const;
  const closed = { ...opened, kind: "windowClosed", durationMs: 1 } as const;
  const events = buildTimeline(1000, opened, 2000, closed, 10_000, opened, 50_000, closed);
  assert.equal(findWorstMomentMs(events), 30_000);
});
