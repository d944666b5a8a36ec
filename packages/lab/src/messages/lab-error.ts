import { formatMessage, type LabMessage, type Spelling, spellOption } from "./lab-message.ts";

/** A failure that the user can fix. Its `message` spells options as a program passes them. */
export class LabError extends Error {
  override readonly name: string = "LabError";
  readonly #message: LabMessage;

  constructor(message: LabMessage, options?: ErrorOptions) {
    super(formatMessage(message, spellOption), options);
    this.#message = message;
  }

  /** Returns the message in the spelling of another front end. */
  readonly describe = (spell: Spelling): string => formatMessage(this.#message, spell);
}

/** Options that are invalid, contradict each other, or name a file that is invalid. */
export class OptionError extends LabError {
  override readonly name = "OptionError";
}
