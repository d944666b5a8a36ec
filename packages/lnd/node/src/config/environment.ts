import { existsSync } from "node:fs";
import { hostname, userInfo } from "node:os";
import { FileLimitError, readFile } from "@leaderlab/files";
import { goReadError } from "@leaderlab/golang";
import { ConfigError } from "./config-error.ts";
import { appDir, type LndEnvironment } from "./lnd-environment.ts";

export { appDir, type LndEnvironment } from "./lnd-environment.ts";

/** Returns the environment of the current process. `variables` defaults to `process.env`. */
export function systemEnvironment(
  programName = "lnd",
  variables: LndEnvironment["variables"] = process.env,
): LndEnvironment {
  const homeDir = findHomeDir(variables);
  return {
    programName,
    variables,
    homeDir,
    hostName: hostname(),
    appDir: (name) => appDir(name, process.platform, { homeDir, variables }),
    readTextFile,
    fileExists: existsSync,
  };
}

/** Like lnd, falls back on HOME for a user ID without a passwd entry, as under `docker run --user`. */
function findHomeDir(variables: LndEnvironment["variables"]): string {
  try {
    return userInfo().homedir;
  } catch {
    return variables["HOME"] ?? "";
  }
}

function readTextFile(path: string): string {
  try {
    return readFile(path).toString("utf8");
  } catch (error) {
    throw error instanceof FileLimitError ? new ConfigError(goReadError(path, error)) : error;
  }
}
