import assert from "node:assert/strict";
import { test } from "node:test";
import {
  type DeploymentControl,
  type KubernetesVersion,
  kubernetesTimings,
  kubernetesVersion,
  type PlannedBudget,
  type PlannedWorkload,
  type ProbeRun,
  resolvePodCount,
  type StatefulSetControl,
  type StateVerdict,
} from "@leaderlab/check-model";
import { assertRows } from "@leaderlab/check-model/testing";
import { createSeededRandom } from "@leaderlab/clock";
import { ContainerHealth } from "../services/container-health.ts";
import { ReplicaSets } from "./deployment.ts";
import { mayEvict } from "./disruption-budget.ts";
import { listEndpoints } from "./endpoints.ts";
import { isAvailable, type Pod, type PodChanges } from "./pod.ts";
import { RunRecord } from "./run-record.ts";
import { sampleProbeResult } from "./sample-probe-result.ts";
import { syncStatefulSet } from "./stateful-set.ts";

/** Pods by ordinal, such as `1+ 2- . 1x`: the revision, then ready, not ready or terminating; `.` is missing. */
const podsIn = (text: string) =>
  text.split(" ").flatMap(([revision, state], ordinal) => {
    const readySinceMs = state === "-" ? undefined : 0;
    const pod = { owner: 0, ordinal, revision: Number(revision), createdMs: ordinal, readySinceMs };
    return state === undefined ? [] : ({ ...pod, isTerminating: state === "x" } as Pod);
  });

/** `+ORDINAL@REVISION` for each new pod, `-ORDINAL` for each deleted one. */
const changesIn = ({ create, remove }: PodChanges) =>
  [
    ...create.map(({ ordinal, revision }) => `+${ordinal}@${revision}`),
    ...remove.map(({ ordinal }) => `-${ordinal}`),
  ].join(" ");
const three = { replicas: 3, minReadyMs: 0, graceMs: 0, containers: [] };
const now = { revision: 2, nowMs: 10, version: "one by one" } as const;

const set =
  (given: Partial<StatefulSetControl>, version: KubernetesVersion = "one by one") =>
  (pods: string) => {
    const usual = { kind: "StatefulSet", isParallel: false, update: "RollingUpdate" } as const;
    const control = { ...usual, partition: 0, maxUnavailable: 1, ...given };
    return changesIn(
      syncStatefulSet({ ...now, version, pods: podsIn(pods), workload: { ...three, control } }),
    );
  };

test("a StatefulSet creates pods from the first ordinal, and replaces them from the last", async () => {
  await assertRows(set({}), [
    [". . .", "+0@2"],
    ["2- . .", ""],
    ["1+ 1+ 1+", "-2"],
    ["1+ 1+ 2+", "-1"],
    ["1- 1+ 2+", ""],
    ["2+ 2+ 2+", ""],
  ]);
  await assertRows(set({ isParallel: true, partition: 1 }), [
    [". . 1+", "+0@1 +1@2"],
    ["1+ . 1+", "+1@2"],
    ["1- 1- 2+", "-1"],
    ["1+ 1+ 2-", ""],
    ["1+ 1+ 1x", ""],
    ["1+ 2+ 2+", ""],
  ]);
  assert.equal(set({ update: "OnDelete" })("1+ 1+ 1+"), "");
  await assertRows(set({ update: "Recreate", partition: 1 }), [
    ["1+ 1- 1x", "-1"],
    ["1+ 1+ .", "-1"],
    ["1+ . .", "+1@2"],
  ]);
});

test("newer versions replace pods within maxUnavailable, and from 1.37 on unready ones first", async () => {
  const two = { isParallel: true, maxUnavailable: "34%" } as const;
  await assertRows(set(two, "within a budget"), [
    ["1+ 1+ 1+", "-2 -1"],
    ["1+ 1+ 1x", "-1"],
    ["1- 1- 1-", ""],
  ]);
  await assertRows(set(two, "unready first"), [
    ["1- 1+ 1+", "-0 -2"],
    ["1- 1- 1+", "-1 -0"],
  ]);
  assert.equal(set({ maxUnavailable: 0 }, "unready first")("1+ 1+ 1+"), "-2");
  await assertRows(kubernetesVersion, [
    ["1.35.3", "within a budget"],
    ["v1.35.4-gke.1", "one by one"],
    ["1.36", "one by one"],
    ["1.37", "unready first"],
    ["2.0", undefined],
  ]);
  assert.deepEqual(
    [
      resolvePodCount("50%", 3, "up"),
      resolvePodCount("50%", 3, "down"),
      resolvePodCount("100%", 3, "down"),
    ],
    [2, 1, 3],
  );
});

test("a Deployment surges first, and removes old pods while enough stay available", async () => {
  const deployment = (given: Partial<DeploymentControl>) => (text: string) => {
    const control = {
      kind: "Deployment",
      update: "RollingUpdate",
      maxSurge: 1,
      maxUnavailable: 0,
      ...given,
    } as const;
    const pods = podsIn(text);
    const sizeOf = (revision: number) =>
      pods.filter((pod) => pod.revision === revision && !pod.isTerminating).length;
    const sets = new ReplicaSets([1, 2].map((revision) => [revision, sizeOf(revision)] as const));
    return changesIn(sets.sync({ ...now, pods, workload: { ...three, control } }));
  };
  await assertRows(deployment({}), [
    [".", "+0@2 +1@2 +2@2"],
    ["1+ 1+ 1+", "+3@2"],
    ["1+ 1+ 1+ 2-", ""],
    ["1+ 1+ 1+ 2+", "-2"],
    ["1- 1+ 1+ 2+", "-0"],
    ["1- 1- 1+ 2+", "-0"],
    ["2+ 2+ 2+", ""],
  ]);
  await assertRows(deployment({ maxSurge: 0, maxUnavailable: 2 }), [
    ["1+ 1+ 1+", "-2 -1"],
    ["1+ 1+ 1-", "-2 -1"],
    ["1+ 2- 2-", ""],
  ]);
  assert.equal(deployment({ maxSurge: 0 })("1+ 1+ 1+"), "-2", "with both at 0, one may be missing");
  await assertRows(deployment({ update: "Recreate" }), [
    ["1+ 1-", "-1 -0"],
    ["1x", ""],
    [".", "+0@2 +1@2 +2@2"],
  ]);
});

