/**
 * Runs copies of a program that elects a leader, and lets a test inject faults between them and their backend.
 *
 * @module
 */

export { RaceError, startRace } from "@leaderlab/race";

// The types of their arguments and results.

export type {
  AwaitLineOptions,
  Race,
  RaceCopy,
  StartRaceOptions,
  Template,
} from "@leaderlab/race";
