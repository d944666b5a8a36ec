import { goJoinPath } from "@leaderlab/golang";

/** What a configuration depends on besides the command line. Tests use a fake one. */
export interface LndEnvironment {
  /** As in `Use lnd -h to show usage` and `lnd version …`. */
  readonly programName: string;
  readonly variables: Readonly<Record<string, string | undefined>>;
  /** From the user database, since lnd ignores $HOME. */
  readonly homeDir: string;
  readonly hostName: string;
  /** Where an application with this name (`lnd`, `btcd`) keeps its files on this system. */
  appDir(name: string): string;
  /** The text of a file. Throws what node:fs throws, and a ConfigError for a file that is too large. */
  readTextFile(path: string): string;
  fileExists(path: string): boolean;
}

/** Mirrors: btcutil.AppDataDir. */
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
