/** Thrown when a feature needs something that the operating system lacks. */
class UnsupportedPlatformError extends Error {
  override readonly name = "UnsupportedPlatformError";
}

/**
 * Throws on Windows, where Node cannot listen on a socket in the file system and would report
 * "permission denied". `purpose` completes the sentence "… needs a Unix socket".
 */
export function requireUnixSockets(purpose: string): void {
  if (process.platform !== "win32") return;
  throw new UnsupportedPlatformError(
    `${purpose} needs a Unix socket, which Node lacks on Windows. Run leaderlab in WSL: https://learn.microsoft.com/windows/wsl/install`,
  );
}
