import { maskMessage } from "@leaderlab/text";

/** lnd refused the flags of a node or a peer. The message is the last line that it printed. */
export class FlagsError extends Error {
  /** What to do about it, or an empty string. */
  readonly hint: string;

  constructor(stderr: readonly string[], flags: readonly string[], hint = "") {
    super(maskMessage(stderr.at(-1) ?? "these flags make lnd exit without starting a node", flags));
    this.hint = hint;
  }
}
