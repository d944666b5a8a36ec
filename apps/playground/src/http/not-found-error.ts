/** Nothing has the requested name: 404. */
export class NotFoundError extends Error {
  override readonly name = "NotFoundError";
}
