import assert from "node:assert/strict";
import { test } from "node:test";
import { readScenario } from "./read-scenario.ts";
import { scenarioFlags } from "./scenario-flags.ts";
import { filterEvents, runUntil } from "./testing/run-until.ts";

const read = (line: string) =>
  readScenario(`scenario: a\ntitle: a\nsteps: []\nexpect: []\n${line}`, "a.yaml");
const firstLeads = { await: { kind: "state", node: "lnd-1", state: "SERVER_ACTIVE" } };
const partition = { inject: { kind: "blackhole", link: "lnd-1:etcd" } };

test("a scenario chooses a version for all nodes or for each, quoted or not", () => {
  assert.deepEqual(scenarioFlags(read("lndVersion: 0.20"), "lnd-1"), ["--sim.version=0.20"]);
  const mixed = read('lndVersion: { lnd-1: 0.18.2, "*": master }\nhealthCheck: { attempts: 2 }');
  assert.deepEqual(scenarioFlags(mixed, "lnd-1"), ["--sim.version=0.18.2"]);
  assert.deepEqual(scenarioFlags(mixed, "lnd-2"), [
    "--healthcheck.leader.attempts=2",
    "--sim.version=master",
  ]);
  assert.throws(() => read("lndVersion: 0.16"), /a.yaml:5:13: lndVersion: takes 0.17 to/);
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
