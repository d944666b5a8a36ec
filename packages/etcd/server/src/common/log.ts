/** etcd's log levels, from least to most severe. */
export type LogLevel = "debug" | "info" | "warn" | "error" | "fatal";

/** Writes one log entry, with optional structured fields. */
export type Log = (
  level: LogLevel,
  message: string,
  fields?: { readonly [name: string]: unknown },
) => void;

/** A logger that discards everything. It is the default for embedded servers. */
export const silentLog: Log = () => {};

/** Formats an unexpected error for the log, including its stack trace. */
export function describeError(error: unknown): string {
  return error instanceof Error ? (error.stack ?? error.message) : String(error);
}

/** Returns an error's message without its stack trace. */
export function errorMessage(error: unknown): string {
  return error instanceof Error ? error.message : String(error);
}
