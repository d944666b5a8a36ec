/** Thrown when the requested resource does not exist (HTTP 404). */
export class NotFoundError extends Error {
  override readonly name = "NotFoundError";
}
