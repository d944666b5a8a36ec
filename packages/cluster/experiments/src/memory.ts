/**
 * The experiments that need no sockets, disks or threads, so they also run in a browser.
 * @module
 */

export { ScenarioRun, type ScenarioRunOptions, type TimedStep } from "./scenarios/scenario-run.ts";
export { type SimulationOptions, type SimulationResult, simulate } from "./simulation/simulate.ts";
