import assert from "node:assert/strict";
import { test } from "node:test";
import { swimlanes } from "./swimlanes.ts";

/** A node that waits for a hundredth of the time, and then serves. */
function draw(endMs: number): string {
  const segments = [
    { fromMs: 0, toMs: endMs / 100, label: "waits", tone: "waiting" },
    { fromMs: endMs / 100, toMs: endMs, label: "serves", tone: "good" },
  ] as const;
  const verdict = { scenario: "kill", subject: "probe", holds: true, demands: [], measures: [] };
  return swimlanes({ ...verdict, lanes: [{ name: "lnd-1", segments }] })?.html ?? "";
}

test("bars are proportional to their time, and have a label only if it fits", () => {
  const svg = draw(100_000);
  const bars = [...svg.matchAll(/<rect x="(.*?)" y="0" width="(.*?)"/g)].map((found) =>
    found.slice(1).map(Number),
  );
  assert.deepEqual(bars, [
    [190, 7.1],
    [197.1, 702.9],
  ]);
  assert.match(svg, />serves<\/text>/);
  assert.doesNotMatch(svg, />waits<\/text>/);
});

test("the axis has ticks at round times, at every scale", () => {
  for (const stepSeconds of [
    0.001, 0.002, 0.005, 0.01, 0.02, 0.05, 0.1, 0.2, 0.5, 1, 2, 5, 10, 15, 30, 60, 120, 300, 600,
    900, 1800, 3600, 7200, 21_600, 86_400, 172_800,
  ]) {
    const ticks = [...draw(5000 * stepSeconds).matchAll(/class="tick" x="(.*?)"/g)].map(([, x]) =>
      Number(x),
    );
    assert.deepEqual(ticks, [190, 332, 474, 616, 758, 900], `${stepSeconds} s`);
  }
});
