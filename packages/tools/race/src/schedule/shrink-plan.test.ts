import assert from "node:assert/strict";
import { test } from "node:test";
import type { PlannedFault, RaceFaultKind } from "../model/race-fault.ts";
import { createSimulatedHarness } from "../testing/simulated-harness.ts";
import { getControlDuration, shrinkPlan } from "./shrink-plan.ts";

/** Shrinks a race whose last fault came after the violation. A rerun fails if it has all of `needed`. */
async function shrink(kinds: readonly RaceFaultKind[], needed: readonly RaceFaultKind[]) {
  const plan = [...kinds, "outage" as const].map(
    (kind): PlannedFault => ({
      kind,
      afterMs: 0,
      lastsMs: 0,
      ...(kind === "slow" && { isAtStart: true }),
    }),
  );
  const faults = plan.map(({ kind }, index) => ({
    kind,
    target: undefined,
    fromMs: index + 1,
    toMs: undefined,
  }));
  const moments = [{ kind: "two", copies: ["a", "b"], fromMs: kinds.length, toMs: 99 } as const];
  const attempts: string[] = [];
  const smallest = await shrinkPlan({ moments, faults, plan }, async (candidate) => {
    const tried = candidate.map(({ kind }) => kind);
    attempts.push(tried.join("+") || "none");
    return needed.every((kind) => tried.includes(kind));
  });
  return [smallest.plan.map(({ kind }) => kind).join("+"), smallest.isTried, attempts.join(" ")];
}

test("a plan is called sufficient only if the violation was seen with it", async () => {
  assert.deepEqual(await shrink([], []), ["", true, ""]);
  assert.deepEqual(await shrink(["slow"], []), ["", true, "none"]);
  assert.deepEqual(await shrink(["slow"], ["slow"]), ["slow", true, "none slow"]);
  assert.deepEqual(await shrink(["slow"], ["kill"]), ["slow", false, "none slow"]);
  assert.deepEqual(await shrink(["slow", "cut"], ["cut"]), ["cut", true, "cut none"]);
  assert.deepEqual(await shrink(["slow", "cut"], []), ["", true, "cut none"]);
  assert.deepEqual(await shrink(["slow", "cut"], ["kill"]), [
    "slow+cut",
    false,
    "cut slow slow+cut",
  ]);
  assert.deepEqual(await shrink(["slow", "cut", "kill"], ["slow", "kill"]), [
    "slow+kill",
    true,
    "kill slow cut slow+cut slow+kill none",
  ]);
});

test("a race without a violation cannot be shrunk", async () => {
  await assert.rejects(
    shrinkPlan({ moments: [], faults: [], plan: [] }, async () => true),
    RangeError,
  );
});

test("a rerun without faults outlasts the violation that it looks for", async () => {
  const overlap = { kind: "two", copies: ["a", "b"], fromMs: 12_000, toMs: 13_000 } as const;
  const moments = [overlap, { ...overlap, kind: "none" } as const];
  const failed = { moments, ttlMs: 3000, longestGapMs: 8000 };
  const durationMs = getControlDuration(failed, "two");
  assert.deepEqual([durationMs, getControlDuration(failed, "none")], [14_000, 22_000]);
  const { ranMs } = await createSimulatedHarness().race({ plan: [], durationMs });
  assert.equal(ranMs, 14_100);
});
