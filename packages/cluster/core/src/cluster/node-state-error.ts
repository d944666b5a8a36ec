/** Thrown when an action is not possible in the node's current status, such as killing it twice. */
export class NodeStateError extends Error {
  override readonly name = "NodeStateError";
  /** @internal Makes it a `LabError`. */
  readonly code: string = "LAB_CONFLICT";
}
