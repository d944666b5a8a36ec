import assert from "node:assert/strict";
import { test } from "node:test";
import { createVirtualClock } from "@leaderlab/clock";
import { startDryRuns } from "@leaderlab/cluster-core";
import {
  type Cluster,
  type ClusterNode,
  startInvoiceWorkload,
  startLivenessProbes,
  startMemoryCluster,
} from "@leaderlab/cluster-core/memory";
import { RpcError } from "@leaderlab/rpc";
import { WorstCaseSearch } from "../timing/worst-case-search.ts";
import { runScenario, scenarioCluster } from "./run-scenario.ts";
import { scenarioSchema } from "./scenario.ts";
import { buildScenario, filterEvents, runUntil, withoutLnd } from "./testing/run-until.ts";

const serves = (node: string) => ({ kind: "state", node, state: "SERVER_ACTIVE" });

test("a scenario's settings become the cluster's options, with a node's own flags last", () => {
  const { lndFlags, hosts, ...options } = scenarioCluster(
    buildScenario({
      ttl: "20m",
      etcdMembers: 3,
      proxy: true,
      lndVersion: "0.20.1",
      healthCheck: { attempts: 2 },
      lnd: { "lnd-2": ["--own"], "*": ["--all"] },
      wrongPassword: ["lnd-2"],
    }),
  );
  assert.deepEqual(options, {
    nodes: 2,
    ttl: 1200,
    startsNodes: true,
    etcdMembers: 3,
    chain: false,
    directPayments: true,
    proxy: { timings: { checkIntervalMs: 2000 } },
  });
  const shared = ["--healthcheck.leader.attempts=2", "--sim.version=0.20.1", "--all"];
  assert.deepEqual([lndFlags?.(0), lndFlags?.(1)], [shared, [...shared, "--own"]]);
  assert.deepEqual([hosts?.(0), hosts?.(1)], [{}, { unlockPassword: "mistyped" }]);
});

test("a step that cannot be done ends the steps, and is reported with its number", async () => {
  const cases = [
    [{ await: { kind: "elected" } }, "elected did not happen within 120 s"],
    [{ await: { kind: "elected" }, within: "2s" }, "elected did not happen within 2 s"],
    [{ undo: "cut" }, "undo: there is no fault named cut"],
    [{ mine: 1 }, "pay and mine need peers in the scenario"],
    [{ kill: "app" }, "unknown node app; the nodes are lnd-1"],
    [{ etcd: { get: "k", by: "frozen" } }, "frozen is paused: resume it first"],
  ] as const;
  for (const [step, problem] of cases) {
    const first = { await: { kind: "etcdStarted" }, etcd: { get: "k", by: "frozen" } };
    const steps = [first, { pause: "frozen" }, step, { start: "lnd-1" }];
    const run = await runUntil(0, { ...withoutLnd, steps });
    await run.runToEnd(200_000);
    assert.deepEqual(
      [run.problems, filterEvents(run, "nodeStarted")],
      [[`step 3: ${problem}`], []],
    );
  }
});

test("a run advances in seconds until its last step or a limit, and does extra steps at their time", async () => {
  const extraSteps = [{ atMs: 700, step: { inject: { kind: "etcdDown" }, as: "down" } }];
  const steps = [{ after: "2500ms", undo: "down" }];
  const run = await runUntil(0, { ...withoutLnd, steps }, { extraSteps });
  await run.runToEnd(2000);
  assert.deepEqual([run.nowMs, run.isDone], [2000, false]);
  await run.runToEnd(9000);
  await run.runTo(1);
  assert.deepEqual([run.nowMs, run.isDone, run.problems], [3000, true, []]);
  const exactly = (kind: string, span: string) => ({ event: { kind }, within: [span, span] });
  const { expect } = buildScenario({
    expect: [
      exactly("etcdStopped", "700ms"),
      exactly("faultUndone", "2500ms"),
      exactly("etcdStopped", "699ms"),
    ],
  });
  assert.deepEqual(
    run.judge(expect).map(({ problem }) => problem),
    [undefined, undefined, "it took 0.70 s"],
  );
});

