import assert from "node:assert/strict";
import { test } from "node:test";
import { createSeededRandom } from "@leaderlab/clock";
import { getSeeds } from "@leaderlab/clock/testing";
import { ScenarioRun } from "@leaderlab/experiments/memory";
import { scenarioSchema } from "@leaderlab/experiments/scenarios";
import { searchTimings } from "@leaderlab/experiments/worst-case";
import {
  computeTimings,
  defaultProbe,
  defaultTakeover,
  type TimingName,
  timingOf,
  withSimulatedShutdown,
} from "@leaderlab/lnd-timing";

const settings = {
  ttlSeconds: 15,
  leaderCheck: { intervalMs: 10_000, attempts: 1, timeoutMs: 5000, backoffMs: 5000 },
  probe: defaultProbe,
  takeover: defaultTakeover,
};
const timings = computeTimings(withSimulatedShutdown(settings));
const count = process.env["LEADERLAB_THOROUGH"] === "1" ? 12 : 4;

test("partitions at random moments, which the search did not choose, stay within the bounds", async () => {
  for (const seed of getSeeds(count)) {
    const random = createSeededRandom(seed);
    const wait = () => `${Math.round(random.nextFloat() * 10_000)}ms`;
    const scenario = scenarioSchema.parse({
      version: 3,
      scenario: "random",
      title: "A successor is partitioned",
      ttl: "15s",
      healthCheck: { interval: "10s" },
      invoices: "2s",
      steps: [
        { await: { kind: "state", state: "SERVER_ACTIVE" } },
        { after: wait(), stop: "lnd-1" },
        { await: { kind: "failover" } },
        { after: wait(), inject: { kind: "blackhole", link: "lnd-2:etcd" } },
        { await: { kind: "exited", node: "lnd-2" } },
      ],
      expect: [],
    });
    const run = await ScenarioRun.start({ scenario, seed, isDryRun: true });
    await run.runToEnd(600_000);
    const at = (kind: string) =>
      run.events.findLast((event) => event.kind === kind)?.atMs ?? Number.NaN;
    const measured: readonly (readonly [TimingName, number])[] = [
      ["leaseEnd", at("leaseExpired") - at("faultInjected")],
      ["outageAfterCrash", at("failover") - at("faultInjected")],
      ["detectCut", at("leadershipLost") - at("faultInjected")],
      ["overlapCut", at("exited") - at("failover")],
    ];
    for (const [name, ms] of measured) {
      const { minMs, maxMs } = timingOf(timings, name);
      assert.ok(minMs - 10 <= ms && ms <= maxMs, `LEADERLAB_SEED=${seed}: ${name} took ${ms} ms`);
    }
  }
});

test("the same settings and seeds give the same distribution", async () => {
  const simulate = () => searchTimings(settings, { seeds: 1 });
  assert.deepEqual(await simulate(), await simulate());
});
