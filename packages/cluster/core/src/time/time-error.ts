/** Thrown when the clock cannot be controlled in the requested way. */
export class TimeError extends Error {
  override readonly name = "TimeError";
  /** @internal Makes it a `LabError`. */
  readonly code: string = "LAB_CONFLICT";
}
