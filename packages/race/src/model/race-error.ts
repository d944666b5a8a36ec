/** Thrown when a race cannot run, is inconclusive, or (by `neverTwo`) finds a violation. The message says which. */
export class RaceError extends Error {
  override readonly name = "RaceError";
}
