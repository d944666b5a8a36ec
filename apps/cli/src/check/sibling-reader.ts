import { readFileSync, statSync } from "node:fs";
import { dirname, isAbsolute, join } from "node:path";
import { maxSourceBytes } from "@leaderlab/check/lint";

/**
 * Returns a function that reads other files of a project by their path relative to `file`, such as
 * `.env`, a compose override file or a mounted lnd.conf. The function returns undefined for a path
 * that is missing, too large or not a regular file.
 */
export function createSiblingReader(file: string): (path: string) => string | undefined {
  return (path) => {
    if (file === "-" || isAbsolute(path)) return undefined;
    const resolved = join(dirname(file), path);
    try {
      const stats = statSync(resolved, { throwIfNoEntry: false });
      if (stats?.isFile() !== true || stats.size > maxSourceBytes) return undefined;
      return readFileSync(resolved, "utf8");
    } catch {
      return undefined;
    }
  };
}
