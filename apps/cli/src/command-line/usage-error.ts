import { InputError } from "@leaderlab/options";

export { CommandError, InputError, UsageError } from "@leaderlab/options";

/**
 * A file that could not be saved after the command had printed its result. It exits with 2, and is
 * not printed as JSON, so that standard output stays one document.
 */
export class SaveError extends InputError {
  override readonly name = "SaveError";
}
