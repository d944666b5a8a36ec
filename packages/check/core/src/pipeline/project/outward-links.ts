import { type Dirent, lstatSync, readdirSync, realpathSync, statSync } from "node:fs";
import { dirname, isAbsolute, join, relative, resolve } from "./host-path.ts";

const maxEntries = 100_000;

/** Returns whether `path` is `folder` or inside it. Does not resolve symbolic links. */
export function isInside(folder: string, path: string): boolean {
  const relativePath = relative(folder, path);
  return relativePath !== ".." && !relativePath.startsWith("../") && !isAbsolute(relativePath);
}

/** Returns the outermost checked folder that contains `folder`, or else `folder` itself. */
export function findRoot(folder: string, checkedFolders: readonly string[]): string {
  return checkedFolders.reduce((root, other) => (isInside(other, root) ? other : root), folder);
}

/**
 * Returns an error message if `path` goes through a symbolic link that leads out of `root`. For a
 * path that is itself outside `root`, such as `../base`, the boundary is their common ancestor.
 */
export function explainUnsafeLink(path: string, root: string): string | undefined {
  let boundary = resolve(root);
  while (!isInside(boundary, path) && dirname(boundary) !== boundary) boundary = dirname(boundary);
  let current = boundary;
  try {
    const realBoundary = realpathSync(boundary);
    for (const name of relative(boundary, path).split("/")) {
      current = join(current, name);
      if (current === boundary || !lstatSync(current).isSymbolicLink()) continue;
      if (isInside(realBoundary, realpathSync(current))) continue;
      const link = isAbsolute(path) ? current : relative(".", current);
      return `${link} is a symbolic link that leads out of the checked folder, so it is not followed: replace it with a copy, or check a folder that also contains its target`;
    }
  } catch {
    // Nothing can be read through a missing path or a dangling link.
  }
  return undefined;
}

/** Like `explainUnsafeLink`, for several paths. Returns the first message. */
export function explainUnsafeLinks(paths: readonly string[], root: string): string | undefined {
  return paths.map((path) => explainUnsafeLink(path, root)).find(Boolean);
}

/** Like `explainUnsafeLink`, for everything in a folder tree. Follows the links that stay inside `root`. */
export function explainUnsafeLinkBelow(folder: string, root: string): string | undefined {
  const pending = [folder];
  const visited = new Set<string>();
  let count = 0;
  for (let next = pending.pop(); next !== undefined; next = pending.pop()) {
    for (const entry of listOnce(next, visited)) {
      if (++count > maxEntries)
        return `${folder} has more than ${maxEntries} files: move the chart to a folder of its own`;
      const path = join(next, entry.name);
      const message = entry.isSymbolicLink() ? explainUnsafeLink(path, root) : undefined;
      if (message !== undefined) return message;
      if (entry.isDirectory() || entry.isSymbolicLink()) pending.push(path);
    }
  }
  return undefined;
}

/** Lists a folder, unless it was visited under another name, or is not a readable folder. */
function listOnce(folder: string, visited: Set<string>): readonly Dirent[] {
  try {
    const real = realpathSync(folder);
    if (visited.has(real) || !statSync(real).isDirectory()) return [];
    visited.add(real);
    return readdirSync(real, { withFileTypes: true });
  } catch {
    return [];
  }
}
