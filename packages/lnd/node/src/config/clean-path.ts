import { goCleanPath } from "@leaderlab/golang";
import type { LndEnvironment } from "./lnd-environment.ts";

/**
 * Expands a leading `~` and environment variables, and removes `.`, `..` and double slashes. An
 * empty path stays empty. Mirrors: lnd CleanAndExpandPath.
 *
 * Deviates: paths are treated as POSIX paths on every platform.
 */
export function cleanAndExpandPath(
  path: string,
  environment: Pick<LndEnvironment, "homeDir" | "variables">,
): string {
  if (path === "") return "";
  const homeExpandedPath = path.startsWith("~") ? environment.homeDir + path.slice(1) : path;
  return goCleanPath(expandVariables(homeExpandedPath, environment.variables));
}

/** Matches `${NAME}`, an unclosed brace, the shell's one-character variables, and `$NAME`. */
const variablePattern = /\$(?:\{([^}]*)\}|\{|([*#$@!?\-0-9])|([A-Za-z_][A-Za-z0-9_]*))/g;

/** Expands `$NAME` and `${NAME}`; unset variables become empty. Mirrors: Go os.ExpandEnv. */
export function expandVariables(text: string, variables: LndEnvironment["variables"]): string {
  return text.replace(
    variablePattern,
    (_whole, braced?: string, special?: string, name?: string) => {
      return variables[braced ?? special ?? name ?? ""] ?? "";
    },
  );
}
