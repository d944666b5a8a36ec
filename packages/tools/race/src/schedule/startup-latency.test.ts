import assert from "node:assert/strict";
import { test } from "node:test";
import { createSimulatedHarness } from "../testing/simulated-harness.ts";

/** Creates copies whose requests time out for as long as their links have latency. */
function withShortTimeouts() {
  const harness = createSimulatedHarness();
  for (const copy of harness.copies)
    Object.assign(copy, { slowDown: () => copy.delay("toServer") });
  return harness;
}

test("latency does not starve a program whose timeouts are shorter, or make it fail", async () => {
  const { verdict, moments, evidence, faults } = await withShortTimeouts().race();
  assert.deepEqual([verdict, moments, evidence.missing], ["pass", [], []]);
  assert.equal(faults[0]?.toMs, 4100);
  const plan = [{ kind: "slow", afterMs: 1000, lastsMs: 20_000 }] as const;
  assert.deepEqual((await withShortTimeouts().race({ plan })).moments, []);
});

test("most of a short start timeout is left for an election without latency", async () => {
  const { faults } = await withShortTimeouts().race({ startTimeoutMs: 3000 });
  assert.equal(faults[0]?.toMs, 1100);
});

test("a program that is slow to connect still holds its first election with latency", async () => {
  const { faults } = await createSimulatedHarness({ connectsAfterMs: 10_000 }).race();
  assert.equal(faults[0]?.toMs, 11_000);
});

test("a leader that loses its first term to the latency is not taken for a periodic job", async () => {
  const harness = createSimulatedHarness({ connectsAfterMs: 3500 });
  harness.record.add("a", { kind: "begins" }, 0);
  harness.record.add("a", { kind: "rests" }, 0);
  assert.equal((await harness.race({ kinds: ["kill"] })).longestGapMs, 8000);
});
