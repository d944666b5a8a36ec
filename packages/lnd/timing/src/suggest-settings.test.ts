import assert from "node:assert/strict";
import { test } from "node:test";
import { suggestSettings } from "./suggest-settings.ts";
import {
  defaultProbe,
  defaultTakeover,
  type LeaderCheck,
  type TimingSettings,
} from "./timing-settings.ts";

/** Returns lnd's default settings, with these changes to the leader check. */
const withCheck = (changes: Partial<LeaderCheck> = {}): TimingSettings => ({
  ttlSeconds: 90,
  leaderCheck: { intervalMs: 60_000, attempts: 1, timeoutMs: 5000, backoffMs: 5000, ...changes },
  probe: defaultProbe,
  takeover: defaultTakeover,
});

test("a tighter outage target shortens the check's interval first, then its attempts, and its timeout last", () => {
  // The columns are the current check, the target in seconds, and the suggested TTL and check.
  for (const [current, outageSeconds, ttlSeconds, intervalMs, attempts, timeoutMs] of [
    [{ intervalMs: 120_000 }, 102, 85, 60_000, 1, 5000],
    [{}, 62, 45, 30_000, 1, 5000],
    [{}, 16, 8, 1000, 1, 5000],
    [{}, 15, 7, 3000, 1, 2000],
    [{}, 12, 4, 1000, 1, 2000],
    [{}, 11, 3, 1000, 1, 1000],
    [{ attempts: 3 }, 42, 34, 2000, 3, 5000],
    [{ attempts: 3 }, 22, 14, 5000, 1, 5000],
    [{ attempts: 3 }, 14, 6, 2000, 1, 2000],
  ] as const) {
    const { settings } = suggestSettings(withCheck(current), { maxOutageMs: outageSeconds * 1000 });
    assert.deepEqual(
      [settings.ttlSeconds, settings.leaderCheck],
      [ttlSeconds, { intervalMs, attempts, timeoutMs, backoffMs: 5000 }],
      `${outageSeconds} s from ${JSON.stringify(current)}`,
    );
  }
});

test("settings that already meet the target get no changes and no remarks", () => {
  const settings = withCheck();
  for (const target of [{}, { maxOutageMs: 120_000 }, { maxOverlapMs: 210_000 }]) {
    const expected = { settings, isMet: true, changes: [], remarks: [] };
    assert.deepEqual(suggestSettings(settings, target), expected);
  }
});