test("a scenario fails with its failed step or expectation, and its clients and supervisor end with it", async () => {
  const scenario = buildScenario({
    invoices: "1s",
    probes: true,
    supervised: true,
    wrongPassword: ["lnd-2"],
    steps: [{ await: serves("lnd-1"), etcd: { watch: "k" } }, { restart: "lnd-2" }, { undo: "x" }],
    expect: [
      { event: { kind: "nodeStarted", node: "lnd-2" }, times: 2 },
      { never: serves("lnd-1") },
    ],
  });
  await using cluster = await startMemoryCluster({ seed: 1, ...scenarioCluster(scenario) });
  const { holds, verdicts } = await runScenario(scenario, cluster);
  assert.deepEqual(
    [holds, ...verdicts.map(({ problem }) => problem === undefined)],
    [false, false, true, false, true],
  );
  await cluster.time.advance(100);
  const count = cluster.timeline.events.length;
  await cluster.etcd.stop();
  await cluster.etcd.start();
  await cluster.time.advance(12_000);
  await cluster.node("lnd-1").kill();
  await cluster.time.advance(20_000);
  assert.equal(cluster.node("lnd-2").status, "exited");
  const later = cluster.timeline.events.slice(count).map(({ kind }) => kind);
  assert.doesNotMatch(later.join(), /invoice|readiness|etcdAnswered|nodeStarted/);
});

async function harmOf(step: object, more: object = {}) {
  const cluster = { nodes: 2, ttl: "12s", healthCheck: { interval: "10s" } };
  const scenario = scenarioSchema.parse({
    scenario: "a",
    title: "a",
    ...cluster,
    steps: [step],
    expect: [],
    ...more,
  });
  return (await new WorstCaseSearch({ scenario }).play(1, 1)).harm;
}

test("dry runs find the same outage as real invoices", async () => {
  const cut = { inject: { kind: "blackhole", link: "lnd-1:etcd" } };
  const [dry, real] = [await harmOf(cut), await harmOf(cut, { invoices: "2s" })];
  assert.ok(real.noInvoiceMs > 8000 && real.twoLeadersMs > 20_000);
  assert.ok(Math.abs(dry.noInvoiceMs - real.noInvoiceMs) < 500, JSON.stringify({ dry, real }));
});

test("an outage from which the cluster does not recover has no end", async () => {
  const { noInvoiceMs } = await harmOf({ kill: "lnd-1" }, { nodes: 1 });
  assert.equal(noInvoiceMs, Number.POSITIVE_INFINITY);
});

test("invoices begin when a node serves, and go to a ready node or through the proxy", async () => {
  const targetsOf = async (fields: object) => {
    const settings = { periodMs: 1500 };
    const run = await runUntil(
      2900,
      { invoices: "1s", ...fields },
      { isDryRun: true, probes: { settings } },
    );
    return run.events.flatMap((event) => ("target" in event ? [event.target] : []));
  };
  assert.deepEqual(await targetsOf({}), ["lnd-1", "lnd-1", "lnd-1"]);
  assert.deepEqual(await targetsOf({ probes: true }), [null, null, "lnd-1"]);
  assert.deepEqual(await targetsOf({ proxy: true }), ["proxy", "proxy", "proxy"]);
});

test("an invoice that hangs fails after 5 s, and the next one follows at once", async () => {
  const steps = [{ after: "500ms", inject: { kind: "blackhole", link: "client:lnd-1" } }];
  const run = await runUntil(12_000, { nodes: 1, invoices: "1s", steps }, { isDryRun: true });
  const [first, second] = filterEvents(run, "invoiceFailed");
  assert.deepEqual([first?.hungMs, Number(second?.atMs) - Number(first?.atMs)], [5000, 5000]);
  assert.deepEqual(
    filterEvents(run, "invoiceAdded").map(({ hungMs }) => hungMs),
    [undefined],
  );
});

test("a liveness probe stops a node at its third failure; it starts again after 1 s, then after 10 s", async () => {
  await using cluster = await startMemoryCluster({ seed: 1, nodes: 2 });
  const { nodes, clock, timeline } = cluster;
  await cluster.time.advance(1000 - clock.now());
  const stop = startLivenessProbes({
    nodes,
    clock,
    timeline,
    settings: { periodMs: 2000 },
    accepts: (state) => state === "SERVER_ACTIVE",
  });
  await cluster.time.advance(28_000);
  stop();
  await cluster.time.advance(40_000);
  const stops = filterEvents(timeline, "stopping");
  assert.deepEqual([Math.floor(Number(stops[0]?.atMs) / 1000), stops.length], [6, 3]);
  assert.ok(stops.every(({ node }) => node === "lnd-2"));
  const exits = filterEvents(timeline, "exited");
  const restarts = filterEvents(timeline, "nodeStarted").slice(2);
  assert.deepEqual(
    restarts.map(({ atMs }, index) => atMs - Number(exits[index]?.atMs)),
    [1000, 10_000],
  );
});

