import assert from "node:assert/strict";
import { test } from "node:test";
import { TimelineRun } from "../simulation/run-handle.ts";
import { judgeRun, startRun } from "../simulation/start-run.ts";
import { lessonHeader, lessonWith, timelineFile } from "../testing/lessons.ts";
import { elected, etcdStarts, invoiceAdded, leads, type Script } from "../testing/timelines.ts";
import { exampleForm } from "../your-cluster/cluster-link.ts";
import { Simulation } from "./simulation.ts";
import { TimelineBatches } from "./timeline-batches.ts";
import type { SimulationRequest, SimulationResponses } from "./worker-messages.ts";

function startSimulation() {
  const simulation = new Simulation();
  return <Request extends SimulationRequest>(request: Request) =>
    simulation.handle(request) as Promise<SimulationResponses[Request["ask"]]>;
}

const lesson = lessonWith();
const { scenario } = lesson;
const lessonRun = {
  ask: "lessonRun",
  lesson,
  chosen: {},
  seed: 1,
  custom: { conf: "", probe: "" },
} as const;

test("a run is delivered in batches, each event once, and a new run begins at its first event", async () => {
  const ask = startSimulation();
  assert.equal(await ask({ ask: "ping" }), undefined);
  await assert.rejects(ask({ ask: "extend", untilMs: 1 }), /there is no run/);
  const spec = { scenario, seed: 1, steps: [] };
  const first = await ask({ ask: "run", spec, untilMs: 1000 });
  const second = await ask({ ask: "extend", untilMs: 3000 });
  assert.deepEqual([first.nowMs, second.nowMs, first.events[0]?.seq], [1000, 3000, 1]);
  assert.deepEqual(await ask({ ask: "run", spec, untilMs: 3000 }), {
    events: [...first.events, ...second.events],
    nowMs: 3000,
    problems: [],
  });
});

test("a lesson is played to its end and judged, with what the reader chose", async () => {
  const ask = startSimulation();
  const { events, stop, answer, pass, probe } = await ask(lessonRun);
  assert.deepEqual(
    [events[0]?.seq, stop?.kind, answer, pass, probe],
    [1, "killed", "lnd-2", [{ expectation: "G" }], undefined],
  );
  const command = "lncli state | grep -q _ACTIVE";
  const changed = await ask({ ...lessonRun, chosen: { ttl: "long", readiness: command } });
  assert.match(changed.pass[0]?.problem ?? "", /^took /);
  assert.deepEqual(changed.probe, { command, readyIn: ["RPC_ACTIVE", "SERVER_ACTIVE"] });
  await assert.rejects(
    ask({ ...lessonRun, custom: { conf: "", probe: "/opt/check" } }),
    /a program that the page does not have/,
  );
});

test("a lesson with a recording is played once the recording has arrived", async () => {
  const ask = startSimulation();
  const recorded = lessonWith({ scenario: { ...lessonHeader.scenario, recording: "r.jsonl" } });
  const request = { ...lessonRun, lesson: recorded };
  await assert.rejects(ask(request), /there is no recording r\.jsonl/);
  await ask({
    ask: "recording",
    name: "r.jsonl",
    text: timelineFile([{ kind: "killed", node: "a" }, elected("b")]),
  });
  assert.equal((await ask(request)).answer, "b");
});

test("an invalid form is answered with the field to correct", async () => {
  const form = { ...exampleForm, latency: "-1" };
  assert.deepEqual(await startSimulation()({ ask: "reviewCluster", form }), {
    field: "latency",
    message: "Enter a whole number from 0 to 500.",
    line: undefined,
  });
});

test("a timeline file is delivered in batches of 1000 events", async () => {
  const ask = startSimulation();
  const file = new Blob([timelineFile([Array(1000).fill(invoiceAdded), 7, invoiceAdded])]);
  const { count, nowMs } = await ask({ ask: "timeline", file, name: "x" });
  assert.deepEqual([count, nowMs], [1001, 7]);
  const lengthFrom = async (from: number) => (await ask({ ask: "timelinePart", from })).length;
  assert.deepEqual(await Promise.all([0, 1000, 1001].map(lengthFrom)), [1000, 1, 0]);
});

test("a timeline file may have a byte order mark, and may be UTF-16", async () => {
  for (const encoding of ["utf8", "utf16le"] as const) {
    const file = new Blob([Buffer.from(`\ufeff${timelineFile([invoiceAdded])}`, encoding)]);
    assert.equal((await startSimulation()({ ask: "timeline", file, name: "x" })).count, 1);
  }
});

