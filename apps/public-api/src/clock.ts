/**
 * The clocks and sources of randomness that the other modules accept.
 *
 * @example
 * const clock = createVirtualClock();
 * clock.setTimer(1000, () => console.log("a second has passed"));
 * await clock.advance(1000);
 *
 * @module
 */

export {
  createRealClock,
  createScaledClock,
  createSeededRandom,
  createSystemRandom,
  createVirtualClock,
} from "@leaderlab/clock";

// The types of their arguments and results.

export type {
  Clock,
  Random,
  ScaledClock,
  Timer,
  VirtualClock,
  VirtualClockOptions,
} from "@leaderlab/clock";
