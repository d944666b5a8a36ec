import assert from "node:assert/strict";
import { test } from "node:test";
import { observeUnit } from "@leaderlab/check-facts";
import { assertRows } from "@leaderlab/check-model/testing";
import {
  SupervisedNode,
  type SupervisorPlan,
  simulateSupervisor,
} from "@leaderlab/check-orchestrators";
import { createVirtualClock } from "@leaderlab/clock";
import type { ClusterNode } from "@leaderlab/cluster-core";
import { judgeFacts } from "../../testing/judge-facts.ts";
import { onLine } from "../../testing/source-ranges.ts";

const plan: SupervisorPlan = {
  startedWhen: "running",
  afterStart: "pass",
  startLimitMs: 90_000,
  watchdogMs: Number.POSITIVE_INFINITY,
  restart: "always",
  restartDelayMs: 100,
  burst: { starts: 5, withinMs: 10_000 },
};

test("a node that counts as started when it runs is left alone", async () => {
  const { terminations, abandonedNodes, lanes } = await simulateSupervisor(plan);
  assert.deepEqual([terminations, abandonedNodes], [[], 0]);
  const looks = lanes.map(({ segments }) => segments.map(({ label, tone }) => `${label}: ${tone}`));
  assert.ok(looks[0]?.includes("active, SERVER_ACTIVE: good"));
  assert.ok(looks[0]?.includes("restarting: down"));
  assert.ok(looks[1]?.includes("active, WAITING_TO_START: waiting"));
});

test("with Type=notify, a standby is killed at the start timeout but the leader is not", async () => {
  const { terminations } = await simulateSupervisor({ ...plan, startedWhen: "notified" });
  assert.ok(terminations.every(({ isStandby }) => isStandby));
  assert.deepEqual(terminations[0], { reason: "start timeout", afterMs: 90_000, isStandby: true });
  const forever = {
    ...plan,
    startedWhen: "notified",
    startLimitMs: Number.POSITIVE_INFINITY,
  } as const;
  assert.deepEqual((await simulateSupervisor(forever)).terminations, []);
});

test("an ExecStartPost command that fails on a standby stops it", async () => {
  const { terminations } = await simulateSupervisor({ ...plan, afterStart: "fail", restart: "no" });
  assert.deepEqual(
    terminations.map(({ reason, isStandby }) => [reason, isStandby]),
    [["failed command", true]],
  );
});

test("a leader that has stopped in an outage of etcd is restarted by Restart=on-failure only since 0.22", async () => {
  const onFailure = { ...plan, restart: "on-failure" };
  assert.equal((await simulateSupervisor(onFailure)).abandonedNodes, 0);
  const older = await simulateSupervisor({ ...onFailure, lndFlags: ["--sim.version=0.21"] });
  assert.ok(older.abandonedNodes > 0);
});

test("too many starts in a short time are refused", async () => {
  const { terminations } = await simulateSupervisor({
    ...plan,
    watchdogMs: 500,
    burst: { starts: 3, withinMs: 60_000 },
  });
  assert.equal(terminations.length, 2 * 3);
});

test("a supervisor ends a node at its limits, kills it 90 s later, and restarts it by its policy", async () => {
  const storyOf = async ([state, changes]: readonly [string, Partial<SupervisorPlan>]) => {
    const clock = createVirtualClock();
    const startMs = clock.now();
    const steps: string[] = [];
    const noting = (verb: string) => async () =>
      void steps.push(`${verb} ${(clock.now() - startMs) / 1000}`);
    const node = {
      isUp: true,
      state,
      start: noting("start"),
      stop: noting("stop"),
      kill: noting("kill"),
    };
    const supervised = new SupervisedNode(node as unknown as ClusterNode, clock, {
      ...plan,
      ...changes,
    });
    supervised.start();
    supervised.onStateChange();
    await clock.advance(200_000);
    steps.push(supervised.status);
    supervised.onExit(0);
    await clock.advance(100);
    return [...steps.slice(1), supervised.status].join(", ");
  };
  const again = "start 200.1, activating";
  await assertRows(storyOf, [
    [["LOCKED", { startedWhen: "notified", restart: "on-success" }], `active, ${again}`],
    [["LOCKED", { afterStart: "fail", restart: "on-failure" }], "active, given up"],
    [
      ["LOCKED", { startedWhen: "exited", restart: "on-abnormal" }],
      `stop 90, kill 180, activating, ${again}`,
    ],
    [["LOCKED", { watchdogMs: 1000, restart: "on-watchdog" }], `stop 1, kill 91, active, ${again}`],
    [
      ["WAITING_TO_START", { afterStart: "wait", restart: "no" }],
      "stop 90, kill 180, activating, given up",
    ],
    [
      ["WAITING_TO_START", { afterStart: "fail", startLimitMs: 999_000 }],
      `stop 5, kill 95, activating, ${again}`,
    ],
    [["LOCKED", { burst: { starts: 1, withinMs: 200_100 } }], `active, ${again}`],
    [["LOCKED", { burst: { starts: 1, withinMs: 200_101 } }], "active, given up"],
  ]);
});

test("a unit's finding names the node that systemd stops, and points at the setting that causes it", async () => {
  const positions = new Map(
    ["ExecStart", "Type", "WatchdogSec"].map((name, index) => [name, onLine(index + 1)]),
  );
  const said = async ([election, changes]: readonly [
    "yes" | "no" | "unknown",
    Partial<SupervisorPlan>,
  ]) => {
    const supervision = { ...plan, restart: "no", ...changes };
    const unit = await observeUnit({ election, supervision, afterStart: [], positions }, []);
    const { findings, scenarios } = await judgeFacts({ unit });
    const lines = findings.map(
      ({ severity, position, message }) => `${severity} ${position?.line} ${message.split(":")[0]}`,
    );
    return [
      ...lines,
      ...scenarios.flatMap(({ holds, demands }) => [holds, demands[0]?.holds]),
    ].join("|");
  };
  const notified = { startedWhen: "notified" } as const;
  const standby = "systemd kills each standby 1 min 30 s after its start";
  await assertRows(said, [
    [
      ["yes", notified],
      `error 2 ${standby}|error 1 systemd does not restart a node that has lost leadership (Restart=no)|false|false`,
    ],
    [["unknown", notified], `note 2 ${standby}`],
    [["no", notified], ""],
    [["no", { watchdogMs: 30_000 }], "error 3 systemd kills every node 30 s after its start"],
  ]);
});
