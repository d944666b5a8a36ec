import assert from "node:assert/strict";
import { test } from "node:test";
import {
  electionOptions,
  explainTimingProblem,
  findBadCheck,
  noticeMs,
  noticesInTime,
  parseElectionOptions,
} from "./election-settings.ts";
import { leaderDefaults } from "./leader-defaults.ts";
import type { LeaderCheck } from "./timing-settings.ts";

const withCheck = (check: Partial<LeaderCheck>, ttlSeconds = 90) => ({
  ttlSeconds,
  leaderCheck: { ...leaderDefaults.leaderCheck, ...check },
});

test("a leader notices a partition in time if it does so before its lease expires", () => {
  for (const [settings, ms, isInTime] of [
    [leaderDefaults, 65_000, true],
    [withCheck({}, 66), 65_000, true],
    [withCheck({}, 65), 65_000, false],
    [withCheck({ attempts: 4 }), 95_000, false],
    [withCheck({ attempts: 0 }), Infinity, false],
    [{ ...withCheck({}, 30), watchdog: true }, 27_000, true],
    [{ ...leaderDefaults, watchdog: true }, 65_000, true],
    [{ ...withCheck({}, 30), watchdog: false }, 65_000, false],
  ] as const)
    assert.deepEqual([noticeMs(settings), noticesInTime(settings)], [ms, isInTime]);
});

test("a setting with which no leader can stay up is named, but not its nearest usable value", () => {
  for (const [settings, option] of [
    [{ ...withCheck({}, 9), watchdog: true }, "cluster.leader-session-ttl"],
    [{ ...withCheck({}, 10), watchdog: true }, undefined],
    [withCheck({}, 9), undefined],
    [withCheck({ intervalMs: 0 }), "healthcheck.leader.interval"],
    [withCheck({ intervalMs: 1 }), undefined],
    [withCheck({ timeoutMs: 9 }), "healthcheck.leader.timeout"],
    [withCheck({ timeoutMs: 10 }), undefined],
    [withCheck({ timeoutMs: 0, attempts: 0 }), undefined],
    [{ ...withCheck({ timeoutMs: 59 }), etcdLatencyMs: 50 }, "healthcheck.leader.timeout"],
    [{ ...withCheck({ timeoutMs: 60 }), etcdLatencyMs: 50 }, undefined],
  ] as const)
    assert.equal(findBadCheck(settings)?.option, option, JSON.stringify(settings));
});

test("a problem is explained with its numbers, and an unusable setting comes first", () => {
  assert.equal(explainTimingProblem(leaderDefaults), undefined);
  for (const [settings, text] of [
    [
      withCheck({}, 30),
      /after 30 s, but a leader may need 65 s \(interval 60 s \+ timeout 5 s × 1\) to/,
    ],
    [
      withCheck({ attempts: 2 }, 30),
      /75 s \(interval 60 s \+ timeout 5 s × 2 \+ backoff 5 s × 1\)/,
    ],
    [withCheck({ attempts: 0 }), /^without attempts a leader never checks/],
    [
      { ...withCheck({ timeoutMs: 1 }, 30), etcdLatencyMs: 50 },
      /^healthcheck.leader.timeout must be at least 60ms/,
    ],
  ] as const)
    assert.match(explainTimingProblem(settings) ?? "", text);
});

test("settings convert to lnd's options and back, but not if an option is missing or invalid", () => {
  const settings = withCheck({ attempts: 2, timeoutMs: 1500, backoffMs: 3000 }, 45);
  const options = electionOptions(settings);
  assert.deepEqual(Object.values(options), ["45", "60s", "2", "1.5s", "3s"]);
  assert.deepEqual(parseElectionOptions(options), settings);
  for (const name of Object.keys(options)) {
    const others = Object.entries(options).filter(([other]) => other !== name);
    assert.equal(parseElectionOptions(Object.fromEntries(others)), undefined, name);
    assert.equal(parseElectionOptions({ ...options, [name]: "soon" }), undefined, name);
  }
});

test("a TTL of 0 or less means the etcd client's default of 60 s", () => {
  const readTtl = (ttl: string) =>
    parseElectionOptions({ ...electionOptions(leaderDefaults), "cluster.leader-session-ttl": ttl })
      ?.ttlSeconds;
  assert.deepEqual(["-1", "0", "1"].map(readTtl), [60, 60, 1]);
});
