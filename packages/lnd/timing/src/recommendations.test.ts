import assert from "node:assert/strict";
import { test } from "node:test";
import { computeTimings, timingOf } from "./compute-timings.ts";
import { leaderDefaults } from "./leader-defaults.ts";
import { toleratedOutageMs } from "./outage-threshold.ts";
import { applyProfile } from "./recommendations.ts";
import { suggestProfile, suggestSettings } from "./suggest-settings.ts";
import { defaultProbe, defaultTakeover, type TimingSettings } from "./timing-settings.ts";

const unguarded: TimingSettings = {
  ...leaderDefaults,
  probe: defaultProbe,
  takeover: defaultTakeover,
};
const guarded: TimingSettings = {
  ...unguarded,
  database: "postgres",
  watchdog: true,
  handover: true,
};

test("each profile has the worst cases that the manual gives for it", () => {
  for (const [settings, expected] of [
    [unguarded, [185_500, 127_200, 45_100, 68_000]],
    [{ ...unguarded, database: "postgres" }, [185_500, 0, 45_100, 68_000]],
    [{ ...guarded, handover: false }, [188_500, 0, 500, 68_000]],
    [guarded, [53_500, 0, 500, 17_000]],
  ] as const) {
    const profile = applyProfile(settings);
    const names = ["outageAfterCrash", "overlapCut", "overlapPaused"] as const;
    const worstMs = names.map((name) => timingOf(computeTimings(profile), name).maxMs);
    assert.deepEqual([...worstMs, toleratedOutageMs(profile)], expected);
  }
});

test("a profile also restores the leader check's attempts and timeout", () => {
  const leaderCheck = { intervalMs: 45_000, attempts: 3, timeoutMs: 30_000, backoffMs: 1000 };
  assert.deepEqual(suggestProfile({ ...unguarded, ttlSeconds: 180, leaderCheck }).changes, [
    "--healthcheck.leader.attempts=1",
    "--healthcheck.leader.timeout=5s",
  ]);
});

test("values are calculated only if the profile misses the target, even with a faster probe", () => {
  for (const [settings, target, ttlSeconds, periodMs, isCalculated] of [
    [{ ...unguarded, ttlSeconds: 30 }, {}, 180, 10_000, false],
    [unguarded, { maxOverlapMs: 130_000 }, 180, 10_000, false],
    [unguarded, { maxOverlapMs: 50_000 }, 274, 10_000, true],
    [unguarded, { maxOutageMs: 200_000 }, 90, 10_000, false],
    [guarded, { maxOutageMs: 70_000 }, 45, 10_000, false],
    [applyProfile(guarded), { maxOutageMs: 57_000 }, 45, 1000, false],
    [guarded, { maxOutageMs: 52_000 }, 32, 10_000, true],
  ] as const) {
    const { settings: after, remarks } = suggestSettings(settings, target);
    assert.deepEqual(
      [after.ttlSeconds, after.probe.periodMs, remarks.join().includes("calculated")],
      [ttlSeconds, periodMs, isCalculated],
    );
  }
});
