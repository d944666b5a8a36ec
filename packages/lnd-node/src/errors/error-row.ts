/**
 * The gRPC codes of errors. lnd returns plain Go errors, which gRPC turns into UNKNOWN; its REST proxy answers those
 * with 500. A few have a code of their own. UNIMPLEMENTED is for features that are not simulated.
 */
export type LndErrorCode =
  | "UNKNOWN"
  | "NOT_FOUND"
  | "INVALID_ARGUMENT"
  | "ALREADY_EXISTS"
  | "DEADLINE_EXCEEDED"
  | "UNAVAILABLE"
  | "UNIMPLEMENTED";

/** One error: its code, and its text with the arguments. */
export interface ErrorRow<A extends readonly unknown[]> {
  readonly code: LndErrorCode;
  readonly text: (...about: A) => string;
}

/** An error that is a plain Go error in lnd. */
export function goError<const A extends readonly unknown[] = []>(
  text: string | ((...about: A) => string),
): ErrorRow<A> {
  return { code: "UNKNOWN", text: typeof text === "string" ? () => text : text };
}

/** An error with a code of its own in lnd. */
export function codedError<const A extends readonly unknown[] = []>(
  code: LndErrorCode,
  text: string | ((...about: A) => string),
): ErrorRow<A> {
  return { ...goError<A>(text), code };
}

/** A plain Go error that puts its own words before those of another one. */
export function wrappingError(prefix: string): ErrorRow<[reason: string]> {
  return goError((reason: string) => `${prefix}: ${reason}`);
}
