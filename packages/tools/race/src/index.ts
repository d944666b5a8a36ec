export type { Template } from "./live/raced-program.ts";
export { RaceError } from "./model/race-error.ts";
export {
  type AwaitLineOptions,
  type Race,
  type RaceCopy,
  type StartRaceOptions,
  startRace,
} from "./start-race.ts";
