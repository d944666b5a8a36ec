/** A request that cannot be combined with the lab's state. */
export class ConflictError extends Error {
  override readonly name = "ConflictError";
}
