/**
 * The gRPC status codes that lnd uses. Most of its errors are plain Go errors, which become UNKNOWN
 * (HTTP 500 over REST). UNIMPLEMENTED marks features that are not simulated.
 */
export type LndErrorCode =
  | "UNKNOWN"
  | "NOT_FOUND"
  | "INVALID_ARGUMENT"
  | "ALREADY_EXISTS"
  | "FAILED_PRECONDITION"
  | "DEADLINE_EXCEEDED"
  | "UNAVAILABLE"
  | "UNIMPLEMENTED";

/** An error definition: its status code, and a function that formats its message. */
export interface ErrorDefinition<A extends readonly unknown[]> {
  readonly code: LndErrorCode;
  readonly text: (...args: A) => string;
}

/** Defines an error that is a plain Go error in lnd, and so has the code UNKNOWN. */
export function goError<const A extends readonly unknown[] = []>(
  text: string | ((...args: A) => string),
): ErrorDefinition<A> {
  return { code: "UNKNOWN", text: typeof text === "string" ? () => text : text };
}

/** Defines an error with a specific status code. */
export function codedError<const A extends readonly unknown[] = []>(
  code: LndErrorCode,
  text: string | ((...args: A) => string),
): ErrorDefinition<A> {
  return { ...goError<A>(text), code };
}

/** Defines a plain Go error that prefixes the message of another error. */
export function wrappingError(prefix: string): ErrorDefinition<[reason: string]> {
  return goError((reason: string) => `${prefix}: ${reason}`);
}
