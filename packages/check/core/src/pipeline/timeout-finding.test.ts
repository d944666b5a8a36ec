import assert from "node:assert/strict";
import { test } from "node:test";
import {
  kubernetesTimings,
  type Probe,
  type ProbeRole,
  type ProbeRun,
  type TruthTable,
} from "@leaderlab/check-model";
import { listDurations, timeoutFinding } from "./timeout-finding.ts";

const probe = (role: ProbeRole = "readiness"): Probe => ({
  name: "the probe",
  role,
  action: { kind: "exec", command: ["lncli", "state"] },
  timings: { ...kubernetesTimings, timeoutMs: 1000 },
});

test("a probe whose 99th percentile is above its timeout is reported", () => {
  const quick = Array.from({ length: 100 }, (_, index) => index * 10);
  assert.equal(timeoutFinding(probe(), quick), undefined);
  assert.equal(timeoutFinding(probe(), [...quick, 5000]), undefined);
  const finding = timeoutFinding(probe(), [...quick, 1500, 5000]);
  assert.equal(finding?.rule, "PROBE009");
  assert.match(finding?.message ?? "", /102 runs took 1500 ms, but the timeout is 1000 ms/);
});

test("of a few runs the slowest counts, and of too few nothing", () => {
  assert.equal(timeoutFinding(probe(), [1, 2, 3, 4, 1001])?.rule, "PROBE009");
  assert.equal(timeoutFinding(probe(), [1001, 1001, 1001, 1001]), undefined);
});

test("a waiter has no timeout", () => {
  assert.equal(timeoutFinding(probe("waiter"), [9000, 9000, 9000, 9000, 9000]), undefined);
});

test("durations come from runs against nodes that respond at once", () => {
  const run = (durationMs: number): ProbeRun => {
    return { variant: "", outcome: "success", exitCode: 0, durationMs, output: "" };
  };
  const row = { verdict: "yes", expected: "yes" } as const;
  const table: TruthTable = {
    probe: "the probe",
    role: "readiness",
    rows: [
      { ...row, state: "LOCKED", runs: [run(1), run(2)] },
      { ...row, state: "slow", runs: [run(1000)] },
      { ...row, state: "hanging", runs: [run(1000)] },
    ],
  };
  assert.deepEqual(listDurations(table), [1, 2]);
});
