/** Thrown when a feature needs something that the operating system lacks. */
export class UnsupportedPlatformError extends Error {
  override readonly name = "UnsupportedPlatformError";
}

/** What to do on Windows about a feature that needs POSIX. */
export const wslAdvice = "Run leaderlab in WSL: https://learn.microsoft.com/windows/wsl/install";

/** Whether this is native Windows. WSL counts as Linux. */
export function isWindows(): boolean {
  return process.platform === "win32";
}

/**
 * Throws on Windows, which has no signals, process groups, POSIX shell or Unix sockets for Node.
 * `feature` is the subject of the message, such as "a race". `alternative` is a sentence that names
 * another way out.
 */
export function requirePosix(feature: string, alternative?: string): void {
  if (!isWindows()) return;
  const sentences = [`${feature} does not work on native Windows.`, alternative, wslAdvice];
  throw new UnsupportedPlatformError(sentences.filter(Boolean).join(" "));
}
