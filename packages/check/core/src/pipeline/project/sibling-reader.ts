import { readdirSync, readFileSync, statSync } from "node:fs";
import { explainReferencedUtf16 } from "@leaderlab/check-formats";
import {
  decodeSource,
  maxSourceBytes,
  restoreBom,
  SourceError,
  type SourceText,
} from "@leaderlab/check-model";
import { dirname, isAbsolute, join } from "./host-path.ts";
import { explainUnsafeLink, findRoot } from "./outward-links.ts";

/** Where the symbolic links of a project may lead, and how to report a file that is refused. */
export interface SiblingPolicy {
  /** The folders that are being checked. Default: the file's own folder. */
  readonly folders?: readonly string[] | undefined;
  /**
   * Called for a link that leaves `folders`, and for a file in an encoding that its program cannot
   * read. The file then counts as missing. Default: throws a SourceError.
   */
  onRefused?(message: string): void;
}

/**
 * Returns a function that reads other files of a project by their path relative to `file`, such as
 * `.env`, a compose override file or a mounted lnd.conf. The function returns undefined for a path
 * that is missing, too large or not a regular file. It keeps a byte order mark, as the file's
 * program would.
 */
export function createSiblingReader(
  file: string,
  policy: SiblingPolicy = {},
): (path: string) => string | undefined {
  return (path) => {
    const sibling = isAbsolute(path) ? undefined : locateSibling(file, path, policy);
    const source = sibling === undefined ? undefined : readLocalFile(sibling);
    if (source === undefined) return undefined;
    const encodingProblem = explainReferencedUtf16(source);
    if (encodingProblem === undefined) return restoreBom(source, source.text);
    refuse(encodingProblem, policy);
    return undefined;
  };
}

/** Returns a function that lists a folder by its path relative to `file`. A missing folder is empty. */
export function createSiblingLister(
  file: string,
  policy: SiblingPolicy = {},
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

function locateSibling(file: string, path: string, policy: SiblingPolicy) {
  if (file === "-") return undefined;
  const sibling = join(dirname(file), path);
  const linkError = explainUnsafeLink(sibling, findRoot(dirname(file), policy.folders ?? []));
  if (linkError === undefined) return sibling;
  refuse(linkError, policy);
  return undefined;
}

function refuse(message: string, { onRefused }: SiblingPolicy): void {
  if (onRefused === undefined) throw new SourceError(message);
  onRefused(message);
}

/**
 * Returns undefined if the file is missing, too large or not a regular file. Follows symbolic
 * links, so check the path with `explainUnsafeLink` before showing its text.
 */
export function readLocalFile(file: string): SourceText | undefined {
  try {
    const stats = statSync(file, { throwIfNoEntry: false });
    if (stats?.isFile() !== true || stats.size > maxSourceBytes) return undefined;
    return decodeSource(file, readFileSync(file));
  } catch {
    return undefined;
  }
}
