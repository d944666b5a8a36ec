export { checkRealScenario } from "./check-real-scenario.ts";
export { estimateDurationMs } from "./estimate-duration.ts";
export { findPrograms, type ProgramCommands, type ProgramVersions } from "./find-programs.ts";
export { RealRunError } from "./real-run-error.ts";
export { type RealRun, type RealRunOptions, runRealScenario } from "./run-real-scenario.ts";
