/** Thrown when a request conflicts with the lab's current state (HTTP 409). */
export class ConflictError extends Error {
  override readonly name = "ConflictError";
}
