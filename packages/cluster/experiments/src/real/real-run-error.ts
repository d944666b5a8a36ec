/** Thrown when a scenario cannot run on real programs, or a program is missing or unsuitable. */
export class RealRunError extends Error {
  override readonly name = "RealRunError";
}
