/**
 * Adds the folder to a write error's message, because Node reports a full disk without naming the
 * path.
 */
export function addFolderToError(error: unknown, folder: string): unknown {
  if (!(error instanceof Error && "syscall" in error && error.syscall === "write")) return error;
  if (error.message.includes(folder)) return error;
  return Object.assign(error, { message: `${folder} cannot be written: ${error.message}` });
}
