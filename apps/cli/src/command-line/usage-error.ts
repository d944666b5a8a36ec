import { canDescribe, isUnsupported, OptionError, spellFlag } from "@leaderlab/lab-core/messages";
import { CommandError, InputError } from "@leaderlab/options";

/**
 * A file that could not be saved after the command had printed its result. It exits with 2, and is
 * not printed as JSON, so that standard output stays one document.
 */
export class SaveError extends InputError {
  override readonly name = "SaveError";
}

/** The exit code for what a lab on real lnd cannot do. Automake and Meson skip a test on it. */
export const unsupportedExitCode = 77;

/** Converts a lab's error, whose options become flags. Any other error is returned as it is. */
export function toCommandError(error: unknown, BadInput = InputError): unknown {
  if (!canDescribe(error)) return error;
  if (isUnsupported(error))
    return new CommandError(error.describe(spellFlag), unsupportedExitCode, { code: error.code });
  return new (error instanceof OptionError ? BadInput : CommandError)(error.describe(spellFlag));
}
