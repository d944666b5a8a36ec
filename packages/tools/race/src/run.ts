export { placeholders } from "./live/placeholders.ts";
export type { RacedProgram, Template } from "./live/raced-program.ts";
export { RaceError } from "./model/race-error.ts";
export {
  describeInjection,
  preferredRaceFaultName,
  type RaceFaultKind,
  raceFaultKinds,
  serverFaultKinds,
} from "./model/race-fault.ts";
export { getServerNames } from "./model/server-names.ts";
export { defaultMarkers, type WorkMarkers } from "./model/work-lines.ts";
export { createProgramMasker } from "./recording/program-masker.ts";
export { RaceRecorder } from "./recording/race-recorder.ts";
export { type RaceHooks, type RaceOptions, runRace } from "./run-race.ts";
export type { RaceProgress, RaceResult } from "./schedule/race-options.ts";
export type { SmallestRace } from "./schedule/shrink-plan.ts";
export { shrinkRace } from "./shrink-race.ts";
export { findAdvice } from "./verdict/advice.ts";
export { causeOf, describeViolation } from "./verdict/describe-violation.ts";
export { type ExplainedViolation, explainViolations } from "./verdict/explain-violations.ts";
export type { Violation } from "./verdict/violations.ts";
