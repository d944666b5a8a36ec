import assert from "node:assert/strict";
import { test } from "node:test";
import { splitBrainOutageMs, toleratedOutageMs } from "@leaderlab/lnd-timing";
import { scenarioSchema } from "../scenarios/scenario.ts";
import { ScenarioRun } from "../scenarios/scenario-run.ts";

/** Counts the seeds on which an outage that starts just before a keep-alive costs a node its key. */
async function countLostKeys(ttlSeconds: number, outageMs: number, settings = {}): Promise<number> {
  const scenario = scenarioSchema.parse({
    scenario: "outage",
    title: "outage",
    nodes: 2,
    ttl: `${ttlSeconds}s`,
    healthCheck: { attempts: 0 },
    ...settings,
    steps: [
      { after: `${(ttlSeconds * 1000) / 3 - 100}ms`, inject: { kind: "etcdDown" }, as: "outage" },
      { after: `${outageMs}ms`, undo: "outage" },
      { after: `${ttlSeconds + 5}s` },
    ],
    expect: [],
  });
  let count = 0;
  for (let seed = 1; seed <= 8; seed++) {
    const run = await ScenarioRun.start({ scenario, seed });
    await run.runToEnd(3_600_000);
    if (run.events.some(({ kind }) => kind === "leaseExpired")) count += 1;
  }
  return count;
}

for (const ttlSeconds of [30, 90]) {
  test(`with a TTL of ${ttlSeconds} s, only outages above the threshold cost a node its key`, async () => {
    const thresholdMs = splitBrainOutageMs({ ttlSeconds });
    assert.equal(await countLostKeys(ttlSeconds, thresholdMs), 0);
    assert.ok((await countLostKeys(ttlSeconds, Math.round(1.3 * thresholdMs))) > 0);
  });
}

for (const ttlSeconds of [15, 45]) {
  test(`with the handover and a TTL of ${ttlSeconds} s, only outages above the threshold get a node killed`, async () => {
    const guards = { fence: true, watchdog: true, handover: true, healthCheck: { interval: "5s" } };
    const thresholdMs = toleratedOutageMs({ ttlSeconds, watchdog: true });
    assert.equal(await countLostKeys(ttlSeconds, thresholdMs, guards), 0);
    assert.ok((await countLostKeys(ttlSeconds, 1.3 * thresholdMs + 4000, guards)) > 0);
  });
}
