import assert from "node:assert/strict";
import { test } from "node:test";
import { computeTimings, seconds, type TimingName, timingOf } from "./compute-timings.ts";
import {
  defaultTakeover,
  planTakeover,
  type TimingSettings,
  takeoverUpTo,
} from "./timing-settings.ts";

/** No two values are alike, so a formula that uses the wrong one gets another result. */
const onEtcd: TimingSettings = {
  ttlSeconds: 30,
  leaderCheck: { intervalMs: 10_000, attempts: 3, timeoutMs: 2000, backoffMs: 1000 },
  probe: { periodMs: 5000, timeoutMs: 2000, failureThreshold: 2, successThreshold: 2 },
  takeover: { minMs: 1000, maxMs: 2000 },
  etcdLatencyMs: 100,
};
const onPostgres: TimingSettings = { ...onEtcd, database: "postgres" };
const withWatchdog: TimingSettings = { ...onPostgres, watchdog: true };
const withHandover: TimingSettings = {
  ...withWatchdog,
  handover: true,
  leaderCheck: { ...onEtcd.leaderCheck, timeoutMs: 3_600_000 },
};
const columns = { onEtcd, onPostgres, withWatchdog, withHandover };

/** The best and worst case in milliseconds, for each of `columns`. */
// biome-ignore format: a table
const expected: Record<TimingName, readonly (readonly [number, number])[]> = {
  leaseEnd:         [[19_500, 30_550], [19_500, 30_550], [19_500, 30_550], [19_500, 30_550]],
  outageAfterStop:  [[54_500, 291_150], [1150, 32_750],   [1150, 32_750],   [1150, 3000]],
  outageAfterCrash: [[74_000, 291_150], [20_650, 32_750], [20_650, 35_750], [20_650, 35_750]],
  outageSeen:       [[74_000, 303_150], [20_650, 44_750], [20_650, 47_750], [20_650, 47_750]],
  detectDeposed:    [[2000, 12_300],   [2000, 12_300],   [0, 600],         [0, 600]],
  detectCut:        [[7900, 18_000],   [7900, 18_000],   [7900, 18_000],   [14_194, 27_000]],
  detectProbe:      [[5000, 12_000],   [5000, 12_000],   [5000, 12_000],   [5000, 12_000]],
  overlapPaused:    [[0, 4300],        [0, 12_600],      [0, 500],         [0, 500]],
  overlapCut:       [[0, 144_100],     [0, 2450],        [0, 0],           [0, 0]],
  overlapSeen:      [[0, 156_100],     [0, 24_600],      [0, 12_500],      [0, 12_500]],
};

for (const [column, [name, settings]] of Object.entries(columns).entries()) {
  test(`every best and worst case is as in the table: ${name}`, () => {
    assert.deepEqual(
      computeTimings(settings).map(({ name, minMs, maxMs }) => [name, [minMs, maxMs]]),
      Object.entries(expected).map(([name, row]) => [name, row[column]]),
    );
  });
}

test("a formula shows each of its terms, and leaves out those that are zero", () => {
  const nearby = {
    ...onEtcd,
    etcdLatencyMs: 0,
    leaderCheck: { ...onEtcd.leaderCheck, attempts: 1 },
  };
  const unchecked = { ...onEtcd, leaderCheck: { ...onEtcd.leaderCheck, attempts: 0 } };
  const lease = "TTL 30 s + etcd's expiry tick 0.5 s";
  const transit = "a keep-alive in transit 0.05 s";
  for (const [settings, name, formula] of [
    [nearby, "outageAfterCrash", `${lease} + takeover 2 s`],
    [
      withWatchdog,
      "outageAfterCrash",
      `${lease} + ${transit} + the fence's wait 3 s + takeover 2.2 s`,
    ],
    [withHandover, "outageAfterStop", "the watchdog revokes the lease 0.8 s + takeover 2.2 s"],
    [nearby, "detectDeposed", "check interval 10 s"],
    [onEtcd, "detectDeposed", "check interval 10 s + 2 × backoff 1 s + 3 × round trip 0.1 s"],
    [unchecked, "detectDeposed", "0 attempts: the leader never checks"],
    [{ ...nearby, watchdog: true }, "detectDeposed", "the time to exit after resigning 0.5 s"],
    [withWatchdog, "detectDeposed", "the time to exit after resigning 0.5 s + round trip 0.1 s"],
    [withWatchdog, "detectCut", "check interval 10 s + 3 × timeout 2 s + 2 × backoff 1 s"],
    [withHandover, "detectCut", "TTL 30 s minus the watchdog's margin 3 s"],
  ] as const)
    assert.equal(timingOf(computeTimings(settings), name).formula, formula);
  const getFormula = (settings: TimingSettings, name: TimingName) =>
    timingOf(computeTimings(settings), name).formula;
  assert.match(getFormula(onEtcd, "outageAfterStop"), /^stop 1\.8 s \+ takeover 260\.6 s if/);
  assert.match(getFormula(onEtcd, "overlapCut"), /its shutdown 200 s, .* at least 74 s/);
  assert.match(getFormula(onPostgres, "overlapCut"), /its shutdown 5 s, .* at least 20\.65 s/);
});

test("only with the handover does a crash of lnd differ from the loss of its machine", () => {
  const listTitles = (settings: TimingSettings) =>
    computeTimings(settings)
      .map(({ title }) => title)
      .join("\n");
  assert.doesNotMatch(listTitles(withWatchdog), /machine/);
  assert.doesNotMatch(listTitles({ ...withHandover, database: "etcd" }), /machine/);
  assert.equal(listTitles(withHandover).match(/machine/g)?.length, 3);
  assert.match(listTitles(onEtcd), /^two leaders after a pause, or after an etcd outage$/m);
  assert.match(listTitles(withWatchdog), /^two leaders after a pause$/m);
});

test("a takeover is 0.5 s of work before 0.22 and 2.6 s since, and the rest is key derivation", () => {
  assert.deepEqual(defaultTakeover, { minMs: 2900, maxMs: 5000 });
  assert.deepEqual(takeoverUpTo(20_000), { minMs: 2900, maxMs: 20_000 });
  assert.deepEqual(takeoverUpTo(100), { minMs: 100, maxMs: 100 });
  const nearby = { takeover: defaultTakeover };
  for (const [settings, end, expected] of [
    [nearby, "minMs", { kdfMs: 350 }],
    [nearby, "maxMs", { kdfMs: 2400 }],
    [{ ...nearby, etcdLatencyMs: 20 }, "minMs", { kdfMs: 2400, lndVersion: "0.21" }],
    [{ ...nearby, etcdLatencyMs: 20 }, "maxMs", { kdfMs: 2400 }],
    [onEtcd, "maxMs", { kdfMs: 1400, lndVersion: "0.21" }],
    [{ takeover: takeoverUpTo(100) }, "maxMs", { kdfMs: 0, lndVersion: "0.21" }],
  ] as const)
    assert.deepEqual(planTakeover(settings, end), expected);
});

test("durations are printed in seconds, and an endless one as forever", () => {
  assert.deepEqual([90_000, 1234.4, Infinity].map(seconds), ["90 s", "1.234 s", "forever"]);
});
