import assert from "node:assert/strict";
import { test } from "node:test";
import {
  type ClusterPlan,
  type DeploymentControl,
  kubernetesTimings,
  kubernetesVersion,
  type PlannedBudget,
  type PlannedProbe,
  type PlannedWorkload,
  type StatefulSetControl,
} from "@leaderlab/check-model";
import { ControlPlane } from "./control-plane.ts";
import { simulateCluster } from "./simulate-cluster.ts";

const onlyLeader: PlannedProbe = {
  role: "readiness",
  timings: kubernetesTimings,
  passes: ["SERVER_ACTIVE"],
};

const set = (replicas: number, control: Partial<StatefulSetControl> = {}): PlannedWorkload => ({
  replicas,
  control: {
    kind: "StatefulSet",
    isParallel: false,
    update: "RollingUpdate",
    partition: 0,
    maxUnavailable: 1,
    ...control,
  },
  minReadyMs: 0,
  graceMs: 30_000,
  containers: [[onlyLeader]],
});

const deployment = (
  replicas: number,
  control: Partial<DeploymentControl> = {},
): PlannedWorkload => ({
  ...set(replicas),
  control: {
    kind: "Deployment",
    update: "RollingUpdate",
    maxSurge: "25%",
    maxUnavailable: "25%",
    ...control,
  },
});

async function played(
  workloads: readonly PlannedWorkload[],
  version = "1.34",
  more: Partial<ClusterPlan> = {},
) {
  const known = kubernetesVersion(version);
  assert.ok(known !== undefined);
  return simulateCluster({
    version: known,
    contract: "serving",
    workloads,
    budgets: [],
    services: [],
    ...more,
  });
}

/** How many pods kept the old version, and how many of them were standbys. */
async function updated(workload: PlannedWorkload, version?: string) {
  const { update } = await played([workload], version);
  const [{ outdatedPods, outdatedStandbys } = { outdatedPods: -1, outdatedStandbys: -1 }] =
    update.workloads;
  return { outdatedPods, outdatedStandbys, hasOutage: update.outageMs > 60_000 };
}

const parallel = { isParallel: true } as const;

test("S1: the first start of an ordered set ends with two pods", async () => {
  const { start, update, standbyDrain, leaderDrain, failover } = await played([set(3)]);
  assert.deepEqual(start.created, [2]);
  assert.equal(start.ready, 1);
  assert.deepEqual(
    start.lanes.map(({ name }) => name),
    ["0/0", "0/0 gets traffic", "0/1", "0/1 gets traffic"],
  );
  assert.deepEqual(
    [update.replacedAllAtOnce, update.outageMs, standbyDrain?.outageMs],
    [false, 0, 0],
  );
  // A leader that is evicted resigns; the session of one that is killed expires after 60 to 90 s.
  assert.ok(leaderDrain !== undefined && leaderDrain.outageMs > 0 && leaderDrain.outageMs < 15_000);
  assert.ok(failover?.hasRecovered && failover.outageMs > 60_000 && failover.outageMs < 105_000);
});

test("S2: an ordered set replaces no pod, whatever maxUnavailable is", async () => {
  for (const version of ["1.34", "1.35", "1.37"]) {
    const found = await updated(set(3, { maxUnavailable: 2 }), version);
    assert.deepEqual(found, { outdatedPods: 3, outdatedStandbys: 2, hasOutage: false }, version);
  }
});

test("S3: of ordered sets with one node each, only the leader's is replaced", async () => {
  const { start, update } = await played([set(1), set(1), set(1)]);
  assert.deepEqual(start.created, [1, 1, 1]);
  assert.deepEqual(
    update.workloads.map(({ outdatedStandbys }) => outdatedStandbys).toSorted(),
    [0, 1, 1],
  );
});

test("S4: up to 1.34, and in 1.36, a parallel set replaces one pod and waits for it", async () => {
  for (const version of ["1.34", "1.35.4", "1.36"]) {
    assert.equal((await updated(set(3, parallel), version)).outdatedPods, 2, version);
  }
});

test("S5: 1.35 replaces nothing while standbys use up maxUnavailable", async () => {
  for (const maxUnavailable of [1, 2]) {
    assert.equal((await updated(set(3, { ...parallel, maxUnavailable }), "1.35")).outdatedPods, 3);
  }
});

