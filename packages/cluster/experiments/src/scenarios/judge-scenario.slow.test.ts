import assert from "node:assert/strict";
import { test } from "node:test";
import { startMemoryCluster } from "@leaderlab/cluster-core/memory";
import { WorstCaseSearch } from "../timing/worst-case-search.ts";
import { runScenario, scenarioCluster } from "./run-scenario.ts";
import type { Scenario } from "./scenario.ts";
import { ScenarioRun } from "./scenario-run.ts";
import { buildScenario, runUntil, withoutLnd } from "./testing/run-until.ts";

async function run(fields: object) {
  const scenario = buildScenario(fields);
  await using cluster = await startMemoryCluster({ seed: 1, ...scenarioCluster(scenario) });
  return await runScenario(scenario, cluster);
}

async function assertInconclusive(fields: object, reason: RegExp) {
  const { verdict, holds, missing } = await run(fields);
  assert.deepEqual([verdict, holds], ["inconclusive", false], JSON.stringify(fields));
  assert.match(missing.join("\n"), reason);
}

const serving = { await: { kind: "state", state: "SERVER_ACTIVE" } };
const wait = { after: "2s" };
const noExit = [{ never: { kind: "exited" } }];
const cut = { inject: { kind: "blackhole", link: "lnd-1:etcd" } };

test("a pass states what was exercised", async () => {
  const steps = [serving, { kill: "lnd-1" }, { await: { kind: "failover" } }];
  const { verdict, holds, missing, evidence } = await run({ steps, expect: noExit });
  const { invariantChecks, ...counts } = evidence;
  assert.deepEqual([verdict, holds, missing, invariantChecks.leaseKept], ["pass", true, [], 1]);
  assert.deepEqual(counts, {
    steps: 3,
    faults: 1,
    effectiveFaults: 1,
    elections: 2,
    failovers: 1,
    etcdResponses: 0,
  });
});

test("a scenario without a real expectation is inconclusive", async () => {
  await assertInconclusive({ steps: [serving, wait] }, /no expectations; add one/);
  await assertInconclusive({ steps: [serving, wait], expect: [{ state: {} }] }, /names no node/);
});

test("a watchdog's kill is ruled out only by a run that had a watchdog", async () => {
  const never = { kind: "killed", killedBy: "watchdog" };
  const fields = { ttl: "10s", steps: [serving, wait], expect: [{ never }] };
  await assertInconclusive(fields, /there was no watchdog; set `watchdog: true`/);
  assert.equal((await run({ ...fields, watchdog: true })).verdict, "pass");
});

test("`never: fenced` is inconclusive without a fence", async () => {
  const fields = { steps: [serving, wait], expect: [{ never: { kind: "fenced" } }] };
  await assertInconclusive(fields, /there was no fence; set `fence: true`/);
  assert.equal((await run({ ...fields, fence: true })).verdict, "pass");
});

test("`never` is inconclusive if its pattern could not have matched", async () => {
  const cases = [
    [{ kind: "exited", nod: "lnd-1" }, /no field "nod"; did you mean node/],
    [{ kind: "exited", code: "1" }, /type number/],
    [{ kind: "exited", node: null }, /node is never null/],
    [{ kind: "exited", node: "lnd-9" }, /lnd-9 never ran/],
    [{ kind: "exited", node: "etcd" }, /etcd is not a node/],
    [{ kind: "killed", node: "app" }, /app is not a node/],
    [{ kind: "failover", to: "proxy" }, /proxy is not a node/],
    [{ kind: "clientKilled", client: "lnd-1" }, /lnd-1 is not an etcd client/],
    [{ kind: "deposedWrite" }, /nothing wrote to a node/],
    [{ kind: "violation", invariant: "clusterRecovers" }, /leaderlab sim/],
    [{ kind: "violation", invariant: "proxyReachesLeader" }, /no request went through the proxy/],
    [{ kind: "failover", to: "lnd2" }, /lnd2 never ran/],
    [{ kind: "state", state: "LOKED" }, /did you mean LOCKED/],
    [{ kind: "windowOpened", window: "splitBrain" }, /use one of overlap/],
    [{ kind: "invoiceFailed" }, /set `invoices`/],
    [{ kind: "readinessChanged", isReady: false }, /set `probes: true`/],
    [{ kind: "proxyTurned" }, /set `proxy: true`/],
    [{ kind: "memberStopped" }, /set `etcdMembers`/],
    [{ kind: "channelClosed" }, /no channel was opened/],
    [{ kind: "paymentEnded" }, /add a `pay` step/],
    [{ kind: "lockLost", client: "app" }, /lock was never acquired/],
    [{ kind: "etcdAnswered", key: "other" }, /no client sent a matching request/],
  ] as const;
  const steps = [serving, { etcd: { get: "k" } }, wait];
  const { verdict, verdicts } = await run({ steps, expect: cases.map(([never]) => ({ never })) });
  assert.equal(verdict, "inconclusive");
  for (const [index, [, reason]] of cases.entries())
    assert.match(verdicts[index]?.missing ?? "", reason);
});

