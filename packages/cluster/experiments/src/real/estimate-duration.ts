import { parseDuration } from "@leaderlab/clock";
import { startMemoryCluster } from "@leaderlab/cluster-core";
import { runScenario, scenarioCluster } from "../scenarios/run-scenario.ts";
import type { Scenario } from "../scenarios/scenario.ts";

/** How long the servers take to start, which the simulation skips. */
const setupMs = { etcd: 2000, postgres: 4000 } as const;

/** The time that is granted for the setup, and for each shutdown that a step waits for. */
const allowanceMs = 300_000;

/** Returns about how long a scenario takes on real programs, by simulating it first. */
export async function estimateDurationMs(scenario: Scenario): Promise<number> {
  const { database = "etcd", steps } = scenario;
  // The simulation may reject a flag that the real lnd has. The waits are then all that is known.
  const waitsMs = steps.reduce((sum, { after = "0s" }) => sum + (parseDuration(after) ?? 0), 0);
  // From format version 2 on, key derivation takes its real time.
  const simulatedMs = await simulate({ ...scenario, version: 3 }).catch(() => 0);
  return setupMs[database] + Math.max(waitsMs, simulatedMs);
}

/** Returns the time after which a run is given up, because a step is waiting forever. */
export function computeTimeLimitMs({ steps }: Scenario): number {
  const stepsMs = steps.map(({ after = "0s", within = "2m", await: pattern, stop, restart }) => {
    const awaitMs = pattern === undefined ? 0 : (parseDuration(within) ?? 0);
    return (
      (parseDuration(after) ?? 0) + awaitMs + ((stop ?? restart) === undefined ? 0 : allowanceMs)
    );
  });
  return stepsMs.reduce((sum, ms) => sum + ms, allowanceMs);
}

async function simulate(scenario: Scenario): Promise<number> {
  const cluster = await startMemoryCluster({ seed: 1, ...scenarioCluster(scenario) });
  try {
    await runScenario(scenario, cluster);
    return cluster.clock.now();
  } finally {
    await cluster.stop();
  }
}
