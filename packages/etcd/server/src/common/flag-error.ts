/**
 * How etcd reports an invalid configuration:
 *
 * - `usage`: the message and the usage text, with exit code 2.
 * - `panic`: the message after "panic: ", with exit code 2.
 * - `verify`: a "failed to verify flags" log line, with exit code 1.
 * - `start`: a "discovery failed" log line, with exit code 1.
 * - `plain`: only the message, with exit code 1.
 * - `logged`: nothing more, because the error is already in the log. The exit code is 1.
 */
export type FlagErrorStyle = "usage" | "verify" | "plain" | "panic" | "logged" | "start";

/** An invalid configuration, with etcd's message for it. */
export class FlagError extends Error {
  override readonly name = "FlagError";
  readonly style: FlagErrorStyle;

  constructor(message: string, style: FlagErrorStyle = "verify") {
    super(message);
    this.style = style;
  }

  get exitCode(): 1 | 2 {
    return this.style === "usage" || this.style === "panic" ? 2 : 1;
  }
}
