import assert from "node:assert/strict";
import { EventEmitter } from "node:events";
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import os, { tmpdir } from "node:os";
import { join } from "node:path";
import { after, type TestContext, test } from "node:test";
import workerThreads from "node:worker_threads";
import { createVirtualClock, settle } from "@leaderlab/clock";
import { type SimulationResult, simulate } from "@leaderlab/experiments";
import { createFakeTerminal } from "@leaderlab/lncli/testing";
import { runCommand } from "../run-command.ts";
import { runAt, startAt } from "../testing/fake-terminal.ts";
import { replaceBuiltin, tempFolder } from "../testing/fixtures.ts";

const folder = mkdtempSync(join(tmpdir(), "leaderlab-sim-"));
after(() => rmSync(folder, { recursive: true }));

async function run(...argv: string[]) {
  const terminal = createFakeTerminal();
  const ending = await runCommand(argv, terminal);
  return { ending, out: terminal.stdout, err: terminal.stderr };
}

test("a simulation prints what happened, and its timeline is replayed event by event", async () => {
  const path = join(folder, "run.jsonl");
  const { ending, out } = await run("sim", "--nodes=3", "--for=6m", "--timeline", path);
  assert.deepEqual(ending, { code: 0 });
  assert.match(out, /^seed 1: 3 nodes, TTL 10 s, faults: chaos; /);
  assert.match(out, /, timeline [0-9a-f]{16}\n/);
  assert.match(out, /\d+ failovers?: .* s at best/);
  assert.match(out, /No invariant was broken\.\n$/);
  const same = await run("replay", path);
  assert.deepEqual(same.ending, { code: 0 });
  assert.match(same.out, /^\d+ events, each as recorded\.\n$/);
  const lines = readFileSync(path, "utf8").split("\n");
  lines[5] = lines[5]?.replace(/"atMs":[\d.]+/, '"atMs":0.5') ?? "";
  writeFileSync(path, lines.join("\n"));
  const other = await run("replay", path);
  assert.deepEqual(other.ending, { code: 1 });
  assert.match(other.out, /^The timelines differ at event 5:\n {2}recorded: .*"atMs":0\.5/);
  lines[0] = lines[0]?.replace(/"revision":\d+/, '"revision":1') ?? "";
  writeFileSync(path, lines.join("\n"));
  const older = await run("replay", path);
  assert.deepEqual(older.ending, { code: 2 });
  assert.match(
    older.out,
    /^The recording is intact: \d+ events.*\nThe timelines differ at event 5:/,
  );
});

test("several seeds run on all cores, with the results of each by itself", async () => {
  const resultOf = async (...argv: string[]) => {
    const { ending, out } = await run("sim", "--nodes=2", "--for=3m", "--json", ...argv);
    assert.deepEqual(ending, { code: 0 });
    const { tookMs: _tookMs, evidence: _evidence, ...outcome } = JSON.parse(out);
    return outcome;
  };
  const together = await resultOf("--seed=3", "--runs=4");
  const alone = await resultOf("--seed=6");
  assert.deepEqual(together, { ...alone, runs: 4 });
});

test("what cannot be simulated or replayed is refused with exit code 2", async () => {
  const noHeader = join(folder, "none.jsonl");
  writeFileSync(noHeader, "{}\n");
  for (const [argv, said] of [
    [["sim", "--for=0s"], /--for takes a duration above 0/],
    [["sim", "--profile=some"], /--profile takes none, failovers or chaos, not "some"/],
    [["sim", "--nodes=0"], /--nodes takes a whole number from 1 to 10000/],
    [["sim", "--runs=2", "--timeline=x"], /--timeline cannot be combined with --runs/],
    [["replay"], /expected exactly one file/],
    [["replay", join(folder, "absent")], /cannot read/],
    [["replay", noHeader], /none\.jsonl:1:1: expected a header/],
  ] as const) {
    const { ending, err } = await run(...argv);
    assert.deepEqual(ending, { code: 2 }, argv.join(" "));
    assert.match(err, said);
  }
});

const brief = ["sim", "--nodes=1", "--for=3600ms", "--profile=none", "--ttl=3"];
const briefShape = { nodes: 1, ttlSeconds: 3, durationMs: 3600 };

test("on one core the seeds are tried in order, and seed 0 is a seed like any other", async (t) => {
  replaceBuiltin(t, os, "availableParallelism", () => 1);
  for (const runs of [1, 2]) {
    const { stdout } = await runAt([...brief, "--seed=0", `--runs=${runs}`, "--json"]);
    const result = await simulate({ seed: runs - 1, ...briefShape }, []);
    const { evidence, ...outcome } = JSON.parse(stdout);
    assert.deepEqual(outcome, {
      version: 1,
      status: "pass",
      result,
      runs,
      seed: runs - 1,
      tookMs: 0,
      verdict: "pass",
      missing: [],
    });
    assert.equal(evidence.passedSeeds, runs);
  }
});

