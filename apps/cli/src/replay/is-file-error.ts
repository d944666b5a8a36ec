import { TimelineFileError } from "@leaderlab/cluster-core";
import { InputError } from "@leaderlab/options";

/**
 * Returns true if `error` is a problem with the recording file, which the user can fix, rather than
 * a bug.
 */
export function isFileError(error: unknown): error is NodeJS.ErrnoException {
  if (error instanceof TimelineFileError || error instanceof InputError) return true;
  return error instanceof Error && "syscall" in error;
}
