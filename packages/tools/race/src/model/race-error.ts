/** Thrown when a race cannot run or is inconclusive, and when `neverTwo` finds a violation. */
export class RaceError extends Error {
  override readonly name = "RaceError";
}