test("S6: from 1.37 on a parallel set replaces every standby, and keeps the old leader", async () => {
  const found = await updated(set(3, parallel), "1.37");
  assert.deepEqual(found, { outdatedPods: 1, outdatedStandbys: 0, hasOutage: false });
});

test("S7: with maxUnavailable for all, it replaces all pods at once", async () => {
  const found = await updated(set(3, { ...parallel, maxUnavailable: "100%" }), "1.37");
  assert.deepEqual(found, { outdatedPods: 0, outdatedStandbys: 0, hasOutage: true });
});

test("S8: pods that are deleted by hand, the leader's last, are all replaced with one failover", async () => {
  const { start, update, failover } = await played([set(3, { ...parallel, update: "OnDelete" })]);
  assert.deepEqual(start.created, [3]);
  assert.deepEqual(update.workloads, [{ outdatedPods: 0, outdatedStandbys: 0 }]);
  assert.ok(update.outageMs < 20_000);
  assert.ok(failover?.hasRecovered);
});

test("D1: a Deployment of one waits for the old pod's lease, and the old one for the new pod", async () => {
  assert.deepEqual(await updated(deployment(1)), {
    outdatedPods: 1,
    outdatedStandbys: 0,
    hasOutage: false,
  });
  assert.equal((await updated(deployment(1, { update: "Recreate" }))).outdatedPods, 0);
});

test("D2: a Deployment gets stuck with its defaults", async () => {
  for (const replicas of [2, 3, 5]) {
    const { outdatedPods, outdatedStandbys } = await updated(deployment(replicas));
    assert.ok(outdatedPods > 1 && outdatedStandbys > 0, `${replicas}: ${outdatedPods}`);
  }
});

test("D3: a Deployment with maxUnavailable of all but one pod replaces every standby", async () => {
  const found = await updated(deployment(3, { maxUnavailable: 2 }));
  assert.deepEqual(found, { outdatedPods: 1, outdatedStandbys: 0, hasOutage: false });
});

test("D4: a Deployment with maxUnavailable of 100% replaces all at once", async () => {
  for (const control of [{ maxUnavailable: "100%" }, { update: "Recreate" }] as const) {
    const found = await updated(deployment(3, control));
    assert.deepEqual(found, { outdatedPods: 0, outdatedStandbys: 0, hasOutage: true });
  }
});

const budgets: readonly (readonly [
  string,
  Partial<PlannedBudget>,
  standby: string,
  leader: string,
])[] = [
  ["P1: a budget that allows everything", { maxUnavailable: "100%" }, "evicted", "evicted"],
  ["P2: minAvailable 1", { minAvailable: 1 }, "evicted", "hangs"],
  ["P2: maxUnavailable 2", { maxUnavailable: 2 }, "evicted", "hangs"],
  ["P3: maxUnavailable 1", { maxUnavailable: 1 }, "hangs", "hangs"],
  ["P3: minAvailable 2", { minAvailable: 2 }, "hangs", "hangs"],
  [
    "P4: maxUnavailable 1 with AlwaysAllow",
    { maxUnavailable: 1, evictsUnready: true },
    "evicted",
    "hangs",
  ],
];
for (const [name, budget, standby, leader] of [
  ["P1: no budget", undefined, "evicted", "evicted"] as const,
  ...budgets,
]) {
  test(`${name}: a standby's drain ${standby}, the leader's ${leader}`, async () => {
    const { standbyDrain, leaderDrain, poolDrain } = await played(
      [set(3, { ...parallel, update: "OnDelete" })],
      "1.34",
      {
        budgets: budget === undefined ? [] : [{ workloads: [0], evictsUnready: false, ...budget }],
      },
    );
    assert.equal(standbyDrain?.outcome, standby);
    assert.equal(leaderDrain?.outcome, leader);
    assert.equal(poolDrain?.hasRecovered, leader === "hangs" ? undefined : true);
  });
}

test("draining one machine after another leaves no leader until the standbys' old keys expire", async () => {
  for (const ttl of [60, 180]) {
    const flags = [`--cluster.leader-session-ttl=${ttl}`];
    const { poolDrain } = await played([{ ...set(3, { ...parallel, update: "OnDelete" }), flags }]);
    assert.ok(poolDrain?.hasRecovered);
    const seconds = poolDrain.outageMs / 1000;
    assert.ok(Math.abs(seconds - ttl) < 15, `${seconds} s with a TTL of ${ttl} s`);
  }
});

