import { readdirSync, readFileSync, statSync } from "node:fs";
import { basename, dirname, isAbsolute, join } from "node:path";
import { maxSourceBytes } from "../../model/files/source-limit.ts";
import type { SourceText } from "../../model/files/source-text.ts";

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

/** Returns a function that lists a folder by its path relative to `file`. A missing folder is empty. */
export function createSiblingLister(file: string): (folder: string) => readonly string[] {
  return (folder) => {
    try {
      return file === "-" ? [] : readdirSync(join(dirname(file), folder));
    } catch {
      return [];
    }
  };
}

/** Reads a file that a project refers to. Returns undefined if it is missing, too large or not a regular file. */
export function readLocalFile(file: string): SourceText | undefined {
  const text = createSiblingReader(file)(basename(file));
  return text === undefined ? undefined : { file, text };
}