test("a disruption budget lets a pod go while more are ready than it needs", () => {
  const evictable = (text: string, ...given: readonly Partial<PlannedBudget>[]) => {
    const pods = podsIn(text);
    const budgets = given.map((one) => ({ workloads: [0], evictsUnready: false, ...one }));
    const workloads = [three as unknown as PlannedWorkload];
    return pods
      .filter((pod) => mayEvict(pod, { budgets, workloads }, pods))
      .map(({ ordinal }) => ordinal)
      .join("");
  };
  assert.equal(evictable("1+ 1- 1-", { workloads: [1] }), "012");
  assert.equal(evictable("1+ 1+ 1+", {}, {}), "");
  assert.equal(evictable("1+ 1+ 1-", {}), "012");
  assert.equal(evictable("1+ 1- 1-", {}), "12");
  assert.equal(evictable("1+ 1- 1-", { minAvailable: "50%" }), "");
  assert.equal(evictable("1+ 1- 1-", { maxUnavailable: 1, evictsUnready: true }), "12");
  assert.equal(evictable("1+ 1- 1-", { maxUnavailable: 9 }), "012");
  assert.equal(evictable("1- 1- 1-", { minAvailable: 0 }), "");
});

test("a Service routes to ready pods, and a pod is available once it has been ready for long enough", () => {
  const pods = podsIn("1+ 1- 1x");
  const reached = (workloads: number[], publishesNotReady: boolean) =>
    listEndpoints({ workloads, publishesNotReady }, pods).map(({ ordinal }) => ordinal);
  assert.deepEqual(
    [reached([0], false), reached([0], true), reached([1], true)],
    [[0], [0, 1], []],
  );
  const available = (nowMs: number) => pods.filter((pod) => isAvailable(pod, 5, nowMs)).length;
  assert.deepEqual([available(4), available(5)], [0, 1]);
});

test("a probe over time repeats the result and the duration that were measured", () => {
  const answerOf = (verdict: StateVerdict["verdict"], outcome?: ProbeRun["outcome"]) => {
    const runs =
      outcome === undefined
        ? []
        : [{ variant: "", outcome, exitCode: 0, durationMs: 7, output: "" }];
    const rows = [{ state: "LOCKED", verdict, expected: "no", runs }] as const;
    const state = outcome === undefined && verdict === "yes" ? "UNLOCKED" : "LOCKED";
    const table = { probe: "", role: "readiness", rows } as const;
    const { isSuccess, durationMs } = sampleProbeResult(table, state, createSeededRandom(1));
    return `${isSuccess},${durationMs}`;
  };
  assert.deepEqual(
    [
      answerOf("yes", "success"),
      answerOf("yes", "timeout"),
      answerOf("no", "timeout"),
      answerOf("no"),
    ],
    ["true,7", "true,0", "false,Infinity", "false,0"],
  );
  assert.deepEqual(
    [answerOf("mixed", "success"), answerOf("mixed", "failure"), answerOf("yes")],
    ["true,7", "false,7", "false,0"],
  );
});

test("a pod's lanes are bad where its readiness differs from what the contract wants", () => {
  const record = new RunRecord();
  const moments = [
    ["LOCKED", false, false],
    ["UNLOCKED", false, false],
    ["RPC_ACTIVE", true, false],
    ["SERVER_ACTIVE", false, true],
    ["SERVER_ACTIVE", true, true],
    ["down", false, false],
  ] as const;
  for (const [index, [state, isReady, shouldGetTraffic]] of moments.entries()) {
    record.note("a", { atMs: 10 * index, state, isReady, shouldGetTraffic });
  }
  const [states, traffic] = record
    .lanes(5, 60)
    .map(({ segments }) =>
      segments.map(({ fromMs, toMs, label, tone }) => `${fromMs}-${toMs} ${label} ${tone}`),
    );
  assert.deepEqual(states?.slice(2), [
    "15-25 RPC_ACTIVE waiting",
    "25-45 SERVER_ACTIVE good",
    "45-55 down down",
  ]);
  assert.deepEqual(traffic, [
    ...["0-15 not ready neutral", "15-25 ready bad", "25-35 not ready bad"],
    ...["35-45 ready good", "45-55  down"],
  ]);
  assert.equal(record.lanes(10, 20)[0]?.segments.length, 1);
});

test("Docker counts failures in a row, except in the start period before the first success", async () => {
  const statusAfter = (results: string) => {
    const health = new ContainerHealth(
      { ...kubernetesTimings, periodMs: 10, graceMs: 30, failureThreshold: 2 },
      5,
    );
    for (const result of results) health.record(result === "+");
    return health.status;
  };
  await assertRows(statusAfter, [
    ["---", "starting"],
    ["----", "unhealthy"],
    ["+--", "unhealthy"],
    ["+-+-", "healthy"],
  ]);
});