test("a long run reports its progress each second, and is cut short after its limit", async () => {
  let seconds = 0;
  // A second passes with each look at the clock until the first report, and then the limit does.
  const lines: string[] = [];
  const clock = {
    ...createVirtualClock(),
    now: () => (lines.length === 0 ? ++seconds * 1000 : 1_000_000),
  };
  const { terminal, ended } = startAt([...brief, "--for=9h"], {
    clock,
    err: (text) => lines.push(text),
  });
  assert.deepEqual(await ended, { code: 2 });
  assert.match(lines.join(""), /^seed 1: 0\.\d\d of 9\.00 virtual hours, \d+ events\n$/);
  assert.match(
    terminal.stdout,
    /; 999\.0 s\n.*\n {2}no failover\n.*was cut short\.\nInconclusive:\n.*raise --timeout/s,
  );
});

test("a timeline that cannot be written gives exit code 2", {
  skip: !existsSync("/dev/full"),
}, async () => {
  const { ending, stdout, stderr } = await runAt([...brief, "--timeline=/dev/full"]);
  assert.match(stdout, /No invariant was broken/);
  assert.deepEqual(ending, { code: 2 });
  assert.match(stderr, /ENOSPC/);
});

const window = { count: 2, longestMs: 1500, totalMs: 900_000 };
const passing = {
  violations: [],
  events: 9,
  hash: "0123456789abcdefff",
  ranMs: 5_400_000,
  isCutShort: false,
  verdict: "pass",
  evidence: { scheduledFaults: 2, effectiveFaults: 1, elections: 1, invariantChecks: {} },
  failoversMs: Array.from({ length: 200 }, (_, index) => (200 - index) * 1000),
  windows: { overlap: window },
} as unknown as SimulationResult;
const violation = { invariant: "oneLeader", message: "two lead", atMs: 1 };
const failing = { ...passing, violations: [violation], verdict: "fail" };

/** Replaces the machine by one with two cores, whose workers answer when the test does. */
function scriptWorkers(t: TestContext) {
  const bySeed = new Map<number, EventEmitter>();
  const running = new Set<EventEmitter>();
  let over = new Int32Array(1);
  class Worker extends EventEmitter {
    constructor(_code: string, { workerData }: { workerData: { stopFlag: typeof over } }) {
      super();
      over = workerData.stopFlag;
      running.add(this);
    }
    postMessage = ({ simulation }: { simulation: { seed: number } }) =>
      bySeed.set(simulation.seed, this);
    terminate = () => running.delete(this);
  }
  replaceBuiltin(t, os, "availableParallelism", () => 2);
  replaceBuiltin(t, workerThreads, "Worker", Worker);
  return {
    running,
    seeds: () => [...bySeed.keys()],
    isOver: () => over[0] === 1,
    async answer(seed: number, event: "message" | "error", value: object) {
      while (!bySeed.has(seed)) await settle();
      bySeed.get(seed)?.emit(event, value);
      await settle();
    },
  };
}

test("of several failing seeds the first counts, even when it ends last; it is written for replay", async (t) => {
  const workers = scriptWorkers(t);
  const clock = createVirtualClock();
  const out = join(tempFolder(t), "a", "b");
  const { terminal, ended } = startAt([...brief, "--runs=9", `--output=${out}`], { clock });
  await workers.answer(1, "message", passing);
  await clock.advance(1000);
  await workers.answer(3, "message", failing);
  await clock.advance(999);
  await workers.answer(2, "message", failing);
  assert.deepEqual(await ended, { code: 1 });
  assert.deepEqual([workers.seeds(), workers.running.size, clock.pending], [[1, 2, 3], 0, 0]);
  const path = join(out, "leaderlab-sim-2.jsonl");
  assert.equal(
    terminal.seen,
    `2 of 9 seeds
seed 2 breaks oneLeader: two lead; shrinking …
2 seeds from 1 to 2: 1 nodes, TTL 3 s, faults: none; 2.0 s
Broken: oneLeader: two lead
The shortest schedule that still breaks it, seed 2, 1 nodes:
  no fault at all
Run it again:
  npx --no leaderlab replay ${path}
`,
  );
  assert.match((await run("replay", path)).out, /^[1-9]\d* events, each as recorded/);
});

