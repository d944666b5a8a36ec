import assert from "node:assert/strict";
import { test } from "node:test";
import { computeTimings, keepAliveMs, timingOf } from "./compute-timings.ts";
import { suggestSettings, worstCaseOf } from "./suggest-settings.ts";
import { defaultProbe, defaultTakeover, type TimingSettings } from "./timing-settings.ts";

const lndDefaults: TimingSettings = {
  ttlSeconds: 90,
  leaderCheck: { intervalMs: 60_000, attempts: 1, timeoutMs: 5000, backoffMs: 5000 },
  probe: defaultProbe,
  takeover: defaultTakeover,
};
const timing = (settings: TimingSettings, name: Parameters<typeof timingOf>[1]) => {
  const { minMs, maxMs } = timingOf(computeTimings(settings), name);
  return [minMs, maxMs];
};

test("keep-alives are sent at a third of the TTL, rounded up to half a second", () => {
  for (const [ttlSeconds, ms] of [
    [90, 30_000],
    [5, 2000],
    [3, 1000],
    [1, 1000],
  ] as const) {
    assert.equal(keepAliveMs({ ttlSeconds }), ms);
  }
});

test("with lnd's defaults a crash costs 63 to 96 s, and a partition up to 202 s of split brain", () => {
  assert.deepEqual(timing(lndDefaults, "leaseEnd"), [60_000, 90_500]);
  assert.deepEqual(timing(lndDefaults, "outageAfterCrash"), [62_900, 95_500]);
  assert.deepEqual(timing(lndDefaults, "detectCut"), [5000, 65_000]);
  assert.deepEqual(timing(lndDefaults, "detectDeposed"), [0, 60_000]);
  assert.deepEqual(timing(lndDefaults, "overlapCut"), [0, 202_200]);
});

test("a distant etcd lengthens a takeover as it does on a real lnd: 32 s at 50 ms, 118 s at 200 ms", () => {
  for (const [etcdLatencyMs, realMs] of [
    [50, 32_000],
    [200, 118_000],
  ] as const) {
    const [takeoverMs = 0] = timing({ ...lndDefaults, etcdLatencyMs }, "outageAfterStop");
    assert.ok(Math.abs(takeoverMs - realMs) < 0.1 * realMs, `${takeoverMs} ms`);
  }
});

test("measurements on a real lnd are within the formula", () => {
  const measured: TimingSettings = {
    ...lndDefaults,
    ttlSeconds: 5,
    // These were measured on a build for integration tests, which derives keys at once.
    takeover: { minMs: 200, maxMs: 2000 },
    leaderCheck: { ...lndDefaults.leaderCheck, intervalMs: 10_000 },
  };
  for (const [name, ms] of [
    ["leaseEnd", 4240],
    ["leaseEnd", 5100],
    ["outageAfterCrash", 4915],
    ["outageAfterCrash", 3943],
    ["detectCut", 9400],
    ["overlapCut", 44_500 - 3700],
  ] as const) {
    const [least = 0, most = 0] = timing(measured, name);
    assert.ok(least <= ms && ms <= most, `${name}: ${ms} is not from ${least} to ${most}`);
  }
});

test("without attempts a deposed leader never notices", () => {
  const blind = { ...lndDefaults, leaderCheck: { ...lndDefaults.leaderCheck, attempts: 0 } };
  assert.deepEqual(timing(blind, "overlapCut"), [0, Number.POSITIVE_INFINITY]);
});

test("a suggestion meets its target, and changes nothing unnecessarily", () => {
  const outage = suggestSettings(lndDefaults, { maxOutageMs: 42_000 });
  assert.equal(outage.isMet, true);
  assert.ok(worstCaseOf(outage.settings).outageMs <= 42_000);
  const changes = ["--cluster.leader-session-ttl=25", "--healthcheck.leader.interval=15s"];
  assert.deepEqual(outage.changes, changes);
  const both = suggestSettings(lndDefaults, { maxOutageMs: 330_000, maxOverlapMs: 10_000 });
  assert.equal(both.isMet, true);
  assert.ok(worstCaseOf(both.settings).overlapMs <= 10_000);
  assert.deepEqual(suggestSettings(lndDefaults, { maxOutageMs: 200_000 }).changes, []);
});

test("a suggestion says how much split brain remains, unless the target limits it", () => {
  const conflicting = { ...lndDefaults, ttlSeconds: 30 };
  const { changes, remarks } = suggestSettings(conflicting, {});
  assert.deepEqual(changes, [
    "--cluster.leader-session-ttl=180",
    "--healthcheck.leader.interval=45s",
  ]);
  assert.match(remarks.join(), /without the watchdog, .* split brain of 127\.2 s/);
  const limited = suggestSettings(conflicting, { maxOverlapMs: 15_000 });
  assert.doesNotMatch(limited.remarks.join(), /still allow/);
});

test("an impossible target is refused with the reason, and with what is possible instead", () => {
  for (const [target, reason] of [
    [{ maxOutageMs: 3000 }, /the shortest that settings can ensure is ([\d.]+) s, because etcd/],
    [
      { maxOverlapMs: 500 },
      /the shortest that settings can ensure is ([\d.]+) s, because a leader/,
    ],
    [{ maxOutageMs: 12_000, maxOverlapMs: 2000 }, /contradicts .* Allow an outage of ([\d.]+) s/],
  ] as const) {
    const { isMet, changes, remarks } = suggestSettings(lndDefaults, target);
    assert.deepEqual([isMet, changes], [false, []]);
    const possibleMs = Number(reason.exec(remarks[0] ?? "")?.[1]) * 1000;
    const [first] = Object.keys(target);
    const allowed = { ...target, [first ?? ""]: possibleMs };
    assert.equal(suggestSettings(lndDefaults, allowed).isMet, true, remarks[0]);
  }
});

test("a partition's bound allows for the split brain that real lnd had with a TTL of 180 s", () => {
  const leaderCheck = { ...lndDefaults.leaderCheck, intervalMs: 45_000 };
  const tested = { ...lndDefaults, ttlSeconds: 180, leaderCheck };
  for (const [changes, maxMs] of [
    [{}, 127_200],
    [{ shutdownMs: 300_000 }, 227_200],
    // The user's own measurement replaces ours.
    [{ shutdownMs: 100_000 }, 27_200],
    // Real lnd exited after 5 s while it could reach its Postgres.
    [{ database: "postgres" }, 0],
    [{ watchdog: true }, 0],
  ] as const)
    assert.deepEqual(timing({ ...tested, ...changes }, "overlapCut"), [0, maxMs]);
});

test("no shutdown is shorter than that of a node without channels", () => {
  assert.deepEqual(timing({ ...lndDefaults, shutdownMs: 1000 }, "overlapCut"), [0, 67_200]);
});
