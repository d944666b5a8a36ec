/** A file that is not a bbolt database, or is damaged. */
export class BboltError extends Error {
  override readonly name = "BboltError";
}
