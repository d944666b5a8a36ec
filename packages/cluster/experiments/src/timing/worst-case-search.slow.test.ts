import assert from "node:assert/strict";
import { test } from "node:test";
import { failedCheckChance } from "@leaderlab/lnd-timing";
import { readScenario } from "../scenarios/read-scenario.ts";
import { scenarioSchema } from "../scenarios/scenario.ts";
import { ScenarioRun } from "../scenarios/scenario-run.ts";
import { readElectionSettings } from "./fault-timing.ts";
import { longestWindowMs } from "./longest-window.ts";
import { WorstCaseSearch } from "./worst-case-search.ts";
import { formatRunFile } from "./worst-run-file.ts";

const serves = (node: string) => ({ kind: "state", node, state: "SERVER_ACTIVE" });
const cut = { inject: { kind: "blackhole", link: "lnd-1:etcd" }, as: "cut" };

function build(steps: readonly object[], more: object = {}) {
  const settings = { nodes: 2, ttl: "90s", healthCheck: { interval: "30s" }, expect: [], ...more };
  const first = { await: serves("lnd-1") };
  return scenarioSchema.parse({ scenario: "a", title: "a", steps: [first, ...steps], ...settings });
}

const partition = build([cut, { after: "150s", undo: "cut" }]);

test("split brain is longest for a later leader whose clients are calling", async () => {
  const search = new WorstCaseSearch({ scenario: partition, triesInvoices: false });
  const runs = [await search.play(0, 1), await search.play(2, 1), await search.play(4, 1)];
  assert.deepEqual(
    runs.map(({ leader, hasClients }) => [leader, hasClients]),
    [
      ["successor", true],
      ["first", true],
      ["successor", false],
    ],
  );
  const [worst = 0, first = 0, idle = 0] = runs.map(({ harm }) => harm.twoLeadersMs);
  assert.ok(worst > 32_000 && first < worst - 20_000, `${worst} and ${first} ms`);
  assert.ok(Math.abs(worst - idle - 30_000) < 1000, `${worst} and ${idle} ms`);
});

test("a saved run passes, with the figure that the search found", async () => {
  const played = await new WorstCaseSearch({ scenario: partition, etcdLatencyMs: 2 }).play(0, 1);
  const text = await formatRunFile(played);
  assert.match(text, /kind: partition/);
  const scenario = readScenario(text, "worst.yaml");
  const olderText = text.replace("kind: partition", "kind: blackhole");
  assert.deepEqual(readScenario(olderText, "older.yaml"), scenario);
  const run = await ScenarioRun.start({ scenario, seed: 1 });
  await run.runToEnd(3_600_000);
  assert.equal(run.outcome().verdict, "pass");
  const overlapMs = longestWindowMs(run.events, "overlap", 0);
  assert.ok(overlapMs > 25_000 && Math.abs(overlapMs - played.harm.twoLeadersMs) < 100);
});

test("the handover before the fault counts neither as harm nor against the expectations", async () => {
  const expect = [
    { never: { kind: "exited" } },
    { never: { kind: "failover" } },
    { window: "noLeader", lasts: ["0s", "0s"] },
    { window: "noInvoice", lasts: ["0s", "0s"] },
  ];
  const slow = { inject: { kind: "latency", link: "lnd-1:etcd", latencyMs: 1 } };
  const scenario = build([slow, { after: "10s" }], { expect, nodes: 3, probes: true });
  const { leader, harm, verdicts } = await new WorstCaseSearch({ scenario }).play(0, 1);
  assert.equal(leader, "successor");
  assert.deepEqual(harm, { noInvoiceMs: 0, twoLeadersMs: 0, wrongTrafficMs: 0 });
  assert.deepEqual(
    verdicts.filter(({ problem }) => problem !== undefined),
    [],
  );
});

test("a scenario without room for a handover keeps its first leader", async () => {
  const crash = [{ kill: "lnd-1" }];
  for (const scenario of [
    build(crash, { nodes: 1, ttl: "3s" }),
    build(crash, { wrongPassword: ["lnd-2"], ttl: "3s" }),
    build([{ call: { node: "lnd-1", method: "GetInfo" } }, ...crash], { ttl: "3s" }),
  ]) {
    const run = await new WorstCaseSearch({ scenario, triesInvoices: false }).play(0, 1);
    assert.deepEqual([run.leader, run.harm.noInvoiceMs > 0], ["first", true]);
  }
});

test("a short partition makes the leader exit as often as the formula says", async () => {
  const scenario = build([cut, { after: "15s", undo: "cut" }, { after: "5s" }], {
    healthCheck: { interval: "20s" },
  });
  const search = new WorstCaseSearch({ scenario, triesInvoices: false });
  const exits = async (index: number) =>
    (await search.play(index, 1)).events.some(({ kind }) => kind === "leadershipLost");
  assert.equal(failedCheckChance(readElectionSettings(scenario), 15_000), 0.5);
  // These runs begin just after a check, just before one, and at 64 % of the interval.
  assert.deepEqual([await exits(0), await exits(1), await exits(9)], [false, true, true]);
});

test("errors name the steps of the user's file, and a scenario needs a fault", async () => {
  const scenario = build([{ stop: "lnd-1" }, { undo: "x" }], { ttl: "3s" });
  const { verdicts } = await new WorstCaseSearch({ scenario }).play(0, 1);
  assert.equal(verdicts[0]?.problem, "step 3: undo: there is no fault named x");
  assert.throws(() => new WorstCaseSearch({ scenario: build([]) }), /breaks something/);
});

test("the search's own steps neither move, answer nor count as the user's", async () => {
  const play = (steps: readonly object[], expect: readonly object[]) =>
    new WorstCaseSearch({
      scenario: build(steps, { expect }),
      etcdLatencyMs: 2,
      triesInvoices: false,
    }).play(0, 1);
  const late = await play([cut, { await: { kind: "failover" }, within: "5s" }], []);
  assert.match(late.verdicts[0]?.problem ?? "", /^step 3: failover did not happen/);

  const { as: _, ...unnamed } = cut;
  const { verdicts, evidence, harm } = await play(
    [unnamed, { after: "1s", undo: "fault-1" }, { after: "2m" }],
    [
      { event: { kind: "faultInjected" }, times: 1 },
      { event: { kind: "walletCreated" } },
      { never: { kind: "callSent" } },
    ],
  );
  assert.deepEqual(
    verdicts.flatMap(({ problem }) => problem ?? []),
    [],
  );
  assert.deepEqual(
    [evidence.steps, evidence.faults, evidence.failovers, harm.twoLeadersMs],
    [4, 1, 0, 0],
  );
});

test("a harmless run is not saved with the handover's downtime", async () => {
  const scenario = build([cut, { after: "1s", undo: "cut" }]);
  const run = await new WorstCaseSearch({ scenario, triesInvoices: false }).play(0, 1);
  assert.match(await formatRunFile(run), /it predicts no split brain/);
});

test("a fault that hits nothing without clients is played with them", async () => {
  const slowReads = { inject: { kind: "rpcDelay", method: "Range", delayMs: 100 }, as: "slow" };
  const expect = [{ never: { kind: "exited" } }];
  const scenario = build([slowReads, { after: "5s", undo: "slow" }], { expect, ttl: "12s" });
  const { verdict, hasClients } = await new WorstCaseSearch({ scenario }).play(4, 1);
  assert.deepEqual([verdict, hasClients], ["pass", true]);
});
