export { killAllGroups, ProcessGroup } from "@leaderlab/lnd-cluster/processes";
export { followOnTimeline } from "./live/follow-on-timeline.ts";
export { placeholders } from "./live/placeholders.ts";
export type { RacedProgram, Template } from "./live/raced-program.ts";
export { RaceError } from "./model/race-error.ts";
export {
  describeFault,
  describeInjection,
  type FaultEffect,
  type PlannedFault,
  type PlayedFault,
  preferredRaceFaultName,
  type RaceFaultKind,
  raceFaultKinds,
  type SkippedFault,
  serverFaultKinds,
} from "./model/race-fault.ts";
export { getServerNames } from "./model/server-names.ts";
export {
  defaultMarkers,
  type WorkMarkers,
} from "./model/work-lines.ts";
export { createProgramMasker } from "./recording/program-masker.ts";
export { RaceRecorder, type RaceSummary } from "./recording/race-recorder.ts";
export { type RaceHooks, type RaceOptions, runRace, type WorkSign } from "./run-race.ts";
export type { RaceProgress, RaceResult } from "./schedule/race-options.ts";
export type { SmallestRace } from "./schedule/shrink-plan.ts";
export { type ShrinkRaceOptions, shrinkRace } from "./shrink-race.ts";
export { type Advice, findAdvice } from "./verdict/advice.ts";
export { causeOf, describeMoment, describeViolation } from "./verdict/describe-violation.ts";
export { type ExplainedViolation, explainViolations } from "./verdict/explain-violations.ts";
export type { RaceEvidence, RaceVerdict } from "./verdict/judge-race.ts";
export type { Violation } from "./verdict/violations.ts";
