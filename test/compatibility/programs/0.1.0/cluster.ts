import assert from "node:assert/strict";
import { mkdtempSync } from "node:fs";
import { test } from "node:test";
import { createScaledClock, createSystemRandom } from "@leaderlab/clock";
import { createRealClock } from "@leaderlab/clock/real";
import {
  awaitEvent,
  causesOf,
  computeTimings,
  defaultProbe,
  defaultTakeover,
  describeActive,
  describeFault,
  drawSchedule,
  FaultError,
  fieldsOfFault,
  NodeStateError,
  namedScenario,
  parseFaultSpec,
  parseTimeline,
  readScenario,
  recordedRun,
  replay,
  runScenario,
  ScenarioError,
  scenarioCluster,
  scenarioJsonSchema,
  scenarioNames,
  seconds,
  shrink,
  simulate,
  simulateTimings,
  startCluster,
  startInvoiceWorkload,
  startReadinessProbes,
  suggestSettings,
  TimeError,
  type TimelineEvent,
  TimelineFileError,
  timelineEventLine,
  timelineHeaderLine,
  timingOf,
  writeTimeline,
} from "@leaderlab/cluster";

test("a cluster fails over without losing invoices", async () => {
  await using cluster = await startCluster({
    fabric: "memory",
    seed: 7,
    nodes: 2,
    sessionTtlSeconds: 5,
  });
  const { clock, nodes, timeline } = cluster;
  const probes = startReadinessProbes({ nodes, clock });
  const turns: unknown[] = [];
  probes.onTurn((news) => turns.push(news));
  const target = () => nodes.find(({ state }) => state === "SERVER_ACTIVE");
  const workload = startInvoiceWorkload({ clock, target });
  await cluster.time.advance(20_000);
  await cluster.node("lnd-1").kill();
  await assert.rejects(cluster.node("lnd-1").kill(), NodeStateError);
  await cluster.time.advance(60_000);
  workload.stop();
  const failover = await awaitEvent(timeline, ({ kind }) => kind === "failover");
  assert.ok(causesOf(timeline.events, failover).length > 1);
  assert.deepEqual(
    cluster.snapshot().nodes.map(({ state }) => state),
    [null, "SERVER_ACTIVE"],
  );
  assert.deepEqual(
    [probes.ready, turns.length > 1, workload.acknowledged.length > 0],
    [["lnd-2"], true, true],
  );
  assert.deepEqual(await cluster.finish(workload.missingOn(cluster.node("lnd-2"))), []);
  probes.stop();
});

test("faults are parsed, injected and described", async () => {
  await using cluster = await startCluster({ fabric: "memory", seed: 7, nodes: 1 });
  const spec = parseFaultSpec({ kind: "blackhole", link: "lnd-1:etcd" });
  assert.match(describeFault(spec), /lnd-1/);
  assert.equal(describeActive(await cluster.inject(spec)).id, "fault-1");
  assert.ok(fieldsOfFault("latency").some(({ name }) => name === "latencyMs"));
  assert.throws(() => parseFaultSpec({ kind: "none" }), FaultError);
});

test("real time cannot be advanced while it runs", async () => {
  const deps = { clock: createScaledClock(createRealClock()), random: createSystemRandom() };
  await using cluster = await startCluster({ ...deps, folder: mkdtempSync("cluster-"), nodes: 1 });
  await assert.rejects(cluster.time.advance(1), TimeError);
});

test("a scenario runs, whether it is read from YAML or written as an object", async () => {
  const [name = ""] = scenarioNames();
  assert.equal(namedScenario(name)?.scenario, name);
  assert.ok("properties" in scenarioJsonSchema());
  assert.throws(() => readScenario("nodes: many", "bad.yaml"), ScenarioError);
  const scenario = {
    scenario: "kill",
    title: "The leader is killed",
    fabrics: ["memory" as const],
    nodes: 2,
    ttl: "5s",
    startsNodes: true,
    supervised: false,
    steps: [
      { after: "10s", kill: "lnd-1" },
      { await: { kind: "failover" }, within: "1m" },
    ],
    expect: [{ event: { kind: "failover" } }],
  };
  await using cluster = await startCluster({
    ...scenarioCluster(scenario),
    fabric: "memory",
    seed: 1,
  });
  const { holds, verdicts } = await runScenario(scenario, cluster);
  assert.deepEqual([holds, verdicts.length > 0], [true, true]);
});

test("a simulation is recorded and replayed", async () => {
  const options = { seed: 3, nodes: 2, ttlSeconds: 5, durationMs: 60_000 };
  const schedule = drawSchedule({ ...options, profile: "chaos" });
  const events: TimelineEvent[] = [];
  const result = await simulate(options, schedule, { onEvent: (event) => void events.push(event) });
  assert.deepEqual(result.violations, []);
  const { seed, ...settings } = options;
  const origin = { seed, options: settings, schedule };
  const text = writeTimeline(events, origin);
  assert.equal(text, timelineHeaderLine(origin) + events.map(timelineEventLine).join(""));
  const file = parseTimeline(text, "run.jsonl");
  assert.deepEqual(recordedRun(file, "run.jsonl").schedule, schedule);
  assert.equal((await replay(file, "run.jsonl")).difference, undefined);
  assert.throws(() => parseTimeline("{", "run.jsonl"), TimelineFileError);
  // The violation cannot be reproduced, so the run cannot shrink.
  const violation = { invariant: "leaseKept", atMs: 1000, message: "" } as const;
  assert.deepEqual(
    (await shrink({ options, schedule, violation }, { maxRuns: 1 })).violation,
    violation,
  );
});

test("timings are computed, simulated and tuned", async () => {
  const leaderCheck = { intervalMs: 60_000, attempts: 1, timeoutMs: 5000, backoffMs: 5000 };
  const settings = { ttlSeconds: 90, leaderCheck, probe: defaultProbe, takeover: defaultTakeover };
  const timings = computeTimings(settings);
  assert.ok(timings.every((timing) => timingOf(timings, timing.name) === timing));
  assert.ok(suggestSettings(settings, { maxOutageMs: 60_000 }).changes.length > 0);
  assert.ok((await simulateTimings(settings, { seeds: 1 })).distributions.length > 0);
  assert.equal(seconds(90_000), "90 s");
});
