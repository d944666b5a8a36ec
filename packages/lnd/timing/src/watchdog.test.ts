import assert from "node:assert/strict";
import { test } from "node:test";
import {
  allowsHandover,
  assumesFence,
  getWatchdogSchedule,
  handoverRule,
  hasHandover,
} from "./watchdog.ts";

test("the watchdog's margin grows by a second for every 30 s of TTL, and it polls twice within it", () => {
  for (const [ttlSeconds, marginMs, intervalMs] of [
    [10, 2000, 1000],
    [29, 2000, 1000],
    [45, 3000, 1000],
    [60, 4000, 2000],
    [180, 8000, 4000],
  ] as const)
    assert.deepEqual(getWatchdogSchedule(ttlSeconds), { marginMs, intervalMs });
});

test("the handover needs both the watchdog and the fence", () => {
  assert.equal(allowsHandover({ watchdog: true, fence: true }), true);
  for (const safeguards of [{}, { watchdog: true }, { watchdog: false, fence: true }])
    assert.equal(allowsHandover(safeguards), false);
});

test("turning on the safeguards that the handover's rule lists allows the handover", () => {
  assert.equal(allowsHandover(handoverRule.needs), true);
});

test("the times assume the fence, and allow for the handover, only with the watchdog on Postgres", () => {
  for (const [settings, expected] of [
    [{ database: "postgres", watchdog: true, handover: true }, [true, true]],
    [{ database: "postgres", watchdog: true }, [true, false]],
    [{ database: "postgres", handover: true }, [false, false]],
    [{ database: "etcd", watchdog: true, handover: true }, [false, false]],
  ] as const)
    assert.deepEqual([assumesFence(settings), hasHandover(settings)], expected);
});
