// The expected times were recorded with lnd 0.21.99 on three members of etcd 3.6, in seconds since the fault.
import assert from "node:assert/strict";
import { test } from "node:test";
import { startCluster } from "@leaderlab/cluster-core";
import { namedScenario } from "./named-scenarios.ts";
import { runScenario, scenarioCluster } from "./run-scenario.ts";

type Times = Readonly<Record<string, number>>;

/** Runs a scenario, and returns when each event of a node first came after the fault: `{ "lnd-2 LOCKED": 4.5 }`. */
async function timesAfter(fault: string, name: string, seed: number): Promise<Times> {
  const scenario = namedScenario(name);
  assert.ok(scenario);
  await using cluster = await startCluster({
    runtime: "memory",
    seed,
    ...scenarioCluster({ ...scenario, lndVersion: "0.21.2" }),
  });
  await runScenario(scenario, cluster);
  const { events } = cluster.timeline;
  const startMs = events.find(({ kind }) => kind === fault)?.atMs ?? assert.fail(`no ${fault}`);
  const times: Record<string, number> = {};
  for (const event of events) {
    if (event.atMs <= startMs || !("node" in event)) continue;
    const what = event.kind === "state" ? event.state : event.kind;
    times[`${event.node} ${what}`] ??= (event.atMs - startMs) / 1000;
  }
  return times;
}

function assertWithinSecond(simulated: Times, recorded: Times, shift = 0): void {
  for (const [event, seconds] of Object.entries(recorded)) {
    const difference = Math.abs(Number(simulated[event]) - shift - seconds);
    assert.ok(difference <= 1, `${event}: ${simulated[event]} s, recorded ${seconds + shift} s`);
  }
}

test("with the leader's member cut off, each state comes within a second of the real lnd's", async () => {
  for (const seed of [1, 2, 3]) {
    assertWithinSecond(await timesAfter("faultInjected", "member-of-leader-cut-off", seed), {
      "lnd-1 leaseExpired": 4.4,
      "lnd-2 elected": 4.4,
      "lnd-2 LOCKED": 4.5,
      "lnd-2 UNLOCKED": 5.8,
      "lnd-2 RPC_ACTIVE": 7.1,
      "lnd-2 SERVER_ACTIVE": 7.2,
      "lnd-1 leadershipLost": 12.1,
      "lnd-1 exited": 47.1,
    });
  }
});

test("a standby whose member returns follows the real lnd within a second, apart from gRPC's jitter", async () => {
  const recordedElection = 44.6;
  const jitters: number[] = [];
  for (let seed = 1; seed <= 12; seed++) {
    const times = await timesAfter("memberStopped", "standby-without-member", seed);
    const jitter = Number(times["lnd-2 elected"]) - recordedElection;
    assertWithinSecond(times, { "lnd-2 leaseExpired": 4.9, "lnd-1 killed": 12.1 });
    assertWithinSecond(times, { "lnd-2 SERVER_ACTIVE": 47.0, "lnd-2 exited": 57.0 }, jitter);
    jitters.push(jitter);
  }
  const isAround = Math.min(...jitters) < 0 && Math.max(...jitters) > 0;
  assert.ok(isAround && jitters.some((jitter) => Math.abs(jitter) <= 1), String(jitters));
});
