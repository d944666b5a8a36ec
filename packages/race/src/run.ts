export { placeholders } from "./copies/placeholders.ts";
export { killAllGroups, ProcessGroup } from "./copies/process-group.ts";
export type { RacedProgram } from "./copies/program-copy.ts";
export { describeMoment } from "./evidence/describe-moment.ts";
export { type LineSign, usualLines } from "./evidence/line-sign.ts";
export type { Moment } from "./evidence/moments.ts";
export { causeOf } from "./faults/cause-of.ts";
export {
  describeFault,
  type PlannedFault,
  type PlayedFault,
  type RaceFaultKind,
  raceFaultKinds,
} from "./faults/race-fault.ts";
export { followOnTimeline } from "./follow-on-timeline.ts";
export { RaceError } from "./race-error.ts";
export type { RaceHooks } from "./race-hooks.ts";
export { type RaceOptions, type RaceResult, runRace, type WorkSign } from "./run-race.ts";
export { type ShrinkRaceOptions, type SmallestRace, shrinkRace } from "./shrink-race.ts";
