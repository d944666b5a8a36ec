/** An expected failure of a command. The message says what happened, then what to do. */
export class CommandError extends Error {
  override readonly name: string = "CommandError";
  /** Undefined for the command's failure code: 1, or 2 if the command gives a verdict. */
  readonly exitCode: number | undefined;
  /** Further fields for the error's JSON, such as the reason why a payment failed. */
  readonly details: object | undefined;

  constructor(message: string, exitCode?: number, details?: object) {
    super(message);
    this.exitCode = exitCode;
    this.details = details;
  }
}

/** An invalid command line, which exits with 2. The message says what would be valid. */
export class UsageError extends CommandError {
  override readonly name: string = "UsageError";
  /** The command's usage lines, which are printed after the message. */
  usage: string | undefined;

  constructor(message: string, details?: object) {
    super(message, 2, details);
  }
}

/**
 * An invalid input file or a typo. Unlike other usage errors, it is printed without the command's
 * usage.
 */
export class InputError extends UsageError {
  override readonly name: string = "InputError";
}
