import assert from "node:assert/strict";
import { test } from "node:test";
import { ScenarioRun } from "@leaderlab/experiments/memory";
import { readScenario } from "@leaderlab/experiments/scenarios";
import { timeFromFault } from "./time-failover.ts";

for (const fault of [
  "kill: lnd-1",
  "pause: lnd-1",
  'inject: { kind: partition, link: "lnd-1:etcd" }',
]) {
  test(`a failover is timed from "${fault}"`, async () => {
    const steps = `[{ after: 10s, ${fault} }, { after: 30s }]`;
    const scenario = readScenario(
      `{ scenario: a, title: a, ttl: 10s, steps: ${steps}, expect: [{ event: { kind: failover } }] }`,
      "a.yaml",
    );
    const run = await ScenarioRun.start({ scenario, seed: 1 });
    await run.runToEnd(60_000);
    const cause = run.events.find(({ kind }) => /^(killed|paused|faultInjected)$/.test(kind));
    const shown = run.events
      .map((event) => timeFromFault(event, run.events))
      .find((event) => event.kind === "failover");
    assert.ok(cause && shown);
    assert.ok(Math.abs(shown.atMs - shown.durationMs - cause.atMs) < 1);
  });
}
