export { followOnTimeline } from "./live/follow-on-timeline.ts";
export { placeholders } from "./live/placeholders.ts";
export { killAllGroups, ProcessGroup } from "./live/process-group.ts";
export type { RacedProgram } from "./live/program-copy.ts";
export { RaceError } from "./model/race-error.ts";
export {
  describeFault,
  type FaultEffect,
  type PlannedFault,
  type PlayedFault,
  type RaceFaultKind,
  raceFaultKinds,
} from "./model/race-fault.ts";
export { type LineSign, usualLines } from "./model/work-lines.ts";
export { type RaceHooks, type RaceOptions, runRace, type WorkSign } from "./run-race.ts";
export type { RaceResult } from "./schedule/race-options.ts";
export type { SmallestRace } from "./schedule/shrink-plan.ts";
export { type ShrinkRaceOptions, shrinkRace } from "./shrink-race.ts";
export { causeOf, describeMoment } from "./verdict/describe-violation.ts";
export type { RaceEvidence, RaceVerdict } from "./verdict/judge-race.ts";
export type { Violation as Moment } from "./verdict/violations.ts";
