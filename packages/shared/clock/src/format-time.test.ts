import assert from "node:assert/strict";
import { test } from "node:test";
import { formatDateTime, formatTimeOfDay } from "./format-time.ts";
import { createHostClock } from "./host-clock.ts";
import { createRealClock } from "./real-clock.ts";
import { createScaledClock } from "./scaled-clock.ts";
import { createVirtualClock } from "./virtual-clock.ts";

test("real time is local, and virtual time is the same in every time zone", (t) => {
  const { TZ } = process.env;
  t.after(() => {
    if (TZ === undefined) delete process.env["TZ"];
    else process.env["TZ"] = TZ;
  });
  process.env["TZ"] = "America/St_Johns";
  const unixMs = Date.UTC(2026, 0, 1, 0, 5, 3, 7);
  for (const [base, expected] of [
    [createRealClock(), "2025-12-31 20:35:03.007"],
    [createVirtualClock(), "2026-01-01 00:05:03.007"],
  ] as const) {
    for (const clock of [base, createHostClock(createScaledClock(base))]) {
      assert.equal(formatDateTime(unixMs, clock), expected);
      assert.equal(formatTimeOfDay(unixMs, clock), expected.slice(11));
    }
  }
});