test("V1, V2: a Service routes to standbys, and gives them names, only with publishNotReadyAddresses", async () => {
  const services = [true, false].map((publishesNotReady) => ({
    workloads: [0],
    publishesNotReady,
  }));
  const { start } = await played([set(3, parallel)], "1.34", { services });
  assert.deepEqual(start.services, [
    { standbys: 2, reached: 2 },
    { standbys: 2, reached: 0 },
  ]);
});

test("where standbys are ready, each way to replace pods works, and so does each budget", async () => {
  const always: PlannedProbe = { ...onlyLeader, passes: ["WAITING_TO_START", "SERVER_ACTIVE"] };
  for (const workload of [set(3), set(3, parallel), deployment(3)]) {
    const budget = { workloads: [0], maxUnavailable: 1, evictsUnready: false };
    const run = await played([{ ...workload, containers: [[always]] }], "1.34", {
      budgets: [budget],
    });
    assert.deepEqual(run.start.created, [3]);
    assert.deepEqual(run.update.workloads, [{ outdatedPods: 0, outdatedStandbys: 0 }]);
    assert.equal(run.standbyDrain?.outcome, "evicted");
    assert.equal(run.leaderDrain?.outcome, "evicted");
    assert.ok(run.poolDrain?.hasRecovered);
  }
});

test("standbys that pass their probe count as ready, however late the probe first runs", async () => {
  const services = [{ workloads: [0], publishesNotReady: false }];
  for (const slowness of [{ periodMs: 30_000 }, { initialDelayMs: 150_000 }]) {
    const timings = { ...kubernetesTimings, ...slowness };
    const probe: PlannedProbe = {
      ...onlyLeader,
      timings,
      passes: ["WAITING_TO_START", "SERVER_ACTIVE"],
    };
    const workload = { ...set(4, parallel), minReadyMs: 100_000, containers: [[probe]] };
    const { start, update } = await played([workload], "1.34", { services });
    assert.deepEqual([start.services, update.ready], [[{ standbys: 3, reached: 3 }], 4]);
  }
});

test("W1: after an update, standbys are not ready, so tools that wait for all pods wait forever", async () => {
  const { update } = await played([deployment(3, { update: "Recreate" })]);
  assert.equal(update.ready, 1);
});

test("a pod is replaced when it is deleted, killed after its grace period, and kept by a budget", async () => {
  const workloads = [{ ...set(1), minReadyMs: 1000 }];
  const budgets = [{ workloads: [0], evictsUnready: false }];
  const plan = {
    version: "one by one",
    contract: "serving",
    workloads,
    budgets,
    services: [],
  } as const;
  await using lab = await ControlPlane.start(plan);
  const startMs = lab.nowMs;
  assert.equal(await lab.until(() => false, 10_000), false);
  assert.equal(await lab.until(() => false, 60_000, 5000), false);
  assert.equal(lab.nowMs - startMs, 15_000);
  lab.apply(0);
  await lab.advance(99);
  assert.equal(lab.pods.length, 0, "a controller reacts after 100 ms");
  await lab.advance(1);
  const [pod = assert.fail()] = lab.pods;
  assert.deepEqual([lab.record.nodes, lab.isOld(pod), pod.isGone], [["0/0"], false, false]);
  assert.equal(await lab.until(() => pod.readySinceMs !== undefined, 60_000), true);
  lab.evict(pod);
  assert.equal(pod.isTerminating, false);
  lab.repair();
  await pod.node.pause();
  pod.delete();
  assert.deepEqual(
    [pod.state, lab.pods, lab.record.at("0/0", lab.nowMs)?.isReady],
    ["stopped-leader", [], true],
    "without another ready pod, a terminating one still gets connections",
  );
  const deletedMs = lab.nowMs;
  await lab.advance(31_000);
  assert.deepEqual(
    lab.deletions.map(({ atMs }) => Math.round(atMs - deletedMs)),
    [30_000],
  );
  const [next = assert.fail()] = lab.pods;
  await next.node.kill();
  next.delete();
  assert.ok(next !== pod && next.isGone, "a pod without a process is gone at once");
});
