import assert from "node:assert/strict";
import { test } from "node:test";
import { readLink } from "../run-link.ts";
import { startRun } from "../simulation/start-run.ts";
import { buildTimeline } from "../testing/timelines.ts";
import { compareFigures, formatFigure, measureHarm } from "./harm.ts";

async function measure(link: string, endMs: number): Promise<string> {
  const run = await startRun(readLink(link).spec);
  await run.runTo(endMs);
  const { downtime, splitBrain } = measureHarm(run.events, endMs);
  return `${formatFigure(downtime)}, ${formatFigure(splitBrain)}`;
}

test("a downtime or a split brain that outlasts its run is a lower bound", async () => {
  const link = "do=20s.cut.lnd-1:etcd";
  assert.match(await measure(link, 50_000), /^at least 3\d\.\d s, none$/);
  assert.match(await measure(link, 80_000), /^4\d\.\d s, at least 1\d\.\d s$/);
  assert.match(await measure(link, 170_000), /^4\d\.\d s, \d+\.\d s$/);
});

test("the handover shortens the downtime after a crash, but not after a freeze", async () => {
  const link = "fence=1&watchdog=1&handover=1&do=20s";
  assert.match(await measure(`${link}.kill.lnd-1`, 100_000), /^\d\.\d s, none$/);
  assert.match(await measure(`${link}.pause.lnd-1`, 100_000), /^[4-6]\d\.\d s, none$/);
});

test("without a client, the periods without a leader are added up", () => {
  const opened = { kind: "windowOpened", window: "noLeader", nodes: [] } as const;
  const closed = { ...opened, kind: "windowClosed", durationMs: 1 } as const;
  const events = buildTimeline(1000, opened, 2000, closed, 10_000, opened, 50_000, closed);
  const format = (endMs: number, sinceMs = 0) =>
    formatFigure(measureHarm(events, endMs, { sinceMs }).downtime);
  assert.equal(format(60_000), "41.0 s in all");
  assert.equal(format(60_000, 5000), "40.0 s");
  assert.equal(format(30_000, 5000), "at least 20.0 s");
});

test("a change is better or worse only if the figures show it", () => {
  const compare = (before: number, after: number) => compareFigures({ ms: before }, { ms: after });
  assert.equal(compare(72_000, 4000), "better");
  assert.equal(compare(Infinity, 4000), "better");
  assert.equal(compare(4000, 72_000), "worse");
  assert.equal(compare(0, 100), "worse");
  assert.equal(compare(4000, Infinity), "worse");
  assert.equal(compare(72_000, 74_000), "same");
  assert.equal(compare(Infinity, Infinity), "same");
  assert.equal(compareFigures({ ms: 72_000 }, { ms: 4000, bound: "lower" }), "same");
  assert.equal(compareFigures({ ms: 4000, bound: "lower" }, { ms: 72_000 }), "same");
});
