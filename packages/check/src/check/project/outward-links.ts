import { type Dirent, lstatSync, readdirSync, realpathSync, statSync } from "node:fs";
import { dirname, isAbsolute, join, relative, resolve } from "./host-path.ts";

/** The maximum number of entries that are searched for links in one chart. */
const maxEntries = 100_000;

/** Returns whether a path is a folder or below it, without resolving links. */
export function isInside(folder: string, path: string): boolean {
  const route = relative(folder, path);
  return route !== ".." && !route.startsWith("../") && !isAbsolute(route);
}

/** Returns the folder that links must stay in: the outermost checked one that contains `folder`, or else `folder` itself. */
export function findRoot(folder: string, checkedFolders: readonly string[]): string {
  return checkedFolders.reduce((root, other) => (isInside(other, root) ? other : root), folder);
}

/**
 * Explains why a path must not be read, if a symbolic link on the way to it leads out of `root`. A
 * path that leaves `root` openly, such as `../base`, is held to the folder that contains both.
 */
export function refuseOutwardLink(path: string, root: string): string | undefined {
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

/** Like `refuseOutwardLink`, for the first of several paths that must not be read. */
export function refuseOutwardLinks(paths: readonly string[], root: string): string | undefined {
  return paths.map((path) => refuseOutwardLink(path, root)).find(Boolean);
}

/** Like `refuseOutwardLink`, for everything below a folder, including what its inward links lead to. */
export function refuseOutwardLinkBelow(folder: string, root: string): string | undefined {
  const pending = [folder];
  const visited = new Set<string>();
  let count = 0;
  for (let next = pending.pop(); next !== undefined; next = pending.pop()) {
    for (const entry of listOnce(next, visited)) {
      if (++count > maxEntries)
        return `${folder} has more than ${maxEntries} files: move the chart to a folder of its own`;
      const path = join(next, entry.name);
      const refusal = entry.isSymbolicLink() ? refuseOutwardLink(path, root) : undefined;
      if (refusal !== undefined) return refusal;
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
