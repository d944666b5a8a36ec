/** A request body that is not valid: 400. The message says what is valid. */
export class BadRequestError extends Error {
  override readonly name = "BadRequestError";
}
