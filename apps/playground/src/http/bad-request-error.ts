/** An invalid request, answered with 400. The message says what would be valid. */
export class BadRequestError extends Error {
  override readonly name = "BadRequestError";
}
