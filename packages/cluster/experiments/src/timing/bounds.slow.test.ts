import assert from "node:assert/strict";
import { test } from "node:test";
import { getSeeds } from "@leaderlab/clock/testing";
import { forkRandom } from "@leaderlab/cluster-core/memory";
import {
  computeTimings,
  defaultProbe,
  defaultTakeover,
  type TimingSettings,
  timingOf,
  withSimulatedShutdown,
} from "@leaderlab/lnd-timing";
import { searchTimings, simulatedTimings } from "./simulate-timings.ts";

const isThorough = process.env["LEADERLAB_THOROUGH"] === "1";
const seeds = getSeeds(isThorough ? 3 : 2);

/** A bound allows half a second for etcd's expiry tick, which no run can aim at. */
const resolutionMs = 750;

function drawSettings(seed: number): TimingSettings {
  const random = forkRandom(seed, "settings");
  const logUniform = (min: number, max: number) =>
    Math.round(min * (max / min) ** random.nextFloat());
  const takeoverMs = logUniform(1000, 20_000);
  return {
    ttlSeconds: logUniform(2, 240),
    leaderCheck: {
      intervalMs: logUniform(1000, 120_000),
      attempts: logUniform(1, 3),
      timeoutMs: logUniform(1000, 10_000),
      backoffMs: logUniform(500, 10_000),
    },
    probe: defaultProbe,
    takeover: seed % 3 === 0 ? { minMs: takeoverMs / 2, maxMs: takeoverMs } : defaultTakeover,
    etcdLatencyMs: seed % 2 === 0 ? logUniform(1, 500) : 0,
  };
}

async function assertTight(settings: TimingSettings, runs: number): Promise<void> {
  const { distributions } = await searchTimings(settings, { seeds: runs });
  assert.deepEqual(
    distributions.map(({ name, count }) => [name, count]),
    simulatedTimings.map((name) => [name, runs]),
  );
  const problems = distributions.flatMap(({ name, minMs, maxMs }) => {
    const bound = timingOf(computeTimings(withSimulatedShutdown(settings)), name);
    const isWithin = bound.minMs <= minMs && maxMs <= bound.maxMs;
    const isClose = maxMs >= Math.min(0.9 * bound.maxMs, bound.maxMs - resolutionMs);
    const text = `${name}: ${minMs} to ${maxMs} ms, for a bound of ${bound.minMs} to ${bound.maxMs}`;
    return isWithin && isClose ? [] : text;
  });
  assert.deepEqual(problems, [], `${problems.join("; ")} with ${JSON.stringify(settings)}`);
}

for (const seed of seeds) {
  test(`no run exceeds a bound, and the search comes within 10 % of it (LEADERLAB_SEED=${seed})`, () =>
    assertTight(drawSettings(seed), isThorough ? 7 : 2));
}

test("the bounds are as tight with the data in Postgres, also if etcd is far away", async () => {
  const leaderCheck = { intervalMs: 8000, attempts: 1, timeoutMs: 2000, backoffMs: 1000 };
  const far = { ttlSeconds: 6, leaderCheck, takeover: defaultTakeover, etcdLatencyMs: 100 };
  for (const settings of isThorough ? seeds.map(drawSettings) : [{ ...far, probe: defaultProbe }])
    await assertTight({ ...settings, database: "postgres" }, isThorough ? 7 : 1);
});

const guarded = {
  ttlSeconds: 45,
  leaderCheck: { intervalMs: 20_000, attempts: 1, timeoutMs: 5000, backoffMs: 5000 },
  probe: defaultProbe,
  takeover: defaultTakeover,
  watchdog: true,
};

test("the bounds are as tight with the watchdog", async () => {
  await assertTight(guarded, isThorough ? 7 : 2);
  const leaderCheck = { ...guarded.leaderCheck, attempts: 0 };
  await assertTight({ ...guarded, leaderCheck, database: "postgres" }, isThorough ? 7 : 2);
});

test("the bounds are as tight with the handover, also if etcd is far away", async () => {
  const leaderCheck = { ...guarded.leaderCheck, timeoutMs: 3_600_000 };
  const settings = { ...guarded, leaderCheck, database: "postgres", handover: true } as const;
  for (const etcdLatencyMs of [0, 200])
    await assertTight({ ...settings, etcdLatencyMs }, isThorough ? 7 : 2);
});
