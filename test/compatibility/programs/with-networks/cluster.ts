import assert from "node:assert/strict";
import { mkdtempSync } from "node:fs";
import { test } from "node:test";
import { createSystemRandom, createVirtualClock } from "@leaderlab/clock";
import { createRealClock } from "@leaderlab/clock/real";
import {
  CrashLoop,
  defaultProbe,
  describeScheduledFault,
  describeSpan,
  drawSchedule,
  judgeExpectations,
  MissingPackageError,
  matches,
  namedScenario,
  ProbeWorker,
  parseSpan,
  readNetworkPlan,
  readTimeline,
  readYaml,
  spanSchema,
  startCluster,
  walletStates,
  writeTimeline,
} from "@leaderlab/cluster";
import { ScenarioRun, startMemoryCluster } from "@leaderlab/cluster/memory";

test("a scenario runs step by step and is judged", async () => {
  const scenario = namedScenario("killed-leader");
  assert.ok(scenario);
  const run = await ScenarioRun.start({ scenario, seed: 1 });
  await run.runToEnd(3_600_000);
  assert.ok(run.isDone && run.events.some((event) => matches(event, { kind: "failover" })));
  assert.ok(run.judge(scenario.expect).every(({ problem }) => problem === undefined));
});

test("a memory cluster's timeline is read line by line", async () => {
  await using cluster = await startMemoryCluster({ fabric: "memory", seed: 1, nodes: 1 });
  await cluster.time.advance(10_000);
  const { events } = cluster.timeline;
  assert.equal(
    [...readTimeline(writeTimeline(events).split("\n"), "run").events].length,
    events.length,
  );
  const record = { events, states: walletStates(cluster.snapshot().nodes), slackMs: 0 };
  const results = judgeExpectations(
    [{ event: { kind: "state" } }, { event: { kind: "failover" } }],
    record,
  );
  assert.deepEqual(
    results.map(({ problem }) => problem === undefined),
    [true, false],
  );
});

test("a probe worker reports a change, and restarts back off", async () => {
  const clock = createVirtualClock();
  const results: boolean[] = [];
  const worker = new ProbeWorker({
    clock,
    role: "readiness",
    timings: { ...defaultProbe, initialDelayMs: 0 },
    answer: () => ({ isSuccess: true, durationMs: 1 }),
    startedMs: () => 0,
    hasTurn: () => true,
    turn: (isSuccess) => void results.push(isSuccess),
  });
  worker.start(0);
  await clock.advance(60_000);
  worker.stop();
  assert.equal(results[0], true);
  const loop = new CrashLoop();
  assert.deepEqual([loop.waitAfterEnd(0), loop.waitAfterEnd(1)], [0, 10_000]);
});

test("durations, plans and schedules are parsed and described", () => {
  assert.deepEqual([parseSpan("1m30s"), readYaml(spanSchema, "10s", "span.yaml")], [90_000, "10s"]);
  assert.deepEqual(readNetworkPlan("peers: [bob]", "network.yaml").peers, ["bob"]);
  const [fault] = drawSchedule({
    profile: "chaos",
    seed: 1,
    nodes: 3,
    ttlSeconds: 5,
    durationMs: 3_600_000,
  });
  assert.ok(fault);
  assert.equal(describeScheduledFault(fault), describeSpan(fault));
});

test("Postgres in memory needs an optional package, which is not installed", async () => {
  const deps = {
    clock: createRealClock(),
    random: createSystemRandom(),
    folder: mkdtempSync("cluster-"),
  };
  const starting = startCluster({ ...deps, nodes: 1, postgres: { hasElection: true } });
  await assert.rejects(
    starting.then((cluster) => cluster.stop()),
    MissingPackageError,
  );
});
