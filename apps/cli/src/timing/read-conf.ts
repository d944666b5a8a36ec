import { goReadError } from "@leaderlab/golang";
import { InputError } from "@leaderlab/options";
import { readTextFile } from "../files/read-file.ts";

/** The size limit for an lnd.conf. For comparison, lnd's sample configuration is 80 KiB. */
const maxConfBytes = 1024 * 1024;

/** What to do about a file that `timing` cannot use. */
export const confAdvice =
  "pass an lnd.conf or a manifest, or the settings as flags, such as --ttl 30s";

/** Reads an lnd.conf. Throws an InputError if that fails. */
export function readConf(path: string): string {
  try {
    return readTextFile(path, maxConfBytes);
  } catch (error) {
    if (error instanceof InputError) throw error;
    throw new InputError(`${goReadError(path, error)}; ${confAdvice}`);
  }
}
