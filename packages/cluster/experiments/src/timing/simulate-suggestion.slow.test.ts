import assert from "node:assert/strict";
import { test } from "node:test";
import {
  computeTimings,
  defaultProbe,
  defaultTakeover,
  leaderDefaults,
  noticesInTime,
  timingOf,
} from "@leaderlab/lnd-timing";
import { simulateSuggestion } from "./simulate-suggestion.ts";
import { searchTimings } from "./simulate-timings.ts";

const present = { ...leaderDefaults, probe: defaultProbe, takeover: defaultTakeover };

test("a simulated leader notices in time exactly when the formula says so", async () => {
  for (const [ttlSeconds, intervalMs, attempts, isInTime] of [
    [90, 60_000, 1, true],
    [66, 60_000, 1, true],
    [64, 60_000, 1, false],
    [90, 60_000, 3, true],
    [80, 60_000, 3, false],
    [7, 1000, 1, true],
    [5, 1000, 1, false],
  ] as const) {
    const leaderCheck = { ...present.leaderCheck, intervalMs, attempts };
    const settings = { ...present, ttlSeconds, leaderCheck };
    const { worst } = await searchTimings(settings, { seeds: 1 }, ["detectCut"]);
    const ms = worst.detectCut?.ms ?? assert.fail("the leader never noticed");
    const shown = `TTL ${ttlSeconds} s, ${attempts} × ${intervalMs} ms: ${ms} ms`;
    assert.equal(noticesInTime(settings), isInTime, shown);
    assert.equal(ms < ttlSeconds * 1000, isInTime, shown);
  }
});

test("a suggestion comes with what its simulation measured, and an impossible one is not simulated", async () => {
  const { isMet, remarks } = await simulateSuggestion(present, { maxOutageMs: 42_000 });
  assert.equal(isMet, true);
  assert.match(remarks.join(), /no node serves for 29\.\d s after a crash.* notices after 19\.9 s/);
  const impossible = await simulateSuggestion(present, { maxOutageMs: 1000 });
  assert.deepEqual([impossible.isMet, impossible.changes], [false, []]);
  assert.doesNotMatch(impossible.remarks.join(), /simulated/);
});

const quick = {
  ...present,
  ttlSeconds: 3,
  takeover: { minMs: 1000, maxMs: 1000 },
  leaderCheck: { ...present.leaderCheck, intervalMs: 5000 },
};

test("each seed measures every time once, within its formula; the median of two is the smaller one", async () => {
  const { seeds, distributions } = await searchTimings(quick, { seeds: 2 });
  assert.deepEqual([seeds, distributions.length], [2, 7]);
  for (const { name, count, minMs, p50Ms, p99Ms, maxMs } of distributions) {
    const formula = timingOf(computeTimings(quick), name);
    assert.deepEqual([count, p50Ms, p99Ms], [2, minMs, maxMs], name);
    assert.ok(formula.minMs <= minMs && maxMs <= formula.maxMs, `${name}: ${minMs} to ${maxMs}`);
    assert.ok(maxMs > 0, name);
  }
});

test("times that can last for hours are not simulated, and a limit ends the simulation after one seed", async () => {
  const blind = { ...quick, leaderCheck: { ...quick.leaderCheck, attempts: 0 } };
  const { seeds, distributions } = await searchTimings(blind, { seeds: 9, isOver: () => true });
  assert.deepEqual(
    [seeds, ...distributions.map(({ name }) => name)],
    [1, "leaseEnd", "outageAfterStop", "outageAfterCrash"],
  );
  const nothing = { seeds: 0, distributions: [], worst: {} };
  assert.deepEqual(await searchTimings(quick, { seeds: 0 }), nothing);
  assert.deepEqual(await searchTimings({ ...blind, ttlSeconds: 86_400 }, { seeds: 1 }), nothing);
});
