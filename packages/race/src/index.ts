export type { Template } from "./live/raced-program.ts";
export { RaceError } from "./model/race-error.ts";
export {
  type AwaitLineOptions,
  type LinkedRaceCopy,
  type Race,
  type RaceCopy,
  type RunningRace,
  type StartRaceOptions,
  startRace,
} from "./start-race.ts";
