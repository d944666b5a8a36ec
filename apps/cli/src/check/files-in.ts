import { readdirSync, statSync } from "node:fs";
import { join } from "node:path";
import { goReadError } from "@leaderlab/golang";

/** More files than a repository of manifests has. */
const maxFiles = 5000;
/** Other people's packages, and what tools keep for themselves. */
const skipped = /^(node_modules|vendor|\.(?!github$|gitlab-ci\.ya?ml$).*)$/;
/** Names of files that may start or check a node; a file without an ending may be a script. */
const readable =
  /\.(ya?ml|json|toml|cfg|conf|sh|bash|dash|ash|service)$|(^|[.-])(docker|container|caddy)file([.-]|$)|^[^.]+$/i;

/** What is in a path: the path itself, or the files of a folder and of those in it that `check` can read. */
export interface FoundFiles {
  readonly files: readonly string[];
  readonly isFolder: boolean;
}

/**
 * The files to check for a path of the command line. Throws a one-line error for a folder that cannot be read or that
 * has too many files.
 */
export function filesIn(path: string): FoundFiles {
  if (path === "-" || statSync(path, { throwIfNoEntry: false })?.isDirectory() !== true) {
    return { files: [path], isFolder: false };
  }
  const files: string[] = [];
  const visit = (folder: string) => {
    for (const entry of entriesOf(folder)) {
      if (skipped.test(entry.name)) continue;
      const inside = join(folder, entry.name);
      if (entry.isDirectory()) visit(inside);
      else if (entry.isFile() && readable.test(entry.name)) files.push(inside);
      if (files.length > maxFiles) {
        throw new Error(`${path} has more than ${maxFiles} files: pass a subfolder`);
      }
    }
  };
  visit(path);
  return { files, isFolder: true };
}

function entriesOf(folder: string) {
  try {
    return readdirSync(folder, { withFileTypes: true }).toSorted((a, b) =>
      a.name < b.name ? -1 : 1,
    );
  } catch (error) {
    throw new Error(goReadError(folder, error));
  }
}