test("a timeline's header gives the TTL under either of its names", () => {
  for (const [options, ttlMs] of [
    [{ sessionTtlSeconds: 3, ttlSeconds: 9 }, 3000],
    [{ ttlSeconds: 9 }, 9000],
    [{ ttlSeconds: "9" }, 60_000],
  ] as const) {
    assert.equal(new TimelineBatches().read(timelineFile([], options), "x").ttlMs, ttlMs);
  }
});

test("a recording counts from the start of its first node, and ends just before the last stop", () => {
  const timesOf = (...script: Script) => {
    const { events, nowMs } = new TimelineRun("x", timelineFile(script));
    return [events.map(({ atMs }) => atMs), nowMs];
  };
  const [started, stopping] = [
    { kind: "nodeStarted", node: "a" },
    { kind: "stopping", node: "a" },
  ] as const;
  assert.deepEqual(
    timesOf(etcdStarts, 100, started, 150, stopping, 200, stopping, 300, invoiceAdded),
    [[0, 0, 50, 100, 200], 99],
  );
  assert.deepEqual(timesOf(5, etcdStarts, 9, invoiceAdded), [[5, 9], 9]);
  assert.deepEqual(timesOf(), [[], 0]);
  const run = new TimelineRun("x", timelineFile([leads("a"), 1001, invoiceAdded]));
  assert.deepEqual(
    run
      .judge([
        { state: { a: "SERVER_ACTIVE" } },
        { event: { kind: "invoiceAdded" }, within: ["0s", "1s"] },
      ])
      .map(({ problem }) => problem),
    [undefined, "it took 1.00 s"],
  );
});

test("a probe is judged by the states in which it passes", async () => {
  const run = new TimelineRun("x", timelineFile([]));
  const judged = async (readiness: string, readyIn: ("SERVER_ACTIVE" | "RPC_ACTIVE")[]) =>
    (await judgeRun([{ readyIn }], run, { ...scenario, readiness }))[0];
  const active = "lncli state | grep -q _ACTIVE";
  assert.deepEqual(await judged(active, ["SERVER_ACTIVE", "RPC_ACTIVE"]), {
    expectation: "the probe is ready in SERVER_ACTIVE and RPC_ACTIVE",
  });
  assert.deepEqual(await judged(active, []), {
    expectation: "the probe is ready in no state",
    problem: "passes in RPC_ACTIVE and SERVER_ACTIVE",
  });
  assert.equal((await judged("false", ["RPC_ACTIVE"]))?.problem, "passes in no state");
  assert.equal(
    (await judged("lncli state | grep -qE '_ACTIVE|UNLOCKED'", []))?.problem,
    "passes in 3 states",
  );
});

test("nodes are ready at once for the longest stretch, which may last until the end", async () => {
  const ready = (node: string, isReady: boolean) =>
    ({ kind: "readinessChanged", node, isReady }) as const;
  const script = [
    etcdStarts,
    1000,
    ready("a", true),
    2000,
    ready("b", true),
    3000,
    invoiceAdded,
    5000,
    ready("b", false),
    6000,
    ready("b", true),
    7000,
    ready("b", false),
    91_000,
    invoiceAdded,
  ];
  const run = new TimelineRun("x", timelineFile(script));
  const judged = async (readyAtOnce: number, ...lasts: [string, string]) =>
    (await judgeRun([{ readyAtOnce, lasts }], run, scenario))[0];
  assert.deepEqual(await judged(2, "3s", "3s"), {
    expectation: "2 nodes are ready at once for 3s to 3s",
  });
  assert.equal((await judged(3, "0s", "0s"))?.problem, undefined);
  assert.equal((await judged(2, "4s", "9s"))?.problem, "it took 3.0 s");
  assert.equal((await judged(1, "0s", "9s"))?.problem, "it took 90.0 s");
});

test("a probe with its own period takes a dead node out at its first failure", async () => {
  const run = await startRun({
    scenario: { ...scenario, probes: true, readinessEvery: "500ms" },
    seed: 1,
    steps: [],
  });
  await run.runTo(4000);
  const lost = { kind: "readinessChanged", node: "lnd-1", isReady: false };
  const [result] = run.judge([{ event: lost, since: { kind: "killed" }, within: ["0s", "500ms"] }]);
  assert.equal(result?.problem, undefined);
});