test("the absence of trouble proves nothing if no node ran or served", async () => {
  await assertInconclusive({ ...withoutLnd, steps: [wait], expect: noExit }, /no node was started/);
  const stuck = {
    lnd: { "*": ["--sim.hold-in=RPC_ACTIVE"] },
    steps: [wait],
  };
  for (const expectation of [
    { never: { kind: "failover" } },
    { window: "noLeader", lasts: ["0s", "1s"] },
  ]) {
    await assertInconclusive({ ...stuck, expect: [expectation] }, /no node ever served/);
  }
});

test("a window that could not have opened, or has not closed, is inconclusive", async () => {
  const lasts = ["0s", "1m"];
  const steps = [serving, wait];
  await assertInconclusive(
    { nodes: 1, steps, expect: [{ window: "overlap", lasts }] },
    /takes two nodes/,
  );
  for (const [window, nodes] of [
    ["overlap", ["lnd-1"]],
    ["noLeader", ["lnd-1"]],
    ["leaderWithoutKey", []],
  ]) {
    await assertInconclusive({ steps, expect: [{ window, nodes, lasts }] }, /`nodes`/);
  }
  const outage = { nodes: 1, invoices: "1s", steps: [serving, wait, { kill: "lnd-1" }, wait] };
  for (const window of ["noLeader", "noInvoice"]) {
    await assertInconclusive({ ...outage, expect: [{ window, lasts }] }, /still open/);
  }
});

test("a short window does not excuse a longer one", async () => {
  const outage = (after: string) => [{ pause: "lnd-1" }, { after, resume: "lnd-1" }, wait];
  const steps = [serving, ...outage("100ms"), ...outage("3s")];
  const expect = [
    { window: "noLeader", lasts: ["0s", "1s"] },
    { window: "noLeader", lasts: ["0s", "4s"] },
    { window: "noLeader", lasts: ["50ms", "1s"] },
  ];
  const { verdicts } = await run({ nodes: 1, ttl: "60s", steps, expect });
  assert.deepEqual(
    verdicts.slice(0, 3).map(({ problem, missing }) => problem ?? missing),
    ["it took 3.00 s", undefined, undefined],
  );
  const stillOpen = [serving, ...outage("100ms"), { pause: "lnd-1" }, wait];
  await assertInconclusive(
    { nodes: 1, ttl: "60s", steps: stillOpen, expect: [expect[1]] },
    /still open/,
  );
});

test("a pattern's nodes match in any order", async () => {
  const steps = [serving, cut, { await: { kind: "windowOpened", window: "overlap" } }, wait];
  const never = { kind: "windowOpened", nodes: ["lnd-2", "lnd-1"] };
  assert.equal((await run({ steps, expect: [{ never }] })).verdict, "fail");
});

test("a lock that was never acquired cannot be lost", async () => {
  const lock = (by: string) => ({ etcd: { lock: "job", ttl: "5s", by } });
  const steps = [lock("first"), wait, lock("second"), wait];
  const expect = ["first", "second"].map((client) => ({ never: { kind: "lockLost", client } }));
  await assertInconclusive(
    { ...withoutLnd, steps, expect },
    /^never lockLost second: .*acquired.*$/,
  );
});

test("an open window lasts until the end of the run, which may take hours", async () => {
  const steps = [serving, { kill: "lnd-1" }, { after: "2h" }];
  const expect = [{ window: "noLeader", lasts: ["0s", "5s"] }];
  const { verdict, verdicts } = await run({ nodes: 1, steps, expect });
  assert.deepEqual([verdict, verdicts[0]?.problem], ["fail", "it took 7200.00 s"]);
  const endless = await run({ ...withoutLnd, steps: [{ after: "25h" }] });
  assert.match(endless.verdicts[0]?.problem ?? "", /more than a day/);
});

test("a run that ends before a fault can have consequences is inconclusive", async () => {
  await assertInconclusive({ expect: noExit }, /as soon as it started/);
  const steps = [serving, { kill: "lnd-2" }];
  for (const expect of [noExit, [{ state: { "lnd-1": "SERVER_ACTIVE" } }]]) {
    await assertInconclusive({ steps, expect }, /right after step 2.*end with a wait/);
  }
  assert.equal((await run({ steps, expect: [{ state: { "lnd-2": "down" } }] })).verdict, "pass");
});

test("no split brain is inconclusive until the cut-off leader's successor could serve", async () => {
  const expect = [{ never: { kind: "windowOpened", window: "overlap" } }];
  const settings = { ttl: "30s", healthCheck: { interval: "1m" }, expect };
  const unheard = { inject: { kind: "dropKeepAlives", link: "lnd-1:etcd" } };
  for (const fault of [cut, unheard, { pause: "lnd-1" }]) {
    const steps = [serving, fault, { after: "15s" }];
    await assertInconclusive({ ...settings, steps }, /before the lease of lnd-1 could expire/);
  }
  const elected = { await: { kind: "elected", node: "lnd-2" } };
  await assertInconclusive(
    { ...settings, steps: [serving, cut, elected] },
    /lnd-2 was taking over/,
  );

  const judge = async (...steps: object[]) =>
    (await run({ ...settings, steps: [serving, ...steps] })).verdict;
  assert.equal(await judge(cut, { after: "3m" }), "fail");
  assert.equal(await judge({ ...cut, as: "cut" }, { after: "15s", undo: "cut" }, wait), "pass");
  assert.equal(await judge({ kill: "lnd-1" }, wait), "pass");
});

