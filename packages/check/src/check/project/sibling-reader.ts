import { readdirSync, readFileSync, statSync } from "node:fs";
import { SourceError } from "../../model/files/source-error.ts";
import { maxSourceBytes } from "../../model/files/source-limit.ts";
import type { SourceText } from "../../model/files/source-text.ts";
import { dirname, isAbsolute, join } from "./host-path.ts";
import { explainUnsafeLink, findRoot } from "./outward-links.ts";

/** Where the symbolic links of a project may lead. */
export interface LinkPolicy {
  /** The folders that are being checked. Default: the file's own folder. */
  readonly folders?: readonly string[] | undefined;
  /** Called for a link that leaves `folders`. Its file then counts as missing. Default: throws a SourceError. */
  onRefused?(message: string): void;
}

/**
 * Returns a function that reads other files of a project by their path relative to `file`, such as
 * `.env`, a compose override file or a mounted lnd.conf. The function returns undefined for a path
 * that is missing, too large or not a regular file.
 */
export function createSiblingReader(
  file: string,
  policy: LinkPolicy = {},
): (path: string) => string | undefined {
  return (path) => {
    const sibling = isAbsolute(path) ? undefined : locateSibling(file, path, policy);
    return sibling === undefined ? undefined : readLocalFile(sibling)?.text;
  };
}

/** Returns a function that lists a folder by its path relative to `file`. A missing folder is empty. */
export function createSiblingLister(
  file: string,
  policy: LinkPolicy = {},
): (folder: string, options?: { skipLinks: boolean }) => readonly string[] {
  return (folder, options) => {
    const sibling = locateSibling(file, folder, policy);
    try {
      const entries = sibling === undefined ? [] : readdirSync(sibling, { withFileTypes: true });
      return entries
        .filter((entry) => !(options?.skipLinks && entry.isSymbolicLink()))
        .map(({ name }) => name);
    } catch {
      return [];
    }
  };
}

function locateSibling(file: string, path: string, { folders = [], onRefused }: LinkPolicy) {
  if (file === "-") return undefined;
  const sibling = join(dirname(file), path);
  const linkError = explainUnsafeLink(sibling, findRoot(dirname(file), folders));
  if (linkError === undefined) return sibling;
  if (onRefused === undefined) throw new SourceError(linkError);
  onRefused(linkError);
  return undefined;
}

/**
 * Returns undefined if the file is missing, too large or not a regular file. Follows symbolic
 * links, so check the path with `explainUnsafeLink` before showing its text.
 */
export function readLocalFile(file: string): SourceText | undefined {
  try {
    const stats = statSync(file, { throwIfNoEntry: false });
    if (stats?.isFile() !== true || stats.size > maxSourceBytes) return undefined;
    return { file, text: readFileSync(file, "utf8") };
  } catch {
    return undefined;
  }
}
