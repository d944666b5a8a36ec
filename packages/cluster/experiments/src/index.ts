/**
 * Experiments on a cluster: scenarios, random simulations, and the timings of its failovers.
 *
 * @example
 * const outcome = await runScenario(readScenario(text, "outage.yaml"));
 * @module
 */

export type { ScenarioEvidence, ScenarioOutcome } from "./scenarios/judge-scenario.ts";
export { namedScenario } from "./scenarios/named-scenarios.ts";
export { runScenario, scenarioCluster } from "./scenarios/run-scenario.ts";
export type { Scenario } from "./scenarios/scenario.ts";
export { drawSchedule } from "./simulation/chaos.ts";
export type { FaultProfile } from "./simulation/fault-profiles.ts";
export type { SimulationEvidence } from "./simulation/judge-simulation.ts";
export { type RecordedRun, type ReplayOutcome, recordedRun, replay } from "./simulation/replay.ts";
export { describeScheduledFault, type ScheduledFault } from "./simulation/scheduled-fault.ts";
export { type FailingRun, shrink } from "./simulation/shrink.ts";
export {
  type SimulationHooks,
  type SimulationOptions,
  type SimulationResult,
  simulate,
  type Violation,
  type WindowTotals,
} from "./simulation/simulate.ts";
export type { SimulatedTimings } from "./timing/simulate-timings.ts";
