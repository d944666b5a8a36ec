import assert from "node:assert/strict";
import { test } from "node:test";
import { startMemoryCluster } from "@leaderlab/cluster-core/memory";
import { latestRelease } from "@leaderlab/lnd-node/release";
import { readScenario } from "./read-scenario.ts";
import { runScenario, scenarioCluster } from "./run-scenario.ts";
import { findRelease, scenarioFlags } from "./scenario-flags.ts";
import { buildScenario, filterEvents, runUntil } from "./testing/run-until.ts";

const read = (line: string) =>
  readScenario(`version: 1\nscenario: a\ntitle: a\nsteps: []\nexpect: []\n${line}`, "a.yaml");
const firstLeads = { await: { kind: "state", node: "lnd-1", state: "SERVER_ACTIVE" } };
const partition = { inject: { kind: "blackhole", link: "lnd-1:etcd" } };

test("a scenario chooses a version for all nodes or for each, quoted or not", () => {
  assert.deepEqual(scenarioFlags(read("lndVersion: 0.20"), "lnd-1"), ["--sim.version=0.20"]);
  const mixed = read('lndVersion: { lnd-1: 0.18.2, "*": master }\nhealthCheck: { attempts: 2 }');
  assert.deepEqual(scenarioFlags(mixed, "lnd-1"), ["--sim.version=0.18.2"]);
  assert.deepEqual(scenarioFlags(mixed, "lnd-2"), [
    "--healthcheck.leader.attempts=2",
    "--sim.version=0.22.0",
  ]);
  assert.throws(
    () => read("lndVersion: 0.16"),
    /a.yaml:6:13: lndVersion: takes a release from 0.17.0 to/,
  );
});

test("a scenario without a version has lnd's real startup time", () => {
  const { version: _, ...scenario } = read("");
  const flags = scenarioFlags(scenario, "lnd-1");
  assert.notDeepEqual(flags, []);
  assert.deepEqual(flags, scenarioFlags({ ...scenario, version: 3 }, "lnd-1"));
});

test("a file of an older format keeps lnd 0.21.8, for which its expectations were written", () => {
  const findVersion = (version: 1 | 2 | 3) =>
    findRelease(scenarioFlags({ ...read(""), version }, "lnd-1")).version;
  assert.deepEqual(
    [findVersion(1), findVersion(2), findVersion(3)],
    ["0.21.8", "0.21.8", latestRelease.version],
  );
});

test("a deposed leader steps down only since 0.18.3", async () => {
  const countExits = async (lndVersion: string) =>
    filterEvents(await runUntil(300_000, { lndVersion, steps: [firstLeads, partition] }), "exited")
      .length;
  assert.deepEqual([await countExits("0.18.2"), await countExits("0.18.3")], [0, 1]);
});

test("before 0.18.3 a stopping leader waits for etcd without a limit", async () => {
  const steps = [firstLeads, partition, { stop: "lnd-1" }];
  const countExits = async (lndVersion: string) =>
    filterEvents(await runUntil(100_000, { lndVersion, steps }), "exited").length;
  assert.deepEqual([await countExits("0.18.2"), await countExits("0.18.3")], [0, 1]);
});

const handOver = [firstLeads, { after: "5s", stop: "lnd-1" }, { after: "60s" }];

for (const database of [{}, { database: "postgres" }, { database: "postgres", fence: true }]) {
  test(`0.20.3 waits as a standby of 0.21.2, and then exits at each election: ${JSON.stringify(database)}`, async () => {
    const lndVersion = { "lnd-1": "0.21.2", "lnd-2": "0.20.3" };
    const fields = { ...database, lndVersion, supervised: true, steps: handOver };
    const run = await runUntil(60_000, fields);
    const own = run.events.filter((event) => "node" in event && event.node === "lnd-2");
    const exits = filterEvents({ events: own }, "exited");
    assert.ok(exits.length > 1 && exits.every(({ atMs }) => atMs > 5000));
    assert.deepEqual(
      new Set(exits.map(({ code, message }) => `${code} ${message}`)),
      new Set([
        "1 unable to open databases: unable to open graph DB: channel db cannot revert to prior version",
      ]),
    );
    assert.deepEqual(filterEvents({ events: own }, "state"), []);
  });
}

/** Hands over from 0.21.1 to 0.20.3, which serves from a database that it cannot fully read. */
async function runRollback(...expect: readonly object[]) {
  const scenario = buildScenario({
    database: "postgres",
    lnd: { "*": ["--db.use-native-sql"] },
    lndVersion: { "lnd-1": "0.21.1", "lnd-2": "0.20.3" },
    steps: handOver,
    expect,
  });
  await using cluster = await startMemoryCluster({ seed: 1, ...scenarioCluster(scenario) });
  return await runScenario(scenario, cluster);
}

const olderServes = { state: { "lnd-2": "SERVER_ACTIVE" } };

test("0.20.3 serves after 0.21.1, and the result says what is not simulated", async () => {
  const { verdict, notSimulated } = await runRollback(olderServes, {
    event: { kind: "notSimulated", node: "lnd-2" },
  });
  assert.equal(verdict, "pass");
  assert.match(notSimulated?.join() ?? "", /0\.20\.3 .* 0\.21\.1 .*pay a keysend twice/);
});

test("a run is inconclusive if something is not simulated, and the scenario does not expect that", async () => {
  const { verdict, missing } = await runRollback(olderServes);
  assert.equal(verdict, "inconclusive");
  assert.match(missing.join(), /^the real lnd would not behave as lnd-2 did; .*notSimulated/);
});

test("a broken expectation fails a run, even if something is not simulated", async () => {
  const { verdict } = await runRollback({ state: { "lnd-2": "down" } });
  assert.equal(verdict, "fail");
});

test("a scenario that 1.0.0 ran on master runs on 0.22.0, with that release's flags", () => {
  const stored = read(
    'lndVersion: "0.21.99"\nlnd: { "*": [--remotesigner.experimentalrequesttimeout=5s] }',
  );
  assert.deepEqual(scenarioFlags(stored, "lnd-1").slice(-2), [
    "--sim.version=0.22.0",
    "--remotesigner.requesttimeout=5s",
  ]);
});
