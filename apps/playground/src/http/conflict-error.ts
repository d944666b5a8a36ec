/** A request that conflicts with the lab's current state, answered with 409. */
export class ConflictError extends Error {
  override readonly name = "ConflictError";
}
