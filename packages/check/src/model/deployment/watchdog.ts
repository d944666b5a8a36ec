/**
 * Returns the command that `examples/cluster/watchdog.sh` runs, or undefined if `argv` is not the
 * watchdog. It is recognised by its file name, and also by its content if `readText` can read it.
 */
export function findGuardedCommand(
  argv: readonly string[],
  readText: (path: string) => string | undefined = () => undefined,
): readonly string[] | undefined {
  const [path = "", ...command] = argv.slice(/(?:^|\/)bash$/.test(argv[0] ?? "") ? 1 : 0);
  const isWatchdog =
    readText(path)?.includes("WATCHDOG_NAMESPACE") !== false && isWatchdogPath(path);
  return isWatchdog && /^[^-]/.test(command[0] ?? "") ? command : undefined;
}

/** Returns whether a path has the name under which the watchdog is installed. */
export const isWatchdogPath = (path: string) => /(?:^|\/)(?:lnd[-_])?watchdog(?:\.sh)?$/.test(path);

/** The command and the variables that the watchdog gets. */
export interface WatchdogLaunch {
  readonly argv: readonly string[];
  readonly env: ReadonlyMap<string, string>;
  readonly hasUnknownEnv?: boolean;
  readonly mayInheritEnv?: boolean;
  /** Whether the command is a script that starts lnd without `exec`. */
  readonly isLndDetached: boolean;
}
