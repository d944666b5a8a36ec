/** Thrown for an invalid request (HTTP 400). The message describes the valid input. */
export class BadRequestError extends Error {
  override readonly name = "BadRequestError";
}
