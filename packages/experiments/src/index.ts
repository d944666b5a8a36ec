/**
 * Experiments on a cluster: scenarios, random simulations, and the timings of its failovers.
 *
 * @example
 * const outcome = await runScenario(readScenario(text, "outage.yaml"));
 * @module
 */

export { ScenarioNetwork } from "@leaderlab/lnd-cluster/memory";
export * from "./memory.ts";
export * from "./scenarios/index.ts";
export type { ScenarioEvidence, ScenarioOutcome } from "./scenarios/judge-scenario.ts";
export { runScenario, scenarioCluster } from "./scenarios/run-scenario.ts";
export { type FaultProfile, faultProfiles } from "./simulation/fault-profiles.ts";
export type { SimulationEvidence } from "./simulation/judge-simulation.ts";
export { type RecordedRun, type ReplayOutcome, recordedRun, replay } from "./simulation/replay.ts";
export { describeScheduledFault, type ScheduledFault } from "./simulation/scheduled-fault.ts";
export { type FailingRun, type ShrinkOptions, shrink } from "./simulation/shrink.ts";
export type { SimulationHooks, Violation, WindowTotals } from "./simulation/simulate.ts";
export { simulateSuggestion } from "./timing/simulate-suggestion.ts";
export {
  type SimulatedTimings,
  type SimulateTimingsOptions,
  simulatedTimings,
  type TimingDistribution,
} from "./timing/simulate-timings.ts";
