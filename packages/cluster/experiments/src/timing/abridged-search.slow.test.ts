import assert from "node:assert/strict";
import { test } from "node:test";
import { getSeeds } from "@leaderlab/clock/testing";
import { forkRandom } from "@leaderlab/cluster-core/memory";
import type { TimelineEvent } from "@leaderlab/cluster-core/state";
import { MemoryEtcdClient } from "@leaderlab/cluster-core/testing";
import { stepsLimitMs } from "../scenarios/run-scenario.ts";
import { type ScenarioStep, scenarioSchema } from "../scenarios/scenario.ts";
import { ScenarioRun } from "../scenarios/scenario-run.ts";
import { WorstCaseSearch } from "./worst-case-search.ts";

/** The faults of `timing` and of "Your cluster", each with the step that ends it. */
const incidents: readonly (readonly [begin: ScenarioStep, end: ScenarioStep])[] = [
  [{ kill: "etcd" }, { start: "etcd" }],
  [{ pause: "lnd-1" }, { resume: "lnd-1" }],
  [{ inject: { kind: "blackhole", link: "lnd-1:etcd" }, as: "cut" }, { undo: "cut" }],
  [{ kill: "lnd-1" }, { start: "lnd-1" }],
  [{ stop: "lnd-1" }, { start: "lnd-1" }],
  [{ admin: { action: "revokeLease", node: "lnd-1" } }, {}],
];

/** Returns the events that the reported figures are measured between. */
function listMilestones(events: readonly TimelineEvent[], untilMs: number) {
  const kinds = ["failover", "leaseExpired", "leadershipLost", "windowOpened", "windowClosed"];
  return events.filter(({ kind, atMs }) => kinds.includes(kind) && atMs <= untilMs);
}

interface Overrides {
  readonly fields?: object;
  readonly etcdLatencyMs?: number;
  readonly index?: number;
}

async function assertReproduces(seed: number, overrides: Overrides = {}): Promise<void> {
  const random = forkRandom(seed, "incident");
  const draw = (min: number, max: number) => min + Math.floor(random.nextFloat() * (max - min + 1));
  const [begin, end] = incidents[seed % incidents.length] ?? assert.fail();
  const scenario = scenarioSchema.parse({
    scenario: "incident",
    title: "incident",
    ttl: `${draw(3, 30)}s`,
    healthCheck: { interval: `${draw(2, 30)}s` },
    nodes: draw(2, 5),
    supervised: true,
    probes: true,
    steps: [
      { await: { kind: "state", state: "SERVER_ACTIVE" } },
      begin,
      { after: `${draw(20, 60)}s`, ...end },
    ],
    expect: [],
    ...overrides.fields,
  });
  const { etcdLatencyMs = [0, 0, 3, 40][draw(0, 3)] ?? 0, index = draw(0, 6) } = overrides;
  const options = { scenario, etcdLatencyMs, triesInvoices: false, abridgesStartup: true };
  const abridged = await new WorstCaseSearch(options).play(index, seed);
  const exact = await ScenarioRun.start({ scenario: abridged.scenario, seed });
  await exact.runToEnd(stepsLimitMs);
  const found = listMilestones(abridged.events, exact.nowMs);
  const expected = listMilestones(exact.events, exact.nowMs);
  assert.ok(expected.length > 0);
  assert.deepEqual(
    found.map(({ kind }) => kind),
    expected.map(({ kind }) => kind),
  );
  const errorsMs = found.map(({ atMs }, index) => Math.abs(atMs - (expected[index]?.atMs ?? 0)));
  assert.ok(Math.max(...errorsMs) <= 5, `off by ${Math.max(...errorsMs)} ms`);
}

// Each incident gets one seed, or two with LEADERLAB_THOROUGH.
const seedsPerIncident = process.env["LEADERLAB_THOROUGH"] === "1" ? 2 : 1;
for (const seed of getSeeds(seedsPerIncident * incidents.length)) {
  test(`a run of an abridged search reproduces with the exact startup, to within 5 ms (LEADERLAB_SEED=${seed})`, () =>
    assertReproduces(seed));
}

test("a search on three etcd members or on Postgres, whose calls take longer, reproduces too", async () => {
  await assertReproduces(3, { fields: { etcdMembers: 3 } });
  await assertReproduces(3, { fields: { database: "postgres" } });
});

test("a distant etcd still delays a takeover that derives no keys", () =>
  assertReproduces(3, {
    fields: { lnd: { "*": ["--sim.kdf-time=0s"] } },
    etcdLatencyMs: 50,
    index: 0,
  }));

test("a latency that begins while the first leader starts delays all of its reads", async () => {
  for (const seed of [3, 9, 15])
    await assertReproduces(seed, { fields: { nodes: 5 }, etcdLatencyMs: 40, index: 1 });
});

test("an abridged startup makes a tenth of the reads, unless its link loses packets", async (t) => {
  const { mock } = t.mock.method(MemoryEtcdClient.prototype, "get");
  const countReads = async (abridgesStartup: boolean, ...faults: readonly ScenarioStep[]) => {
    const steps = [
      ...faults,
      { start: "lnd-1" },
      { await: { kind: "state", state: "SERVER_ACTIVE" } },
    ];
    const fields = { version: 3, scenario: "a", title: "a", nodes: 1, startsNodes: false, steps };
    const scenario = scenarioSchema.parse({ ...fields, expect: [] });
    mock.resetCalls();
    await (await ScenarioRun.start({ scenario, seed: 1, abridgesStartup })).runToEnd(stepsLimitMs);
    return mock.callCount();
  };
  const exact = await countReads(false);
  const link = "lnd-1:etcd";
  assert.ok((await countReads(true)) < exact / 10);
  assert.ok(
    (await countReads(true, { inject: { kind: "latency", link, latencyMs: 10 } })) < exact / 10,
  );
  assert.equal(await countReads(true, { inject: { kind: "loss", link, rate: 0.01 } }), exact);
});
