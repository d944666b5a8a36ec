import assert from "node:assert/strict";
import { test } from "node:test";
import { defaultProbe, defaultTakeover, leaderDefaults } from "@leaderlab/lnd-timing";
import { canSimulate, searchTimings } from "./simulate-timings.ts";

const checkedEvery = (intervalMs: number, attempts = 1) => ({
  ...leaderDefaults,
  leaderCheck: { ...leaderDefaults.leaderCheck, intervalMs, attempts },
  probe: defaultProbe,
  takeover: defaultTakeover,
});

test("a leader that checks every millisecond is calculated, but not simulated", async () => {
  const simulated = await searchTimings(checkedEvery(1), { seeds: 1 });
  assert.deepEqual(simulated, { seeds: 0, distributions: [], worst: {} });
  assert.ok(canSimulate(checkedEvery(20), "leaseEnd"));
  assert.ok(canSimulate(checkedEvery(1, 0), "leaseEnd"), "without attempts there are no checks");
});
