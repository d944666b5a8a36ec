import { cleanPath, type ScriptText } from "@leaderlab/check-model";
import picomatch from "picomatch/posix.js";

/** The files that a configuration can include. */
export interface IncludableFiles {
  /**
   * Whether the files are read from the project instead of a container's mounts. An include under
   * /etc/nginx or /etc/caddy is then looked up in the configuration's own folder.
   */
  readonly isUnmounted: boolean;
  read(path: string): ScriptText | undefined;
  list(folder: string): readonly string[];
}

/** Matches the folders in which the proxies are usually configured. */
const installedFolder = /^\/(?:etc|usr\/local|opt)\/(?:[\w-]+\/)*?(?:nginx|caddy)\/(?:conf\/)?/;
/** Limits backtracking, which grows exponentially with the number of wildcards. */
const maxWildcards = 4;

export const parentFolder = (path: string) => cleanPath(`${path}/..`) || ".";

/**
 * Returns the paths that an include matches, in the order in which the proxies read them. A relative
 * pattern starts at `folder`, and `home` is the folder of the whole configuration.
 */
export function findFiles(
  pattern: string,
  { folder, home }: { readonly folder: string; readonly home: string },
  files: IncludableFiles,
): readonly string[] {
  const wildcards = pattern.match(/\*|\?+|(?:\[[^\]/]{1,64}\])+/g) ?? [];
  // On Windows, a backslash would separate folders.
  if (wildcards.length > maxWildcards || pattern.includes("\\")) return [];
  const homePrefix = pattern.startsWith(`${home}/`)
    ? `${home}/`
    : installedFolder.exec(pattern)?.[0];
  const isAbsolute = pattern.startsWith("/");
  const isInHome = isAbsolute && files.isUnmounted && homePrefix !== undefined;
  const start = isAbsolute ? "/" : folder;
  let paths = [isInHome ? home : start];
  let isGlob = false;
  for (const part of cleanPath(pattern.slice(isInHome ? homePrefix.length : 0)).split("/")) {
    isGlob ||= /[*?[]/.test(part);
    paths = paths.flatMap((path) => {
      const names = isGlob ? matchNames(part, files.list(path)) : [part];
      return names.map((name) => cleanPath(`${path}/${name}`) || ".");
    });
  }
  return [...new Set(paths)].sort();
}

/** Turns off what picomatch adds to glob(3), in which a wildcard does not match a leading dot. */
const globOptions = {
  nobrace: true,
  noextglob: true,
  noglobstar: true,
  nonegate: true,
  literalBrackets: false,
  posix: true,
};

function matchNames(glob: string, names: readonly string[]): readonly string[] {
  // picomatch has no option that keeps these characters from being a regular expression's.
  const isMatch = picomatch(glob.replace(/[()|+"]/g, "\\$&"), globOptions);
  // In glob(3), not even a bracket expression matches a leading dot.
  return names.filter((name) => isMatch(name) && (glob.startsWith(".") || !name.startsWith(".")));
}
