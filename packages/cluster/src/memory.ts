/** Simulated clusters alone: nothing here loads sockets, disks or threads. */

export { readLeaderSettings } from "@leaderlab/lnd-sim";
export { CrashLoop } from "./clients/crash-loop.ts";
export { type ProbeAnswer, ProbeWorker } from "./clients/probe-worker.ts";
export type { MemoryClusterOptions } from "./cluster/cluster-options.ts";
export type { Cluster } from "./cluster/running-cluster.ts";
export { startMemoryCluster } from "./cluster/start-memory-cluster.ts";
export { type PlayedPhase, playPhase } from "./scenarios/play-phase.ts";
export {
  ScenarioRun,
  type ScenarioRunOptions,
  type TimedStep,
} from "./scenarios/scenario-run.ts";
export { drawSchedule } from "./simulation/chaos.ts";
export { type SimulationOptions, type SimulationResult, simulate } from "./simulation/simulate.ts";
