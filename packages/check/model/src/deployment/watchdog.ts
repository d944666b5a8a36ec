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
  /** Whether the command runs lnd as its child, as sudo or a script without `exec` does. */
  readonly isLndDetached: boolean;
  readonly handover: Handover;
}

/**
 * Whether the watchdog revokes the lease of an lnd that has exited. It is asked to, but does not, if
 * its command is not lnd's binary (`wrapped`), if it is an older script (`unsupported`), or if it
 * watches more than lnd's election (`wider-prefix`).
 */
export type Handover = "on" | "off" | "wrapped" | "unsupported" | "wider-prefix";

/** The variable that asks for the handover. */
export const leaseFileVariable = "WATCHDOG_LEASE_FILE";

/** Returns the prefix whose keys the watchdog lists. It appends a slash, as lnd does. */
export const getWatchedPrefix = ({ env }: WatchdogLaunch) =>
  (env.get("WATCHDOG_NAMESPACE") ?? "") + (env.get("WATCHDOG_PREFIX") || "/leader/");

/** Returns whether the watchdog finds the keys under `prefix`, although its own prefix is shorter. */
export const hasWiderPrefix = (watchdog: WatchdogLaunch, prefix: string) =>
  prefix.startsWith(`${getWatchedPrefix(watchdog)}/`);

/** What protects a node besides lnd's own leader check. */
export interface Guard {
  /** Whether the watchdog can kill it. */
  readonly hasWatchdog: boolean;
  /** Whether that watchdog also hands over. */
  readonly hasHandover: boolean;
}

/** The options that give a simulated cluster its watchdog, fence and handover. */
export interface ClusterGuard {
  readonly watchdog: true;
  readonly fence: boolean;
  readonly handover: boolean;
}
