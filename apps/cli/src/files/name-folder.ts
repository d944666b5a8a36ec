/** An error that names the folder where a write failed: Node says only that a disk is full, not where. */
export function addFolderToError(error: unknown, folder: string): unknown {
  if (!(error instanceof Error && "syscall" in error && error.syscall === "write")) return error;
  if (error.message.includes(folder)) return error;
  return Object.assign(error, { message: `${folder} cannot be written: ${error.message}` });
}
