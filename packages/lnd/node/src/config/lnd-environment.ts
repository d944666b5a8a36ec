import { goJoinPath } from "@leaderlab/golang";

/** Everything besides the command line that a configuration depends on. Tests use a fake one. */
export interface LndEnvironment {
  /** The program name in messages such as `Use lnd -h to show usage`. */
  readonly programName: string;
  readonly variables: Readonly<Record<string, string | undefined>>;
  /** The home directory from the user database. lnd ignores $HOME. */
  readonly homeDir: string;
  readonly hostName: string;
  /** Returns the data directory of an application, such as `lnd` or `btcd`. */
  appDir(name: string): string;
  /** Reads a file. Throws the errors of node:fs, or a `ConfigError` if the file is too large. */
  readTextFile(path: string): string;
  fileExists(path: string): boolean;
}

/** Returns an application's data directory on a platform. Mirrors: btcutil.AppDataDir. */
export function appDir(
  name: string,
  platform: NodeJS.Platform,
  { homeDir, variables }: Pick<LndEnvironment, "homeDir" | "variables">,
): string {
  const title = name.charAt(0).toUpperCase() + name.slice(1);
  if (platform === "darwin") {
    return goJoinPath(homeDir, "Library", "Application Support", title);
  }
  if (platform === "win32") {
    const appData = variables["LOCALAPPDATA"] ?? variables["APPDATA"];
    return `${(appData ?? homeDir).replace(/\\+$/, "")}\\${title}`;
  }
  return goJoinPath(homeDir, `.${name}`);
}