test("dry runs begin with a leader, measure in the lab's time, and pause while time is stopped", async () => {
  await using simulated = await startMemoryCluster({ seed: 1, nodes: 1, startsNodes: false });
  const { timeline, nodes, clock } = simulated;
  const time = { speed: 2 };
  const stop = startDryRuns({ timeline, nodes, time } as unknown as Cluster, clock);
  const seen = () =>
    timeline.events.flatMap((event) => {
      if (event.kind === "invoicesPaused") return ["paused"];
      return "target" in event ? [`${event.isDryRun} ${event.target} ${event.hungMs}`] : [];
    });
  await simulated.node("lnd-1").start();
  await simulated.time.advance(1000);
  await simulated.link("client", "lnd-1").partition();
  await simulated.time.advance(4000);
  for (const speed of [0, 0, 1]) {
    time.speed = speed;
    timeline.append({ kind: "timeChanged", speed });
  }
  stop();
  timeline.append({ kind: "timeChanged", speed: 1 });
  await simulated.time.advance(5000);
  const success = "true lnd-1 undefined";
  assert.deepEqual(seen(), [success, success, "true lnd-1 6000", "paused", "paused"]);
});

test("a dry run that hangs on a frozen leader is given up when a standby serves", async () => {
  await using simulated = await startMemoryCluster({ seed: 1, nodes: 2, ttl: 3 });
  const { timeline, nodes, clock, time } = simulated;
  await time.advance(1000);
  const stop = startDryRuns({ timeline, nodes, time: { speed: 1 } } as Cluster, clock);
  await time.advance(1500);
  await simulated.node("lnd-1").pause();
  await time.advance(15_000);
  stop();
  const [failover] = filterEvents(timeline, "failover");
  const recovery = filterEvents(timeline, "invoiceAdded").find(({ target }) => target === "lnd-2");
  assert.ok(filterEvents(timeline, "invoiceFailed").length > 0);
  assert.ok(Number(recovery?.atMs) - Number(failover?.atMs) < 100);
});

test("dry runs on a leader that has lost its key succeed, and do not count as writes", async () => {
  await using simulated = await startMemoryCluster({ seed: 1, nodes: 1, ttl: 3 });
  const { timeline, nodes, clock, time } = simulated;
  await time.advance(1000);
  await simulated.node("lnd-1").pause();
  await time.advance(5000);
  await simulated.node("lnd-1").resume();
  const stop = startDryRuns({ timeline, nodes, time: { speed: 1 } } as Cluster, clock);
  await time.advance(2500);
  stop();
  const kinds = ["leaseExpired", "invoiceAdded", "deposedWrite"] as const;
  assert.deepEqual(
    kinds.map((kind) => filterEvents(timeline, kind).length),
    [1, 3, 0],
  );
});

test("an invoice is missing only where a node does not find it, and every connection is closed", async () => {
  let open = 0;
  const nodeThat = (unary: () => Promise<object>) => {
    const connect = () => {
      open += 1;
      return { unary, close: () => open-- };
    };
    return { name: "a", macaroon: "", connect } as unknown as ClusterNode;
  };
  const healthy = nodeThat(async () => ({ r_hash: Buffer.of(7) }));
  const clock = createVirtualClock();
  const workload = startInvoiceWorkload({ clock, target: () => healthy });
  await clock.advance(1000);
  workload.stop();
  assert.deepEqual(
    workload.acknowledged,
    [0, 1000].map((atMs) => ({ node: "a", hash: "07", atMs })),
  );
  const missingWith = (code: "NOT_FOUND" | "UNAVAILABLE") =>
    workload.missingOn(nodeThat(() => Promise.reject(new RpcError(code, "no"))));
  assert.deepEqual(await workload.missingOn(healthy), []);
  assert.deepEqual(await missingWith("NOT_FOUND"), workload.acknowledged);
  await assert.rejects(missingWith("UNAVAILABLE"), { code: "UNAVAILABLE" });
  assert.equal(open, 0);
});
