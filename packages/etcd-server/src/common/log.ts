/** etcd's log levels, the lowest first. */
export type LogLevel = "debug" | "info" | "warn" | "error" | "fatal";

/** Writes one line of the log: a message and its fields. */
export type Log = (
  level: LogLevel,
  message: string,
  fields?: { readonly [name: string]: unknown },
) => void;

/** Discards everything: for a server inside a test or a playground. */
export const silentLog: Log = () => {};

/** An error as a field of a log line: with its stack, since it is a bug of ours. */
export function describeError(error: unknown): string {
  return error instanceof Error ? (error.stack ?? error.message) : String(error);
}

/** An error as a reason for people: what it says, without its stack. */
export function errorMessage(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}