test("a fault counts only if it affected something", async () => {
  const link = "lnd-1:etcd";
  const method = "LeaseKeepAlive";
  const pairs = [
    [cut.inject, { kind: "blackhole", link: "client:lnd-1" }],
    [
      { kind: "reset", link },
      { kind: "reset", link: "client:lnd-2" },
    ],
    [
      { kind: "latency", link, latencyMs: 5 },
      { kind: "latency", link, latencyMs: 0 },
    ],
    [
      { kind: "dropKeepAlives", link },
      { kind: "dropKeepAlives", link, lease: "1" },
    ],
    [
      { kind: "duplicate", link, rate: 1 },
      { kind: "slowClose", link, delayMs: 5 },
    ],
    [
      { kind: "rpcDelay", method, delayMs: 5 },
      { kind: "rpcError", method: "Put", code: "INTERNAL" },
    ],
    [
      { kind: "clockDrift", node: "lnd-1", partsPerMillion: 9 },
      { kind: "clockDrift", node: "lnd-2", partsPerMillion: 0 },
    ],
    [{ kind: "etcdDown" }, { kind: "etcdDown" }],
  ];
  for (const pair of pairs) {
    const steps = [serving, ...pair.map((inject) => ({ inject })), wait];
    const { missing, evidence } = await run({ steps, expect: noExit });
    assert.deepEqual([evidence.faults, evidence.effectiveFaults], [2, 1], JSON.stringify(pair));
    assert.match(missing.join(), /^the fault of step 3 .* had no effect/);
  }
  const blink = { inject: { kind: "pause", node: "lnd-1" }, as: "a", undo: "a" };
  await assertInconclusive({ steps: [serving, blink, wait], expect: noExit }, /had no effect/);
});

test("steps and settings that were silently ignored make the run inconclusive", async () => {
  const expect = [{ event: { kind: "etcdStarted" } }];
  const steps = [{ start: "etcd-1" }, { resume: "etcd-1" }, { kill: "etcd-2" }, { kill: "etcd-2" }];
  await assertInconclusive(
    { ...withoutLnd, etcdMembers: 3, steps, expect },
    /^step 1 .*running.*\nstep 2 .*paused.*\nstep 4 .*down.*$/,
  );
  const channels = [{ from: "lnd", to: "bob", capacity: 20_000 }];
  const settings = { lnd: { lnd1: [] }, wrongPassword: ["lnd-7"], channels };
  await assertInconclusive(
    { ...withoutLnd, ...settings, expect },
    /lnd1.*\n.*lnd-7.*\n.*set `peers`/,
  );
});

test("a failure outweighs missing evidence, and unexercised invariants are not claimed", async () => {
  const { verdict, verdicts } = await run({ ...withoutLnd, steps: [{ kill: "lnd-1" }] });
  assert.deepEqual(
    [verdict, verdicts.map(({ expectation }) => expectation)],
    ["fail", ["every step succeeds"]],
  );
});

test("a run with steps left cannot pass", async () => {
  const steps = [serving, { after: "10s" }];
  const scenarioRun = await runUntil(5000, { steps, expect: noExit });
  assert.equal(scenarioRun.outcome().verdict, "inconclusive");
  await scenarioRun.runToEnd(60_000);
  assert.equal(scenarioRun.outcome().verdict, "pass");
});

test("a phase follows the same rule", async () => {
  const verdictWith = async (...steps: object[]) =>
    (await new WorstCaseSearch({ scenario: buildScenario({ steps, expect: noExit }) }).play(0, 1))
      .verdict;
  assert.equal(await verdictWith(cut), "inconclusive");
  assert.equal(await verdictWith(cut, wait), "pass");
});

test("a scenario literal written for the first release still compiles and runs", async () => {
  const scenario: Scenario = {
    scenario: "a",
    title: "a",
    nodes: 2,
    ttl: "3s",
    startsNodes: true,
    supervised: false,
    fabrics: ["memory"],
    steps: [serving, { inject: { kind: "blackhole", link: "lnd-2:etcd" } }, wait],
    expect: noExit,
  };
  await using cluster = await startMemoryCluster({ seed: 1, ...scenarioCluster(scenario) });
  assert.equal((await runScenario(scenario, cluster)).holds, true);
  const stepwise = await ScenarioRun.start({ scenario, seed: 1 });
  await stepwise.runToEnd(60_000);
  assert.equal(stepwise.outcome().holds, true);
});

test("a scenario whose client reached its limit is inconclusive", async () => {
  const steps = [serving, { kill: "lnd-1" }, { kill: "lnd-2" }, { after: "1001s" }];
  const fields = { nodes: 2, invoices: "10ms", steps, expect: noExit };
  await assertInconclusive(fields, /the client stopped after 100000 invoices/);
});
