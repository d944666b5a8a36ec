export { RealRunError } from "@leaderlab/real-lnd/programs";
export { checkRealScenario } from "./check-real-scenario.ts";
export { estimateDurationMs } from "./estimate-duration.ts";
export { findPrograms, type ProgramCommands, type ProgramVersions } from "./find-programs.ts";
export { type RealRun, type RealRunOptions, runRealScenario } from "./run-real-scenario.ts";