test("at the time limit the workers are stopped, and no further seed is tried", async (t) => {
  const workers = scriptWorkers(t);
  const clock = createVirtualClock();
  const { terminal, ended } = startAt([...brief, "--runs=9", "--timeout=5"], { clock });
  await workers.answer(1, "message", passing);
  await clock.advance(4999);
  assert.equal(workers.isOver(), false);
  await clock.advance(1);
  assert.equal(workers.isOver(), true);
  for (const seed of [2, 3]) await workers.answer(seed, "message", passing);
  assert.deepEqual([await ended, workers.seeds()], [{ code: 0 }, [1, 2, 3]]);
  assert.match(
    terminal.stdout,
    /^3 seeds from 1 to 3: .*\nExercised: 3 of 9 seeds; 6 faults, 3 seen to take effect; .*\nNo invariant was broken\.\n$/,
  );
});

test("the summary of a single seed has the spread of its failovers, and each kind of window", async (t) => {
  const workers = scriptWorkers(t);
  const { terminal, ended } = startAt([...brief, "--runs=2", `--output=${tempFolder(t)}`]);
  await workers.answer(1, "message", failing);
  await workers.answer(2, "message", passing);
  await ended;
  assert.deepEqual(terminal.stdout.split("\n").slice(1, 4), [
    "  1.50 virtual hours, 9 events, timeline 0123456789abcdef",
    "  200 failovers: 1.00 s at best, 101.00 s median, 199.00 s p99, 200.00 s at worst",
    "  overlap: 2, longest 1.5 s, total 900.0 s",
  ]);
});

test("the error of a worker ends the search with exit code 2", async (t) => {
  const workers = scriptWorkers(t);
  const { terminal, ended } = startAt([...brief, "--runs=2"]);
  await workers.answer(1, "error", new Error("out of memory"));
  assert.deepEqual(await ended, { code: 2 });
  const message =
    "leaderlab sim: unexpected: out of memory (LEADERLAB_STACK=1 prints a stack trace)\n";
  assert.equal(terminal.stderr, message);
});

test("a timeline names the shape of its run, and Ctrl-C discards one that is not complete", async (t) => {
  const folder = tempFolder(t);
  const path = join(folder, "run.jsonl");
  const shapeOf = async (...flags: string[]) => {
    await run(...brief, `--timeline=${path}`, ...flags);
    return JSON.parse(readFileSync(path, "utf8").split("\n")[0] ?? "").options;
  };
  assert.deepEqual(await shapeOf(), briefShape);
  const more = await shapeOf("--etcd-members=2", "--ttl=2");
  assert.deepEqual(more, { ...briefShape, ttlSeconds: 2, etcdMembers: 2 });
  const complete = readFileSync(path, "utf8");
  const sim = startAt([...brief, `--timeline=${path}`], {
    onSignal: (listener) => listener("SIGINT"),
    end(ending) {
      sim.exit();
      throw new Error(JSON.stringify(ending));
    },
  });
  await sim.ended;
  assert.match(sim.terminal.stderr, /\{"signal":"SIGINT"\}/);
  assert.deepEqual([readdirSync(folder), readFileSync(path, "utf8")], [["run.jsonl"], complete]);
});

test("a search that is too short for any fault is inconclusive", async () => {
  for (const flag of ["--profile=chaos", "--profile=failovers", "--for=0.36ms"]) {
    const { ending, out } = await run(...brief, flag);
    assert.deepEqual(ending, { code: 2 }, flag);
    assert.match(out, /\nInconclusive:\n.*(raise --for|simulate for longer).*\n$/);
  }
});

test("a violation is reported although its timeline cannot be written", async (t) => {
  const workers = scriptWorkers(t);
  const notAFolder = join(tempFolder(t), "file");
  writeFileSync(notAFolder, "");
  const { terminal, ended } = startAt([...brief, "--runs=2", `--output=${notAFolder}`]);
  for (const seed of [1, 2]) await workers.answer(seed, "message", failing);
  assert.deepEqual(await ended, { code: 1 });
  assert.match(terminal.seen, /Broken: oneLeader.*the timeline could not be written/s);
});

test("a recording without events is inconclusive, whichever release made it", async (t) => {
  const path = join(tempFolder(t), "empty.jsonl");
  const header = {
    format: "leaderlab-timeline",
    version: 1,
    seed: 1,
    options: briefShape,
    schedule: [],
  };
  writeFileSync(path, JSON.stringify(header));
  const { ending, out } = await run("replay", path);
  assert.deepEqual(ending, { code: 2 });
  assert.match(out, /has no events to compare/);
});
