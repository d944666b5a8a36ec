/**
 * How etcd reports an invalid configuration. `usage`: the text and the usage, code 2. `verify`: a log line "failed to
 * verify flags", code 1. `plain`: only the text, code 1. `panic`: the text after "panic: ", code 2. `logged`:
 * everything is in the log already, code
 * 1. `start`: a log line "discovery failed", code 1.
 */
export type FlagErrorStyle = "usage" | "verify" | "plain" | "panic" | "logged" | "start";

/** A configuration that etcd refuses, with its text. */
export class FlagError extends Error {
  override readonly name = "FlagError";
  readonly manner: FlagErrorStyle;

  constructor(message: string, manner: FlagErrorStyle = "verify") {
    super(message);
    this.manner = manner;
  }

  get exitCode(): 1 | 2 {
    return this.manner === "usage" || this.manner === "panic" ? 2 : 1;
  }
}
