import { parseDuration } from "@leaderlab/clock";
import type { Cluster } from "@leaderlab/cluster-core/memory";
import { lndCosts } from "@leaderlab/lnd-timing";
import { supervise } from "../simulation/run-schedule.ts";
import type { Scenario } from "./scenario.ts";

/** Starts the scenario's supervisor, if it has one. Returns a function that stops it. */
export function startSupervisor(scenario: Scenario, cluster: Cluster): () => void {
  const { supervised, restartDelay = "5s", version } = scenario;
  if (!supervised) return () => {};
  // In virtual time a process starts instantly, so a crash loop would run ahead of a real one.
  const startMs = version !== 1 && cluster.time.mode === "virtual" ? lndCosts.processStartMs : 0;
  return supervise(cluster, (parseDuration(restartDelay) ?? 0) + startMs);
}
