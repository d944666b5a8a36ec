/** An invalid command line. The message says what would be valid. */
export class UsageError extends Error {
  override readonly name: string = "UsageError";
}

/**
 * An invalid input file or a typo. Unlike other usage errors, it is printed without the command's
 * usage.
 */
export class InputError extends UsageError {
  override readonly name = "InputError";
}

/** Formats a usage error, followed by the command's usage unless it is an InputError. */
export function withUsage(error: UsageError, usage: string): string {
  return error instanceof InputError ? `${error.message}\n` : `${error.message}\n\n${usage}`;
}
