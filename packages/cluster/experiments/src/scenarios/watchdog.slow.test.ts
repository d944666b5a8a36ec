import assert from "node:assert/strict";
import { test } from "node:test";
import { startCluster } from "@leaderlab/cluster-core";
import { profiles } from "@leaderlab/lnd-timing";
import { namedScenario } from "./named-scenarios.ts";
import { readScenario } from "./read-scenario.ts";
import { runScenario, scenarioCluster } from "./run-scenario.ts";
import type { Scenario } from "./scenario.ts";

async function run(changes: Partial<Scenario>, seed = 1) {
  const scenario = { ...(namedScenario("three-leaders") as Scenario), watchdog: true, ...changes };
  await using cluster = await startCluster({
    runtime: "memory",
    seed,
    ...scenarioCluster(scenario),
  });
  const { verdict, verdicts } = await runScenario(scenario, cluster);
  assert.equal(verdict, "pass", `seed ${seed}: ${JSON.stringify(verdicts)}`);
  return cluster.nodes.map(({ state }) => state).sort();
}

const oneLeader = ["SERVER_ACTIVE", "WAITING_TO_START", "WAITING_TO_START"];
const neverTwo = ["overlap", "leaderWithoutKey"].map((window) => ({
  never: { kind: "windowOpened", window },
}));

test("with the watchdog, the outage of three-leaders has one leader at a time", async () => {
  const killed = { event: { kind: "killed", killedBy: "watchdog" } };
  assert.deepEqual(await run({ expect: [killed, ...neverTwo] }), oneLeader);
  for (const seed of [2, 3, 4, 5])
    assert.deepEqual(await run({ expect: neverTwo }, seed), oneLeader);
});

test("nodes that are restarted during an outage wait for etcd, instead of exiting", async () => {
  const states = await run({
    ttl: "10s",
    expect: [{ event: { kind: "killed" } }, { never: { kind: "exited", code: 1 } }, ...neverTwo],
  });
  assert.deepEqual(states, oneLeader);
});

test("with the handover, a scenario can expect the watchdog to revoke a lease", async () => {
  const revoked = { kind: "leaseExpired", node: "lnd-1", removedBy: "watchdog" };
  await run({
    fence: true,
    handover: true,
    startsNodes: true,
    steps: [
      { await: { kind: "state", state: "SERVER_ACTIVE" } },
      { kill: "lnd-1" },
      { after: "9s" },
    ],
    expect: [{ event: revoked, since: { kind: "killed" }, within: ["0s", "1s"] }],
  });
});

test("a scenario with the handover needs the watchdog and the fence", () => {
  const text =
    "{ scenario: a, title: a, watchdog: true, handover: true, ttl: 45s, steps: [], expect: [] }";
  assert.throws(
    () => readScenario(text, "a.yaml"),
    /handover.*set `watchdog: true` and `fence: true`/,
  );
});

test("with the recommended settings, a successor keeps its lease through a takeover that outlasts the TTL", async () => {
  const { ttlSeconds, checkSeconds } = profiles.withHandover;
  const serving = { kind: "state", node: "lnd-2", state: "SERVER_ACTIVE" };
  await run({
    nodes: 2,
    database: "postgres",
    fence: true,
    handover: true,
    startsNodes: true,
    ttl: `${ttlSeconds}s`,
    healthCheck: { interval: `${checkSeconds}s` },
    steps: [
      { await: { kind: "state", state: "SERVER_ACTIVE" } },
      { inject: { kind: "latency", link: "lnd-2:postgres", latencyMs: 10 } },
      { kill: "lnd-1" },
      { await: serving },
      { after: `${ttlSeconds}s` },
    ],
    expect: [
      { event: serving, since: { kind: "killed" }, within: [`${ttlSeconds}s`, "70s"] },
      { never: { kind: "leaseExpired", node: "lnd-2" } },
      { never: { kind: "killed", node: "lnd-2" } },
    ],
  });
});
