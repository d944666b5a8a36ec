import assert from "node:assert/strict";
import { test } from "node:test";
import { getSeeds } from "@leaderlab/clock/testing";
import { forkRandom } from "../runtimes/memory/fork-random.ts";
import { stepsLimitMs } from "../scenarios/run-scenario.ts";
import { type ScenarioStep, scenarioSchema } from "../scenarios/scenario.ts";
import { ScenarioRun } from "../scenarios/scenario-run.ts";
import type { TimelineEvent } from "../timeline/timeline-event.ts";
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

async function assertReproduces(seed: number, fields: object = {}): Promise<void> {
  const random = forkRandom(seed, "incident");
  const draw = (min: number, max: number) => min + Math.floor(random.nextFloat() * (max - min + 1));
  const [begin, end] = incidents[seed % incidents.length] ?? assert.fail();
  const scenario = scenarioSchema.parse({
    scenario: "incident",
    title: "incident",
    ttl: `${draw(3, 30)}s`,
    healthCheck: { interval: `${draw(2, 30)}s` },
    supervised: true,
    steps: [
      { await: { kind: "state", state: "SERVER_ACTIVE" } },
      begin,
      { after: `${draw(20, 60)}s`, ...end },
    ],
    expect: [],
    ...fields,
  });
  const etcdLatencyMs = [0, 0, 3, 40][draw(0, 3)] ?? 0;
  const options = { scenario, etcdLatencyMs, triesInvoices: false, abridgesStartup: true };
  const abridged = await new WorstCaseSearch(options).play(draw(0, 6), seed);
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

for (const seed of getSeeds(12)) {
  test(`a run of an abridged search reproduces with the exact startup, to within 5 ms (LEADERLAB_SEED=${seed})`, () =>
    assertReproduces(seed));
}

test("it also reproduces with three etcd members, and with Postgres", async () => {
  await assertReproduces(3, { etcdMembers: 3 });
  await assertReproduces(3, { database: "postgres" });
});
