/** Thrown when a run is not possible on real programs, or a program is missing or unsuitable. */
export class RealRunError extends Error {
  override readonly name = "RealRunError";
}
